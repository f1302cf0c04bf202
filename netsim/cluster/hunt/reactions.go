package hunt

import "raftarium/raft"

// A short run reacts to some moments, such as an election, with a move. Chance enters twice. Before the run,
// drawReactions chooses a few reactions, such as "after 60% of the elections, isolate the winner". During the
// run, react draws at each election whether it is one of those 60%.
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

// react draws which reactions to a moment happen this time, and plans them for the next tick.
func (d *driver) react(m moment, id raft.ID) {
	for _, r := range d.reactor.reactions[m] {
		if d.reactor.reactionsLeft > 0 && d.below(100) < r.percent {
			d.reactor.reactionsLeft--
			d.after(0, r.move, id)
		}
	}
}

// drawReactions chooses the reactions of a run. Each run has only some, so that they do not disturb
// each other.
func (d *driver) drawReactions() {
	if d.below(100) < d.subject.resendPercent {
		d.drawResends()
	}
	d.drawOperations()
	d.drawReactiveFaults()

	// A stall needs servers that disagree, as they do in the middle of an election or a commit.
	if d.subject.recovers {
		m := pick(d.dice, elected, becameCandidate, enteredTerm, committed, d.anyMoment())
		percent := pick(d.dice, 20, 50)
		d.reactor.add(m, recoverMajority, percent)
	}
}

// drawResends repeats old messages at most of the rare moments, and at about one or two of the others.
func (d *driver) drawResends() {
	for m := range momentCount {
		switch {
		case m.rare() && !d.oneIn(4):
			d.reactor.add(m, resendBothWays, always)
		case d.oneIn(12):
			resend := pick[move](d.dice, resendTo, resendFrom)
			percent := pick(d.dice, 20, 50, always)
			d.reactor.add(m, resend, percent)
		}
	}
}

// drawOperations lets clients read and write when a server is most likely to answer wrongly.
func (d *driver) drawOperations() {
	// A run shows a stale read only if a client writes at a new leader, and another one then reads.
	if seeksStaleRead := d.readsByLease() || !d.oneIn(4); seeksStaleRead {
		d.reactor.add(elected, write, always)
		d.reactor.add(acknowledgedWrite, readAtOldestLeader, always)
	}
	if d.readsByLease() { // a leader may start its lease only with the first read
		d.reactor.add(elected, read, always)
	}
	for _, m := range d.subject.probed {
		if d.oneIn(2) {
			d.reactor.add(m, pick[move](d.dice, readHere, readHere, write), always)
		}
	}
}

// drawReactiveFaults lets faults strike a server, mostly when it knows something that the others do not yet.
func (d *driver) drawReactiveFaults() {
	faults := []move{isolate, isolate, atOldestLeader(isolate), pick(d.dice, d.movePool...), restartAtOnce}
	if d.subject.repairs != byMove { // otherwise all servers would soon be down
		faults = append(faults, crash, tear)
	}
	for range d.below(d.subject.reactiveFaults + 1) {
		m := pick(d.dice, elected, elected, committed, gotWrite, d.anyMoment(), d.anyMoment())
		fault := pick(d.dice, faults...)
		percent := pick(d.dice, 30, 60, always)
		d.reactor.add(m, fault, percent)
	}
}

func (d *driver) anyMoment() moment { return moment(d.below(int(momentCount))) }

// atOldestLeader directs a move at the oldest leader, instead of the server of the moment.
func atOldestLeader(m move) move {
	return func(d *driver, _ raft.ID) { m(d, d.oldestLeader()) }
}
