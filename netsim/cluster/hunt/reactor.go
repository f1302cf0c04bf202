package hunt

import "raftarium/raft"

// A short run reacts to some moments, such as an election, with a move. Chance enters twice. Before the run,
// reactor.draw chooses a few reactions, such as "after 60% of the elections, isolate the winner". During the
// run, driver.react draws at each election whether it is one of those 60%.
//
// The odds only mix the variants, but exams rely on the run of each seed. So keep the draws and their order.

// reaction is a move that follows a moment, with a probability. It gets the server of the moment.
type reaction struct {
	move    move
	percent int
}

// maxReactions limits the reactions of a run, because one reaction can cause the moment of another.
const maxReactions = 80

// always is the percentage of a reaction that follows each of its moments.
const always = 100

// reactor holds the reactions of a run.
type reactor struct {
	reactions     [momentCount][]reaction // fixed before the first move
	reactionsLeft int                     // counts down from maxReactions
}

func (r *reactor) add(m moment, response move, percent int) {
	if m.frequent() { // it would soon use up maxReactions
		percent /= 10
	}
	r.reactions[m] = append(r.reactions[m], reaction{response, percent})
}

// draw chooses the reactions of a run. Each run has only some, so that they do not disturb
// each other.
func (r *reactor) draw(d *dice, s *subject, movePool []move, readsByLease bool) {
	if d.below(100) < s.resendPercent {
		r.drawResends(d)
	}
	r.drawOperations(d, s, readsByLease)
	r.drawReactiveFaults(d, s, movePool)

	// A stall needs servers that disagree, as they do in the middle of an election or a commit.
	if s.recovers {
		m := pick(d, elected, becameCandidate, enteredTerm, committed, anyMoment(d))
		percent := pick(d, 20, 50)
		r.add(m, recoverMajority, percent)
	}
}

// drawResends repeats old messages at most of the rare moments, and at about one or two of the others.
func (r *reactor) drawResends(d *dice) {
	for m := range momentCount {
		switch {
		case m.rare() && !d.oneIn(4):
			r.add(m, resendBothWays, always)
		case d.oneIn(12):
			resend := pick[move](d, resendTo, resendFrom)
			percent := pick(d, 20, 50, always)
			r.add(m, resend, percent)
		}
	}
}

// drawOperations lets clients read and write when a server is most likely to answer wrongly.
func (r *reactor) drawOperations(d *dice, s *subject, readsByLease bool) {
	// A run shows a stale read only if a client writes at a new leader, and another one then reads.
	if seeksStaleRead := readsByLease || !d.oneIn(4); seeksStaleRead {
		r.add(elected, write, always)
		r.add(acknowledgedWrite, readAtOldestLeader, always)
	}
	if readsByLease { // a leader may start its lease only with the first read
		r.add(elected, read, always)
	}
	for _, m := range s.probed {
		if d.oneIn(2) {
			r.add(m, pick[move](d, readHere, readHere, write), always)
		}
	}
}

// drawReactiveFaults lets faults strike a server, mostly when it knows something that the others do not yet.
func (r *reactor) drawReactiveFaults(d *dice, s *subject, movePool []move) {
	faults := []move{isolate, isolate, atOldestLeader(isolate), pick(d, movePool...), restartAtOnce}
	if s.repairs != byMove { // otherwise all servers would soon be down
		faults = append(faults, crash, tear)
	}
	for range d.below(s.reactiveFaults + 1) {
		m := pick(d, elected, elected, committed, gotWrite, anyMoment(d), anyMoment(d))
		fault := pick(d, faults...)
		percent := pick(d, 30, 60, always)
		r.add(m, fault, percent)
	}
}

func anyMoment(d *dice) moment { return moment(d.below(int(momentCount))) }

// atOldestLeader directs a move at the oldest leader, instead of the server of the moment.
func atOldestLeader(m move) move {
	return func(d *driver, _ raft.ID) { m(d, d.oldestLeader()) }
}
