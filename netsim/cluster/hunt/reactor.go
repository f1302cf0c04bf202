package hunt

import "raftarium/raft"

// A short run reacts to some triggers, such as elections, with a move. Randomness enters twice. Before the run,
// reactor.draw chooses a few reactions, such as "after 60% of elections, isolate the winner". During the run,
// driver.react decides whether each election is among those 60%.
//
// The probabilities serve only to mix the variants, but exams rely on each seed's run, so don't change or reorder the
// draws.

// reaction is a move that is applied, with some probability, to the server where a trigger occurred.
type reaction struct {
	move    move
	percent int
}

// maxReactions limits the reactions per run, because one reaction can trigger another.
const maxReactions = 80

// always is the percentage for a reaction that fires every time.
const always = 100

// reactor holds a run's reactions, indexed by trigger.
type reactor struct {
	reactions     [triggerCount][]reaction // fixed before the first move
	reactionsLeft int                      // counts down from maxReactions
}

func (r *reactor) add(t trigger, response move, percent int) {
	if t.frequent() { // at the full rate, it would soon use up maxReactions
		percent /= 10
	}
	r.reactions[t] = append(r.reactions[t], reaction{response, percent})
}

// draw chooses a run's reactions. Each run gets only a few, so that they don't interfere with each other.
func (r *reactor) draw(d *dice, s *subject, movePool []move, readsByLease bool) {
	if d.below(100) < s.resendPercent {
		r.drawResends(d)
	}
	r.drawOperations(d, s, readsByLease)
	r.drawReactiveFaults(d, s, movePool)

	// A stall needs servers that disagree, as they do in the middle of an election or a commit.
	if s.recovers {
		t := pick(d, elected, becameCandidate, enteredTerm, committed, anyTrigger(d))
		percent := pick(d, 20, 50)
		r.add(t, recoverMajority, percent)
	}
}

// drawResends adds reactions that replay old messages, for most rare triggers and about one or two of the others.
func (r *reactor) drawResends(d *dice) {
	for t := range triggerCount {
		switch {
		case t.rare() && !d.oneIn(4):
			r.add(t, resendBothWays, always)
		case d.oneIn(12):
			resend := pick[move](d, resendTo, resendFrom)
			percent := pick(d, 20, 50, always)
			r.add(t, resend, percent)
		}
	}
}

// drawOperations has clients read and write just when a server is most likely to reply wrongly.
func (r *reactor) drawOperations(d *dice, s *subject, readsByLease bool) {
	// A stale read shows up only if one client writes to a new leader and another then reads.
	if seeksStaleRead := readsByLease || !d.oneIn(4); seeksStaleRead {
		r.add(elected, write, always)
		r.add(acknowledgedWrite, readAtOldestLeader, always)
	}
	if readsByLease { // a leader may start its lease only with the first read
		r.add(elected, read, always)
	}
	for _, t := range s.probed {
		if d.oneIn(2) {
			r.add(t, pick[move](d, readHere, readHere, write), always)
		}
	}
}

// drawReactiveFaults adds faults that mostly strike a server when it knows something that the others don't yet.
func (r *reactor) drawReactiveFaults(d *dice, s *subject, movePool []move) {
	faults := []move{isolate, isolate, atOldestLeader(isolate), pick(d, movePool...), restartAtOnce}
	if s.repairs != byMove { // otherwise all servers would soon be down
		faults = append(faults, crash, tear)
	}
	for range d.below(s.reactiveFaults + 1) {
		t := pick(d, elected, elected, committed, gotWrite, anyTrigger(d), anyTrigger(d))
		fault := pick(d, faults...)
		percent := pick(d, 30, 60, always)
		r.add(t, fault, percent)
	}
}

func anyTrigger(d *dice) trigger { return trigger(d.below(int(triggerCount))) }

// atOldestLeader redirects a move from the trigger's server to the oldest leader.
func atOldestLeader(m move) move {
	return func(d *driver, _ raft.ID) { m(d, d.oldestLeader()) }
}
