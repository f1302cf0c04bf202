package promise

import (
	"slices"

	"raftarium/raft"
)

// Replies returns the table that makes a server run for election twice, and delivers the first term's replies at
// various points in the second. It also tries an election during which the server's disk stalls.
func Replies(level Level) Table {
	return Table{play: func(r *runner) { playReplies(r, level) }, scriptsPeers: true}
}

func playReplies(r *runner, level Level) {
	t := newTrial(r, level)
	for _, o := range (origin{term: 1, end: base.last(), commit: base.last()}).withSnapshots(level) {
		if o.snapshot == installed {
			continue // to a leader, installed and compacted snapshots are equivalent
		}
		if level >= Disks {
			r.try(func() bool { return electWithStalledDisk(t, o, o.end) })
			r.try(func() bool { return electWithStalledDisk(t, o, o.end+1) })
		}
		for _, first := range firstTerms {
			for _, end := range endings {
				isInExercise3 := level == Snapshots && o.snapshot == noSnapshot && end.level < Snapshots
				if end.level <= level && !isInExercise3 {
					twoTerms{origin: o, first: first, end: end}.playAll(r, t)
				}
			}
		}
	}

	r.result.Gap = t.gap()
	if r.result.Gap == "" && r.result.Combinations == 0 {
		r.result.Gap = "late replies, because the server never ran for election twice"
	}
}

// electWithStalledDisk stalls S1's disk, extends its log up to index last, and grants it every vote that it asks for.
func electWithStalledDisk(t *trial, o origin, last raft.Index) bool {
	o.begin(t)
	t.slowDisk = true
	t.deliver(t.history.entries(o.term, o.end, last, o.commit))
	t.describe("then a disk that completed no more writes")
	if !t.campaign() {
		return false
	}
	t.deliverReplies(t.collectVotes(voters...))
	t.deliverReplies(t.collectVotes(rival))
	t.fire(raft.TimerHeartbeat)
	t.settle()
	return true
}

// partner is the only follower that gets S1's entries in its first term.
const partner raft.ID = 2

// firstTerm describes how far S1 gets in its first attempt, in term 2.
type firstTerm struct {
	description string
	votes       int  // how many of the voters' replies arrive in time
	getsAcks    bool // the partner's acknowledgements also arrive in time, so the late ones are duplicates
}

var firstTerms = []firstTerm{
	{description: "then started an election in term 2 and received no reply"},
	{description: "then started an election in term 2 and received votes from two servers", votes: 2},
	{description: "then won term 2 and sent entries to S2, whose acknowledgements were delayed", votes: 3},
	{description: "then won term 2 and sent entries to S2, which acknowledged them", votes: 3, getsAcks: true},
}

func (f firstTerm) wins() bool { return f.votes == len(voters) }

// play runs the first term and returns all the replies to S1, delivered or not.
func (f firstTerm) play(t *trial, slowDisk bool) []*raft.Deliver {
	late := t.collectVotes(voters...)
	t.deliverReplies(late[:min(f.votes, len(late))])
	if !t.hasRole(raft.Leader) {
		return late
	}

	t.slowDisk = slowDisk
	late = append(late, f.repairPartner(t)...)
	for range 5 { // yields a late reply for every index that matters in the second term
		t.propose(1)
		late = append(late, f.repairPartner(t)...)
	}
	return late
}

// repairPartner lets the partner reply until it has S1's log, and returns its replies.
func (f firstTerm) repairPartner(t *trial) (all []*raft.Deliver) {
	for i := 0; i < maxRounds && (i == 0 || t.peers[partner].log != t.checker.memory); i++ {
		replies := t.followerReplies(partner)
		if len(replies) == 0 {
			break // the leader is waiting for its disk
		}
		all = append(all, replies...)
		if !f.getsAcks {
			replies = slices.DeleteFunc(replies, acknowledgesNewEntry)
		}
		t.deliverReplies(replies)
	}
	return all
}

func acknowledgesNewEntry(reply *raft.Deliver) bool {
	m, ok := reply.Msg.(*raft.AppendEntriesReply)
	return ok && m.Success && m.Index > base.last()
}

// ending describes how S1's first term ends.
type ending struct {
	level       Level
	description string
	slowDisk    bool // the disk stalls once S1 has won
	play        func(t *trial)
}

var endings = []ending{
	{level: Elections, play: func(*trial) {}},
	{level: Elections, description: "then a RequestVote with Term 3", play: func(t *trial) { t.deliver(voteRequest(rival, 3, "")) }},
	{level: Elections, description: "then all entries from the leader of term 3", play: replaceUpTo(4)},
	{level: Logs, description: "then some entries from the leader of term 3", play: replaceUpTo(3)},
	{level: Disks, description: "then a restart", play: (*trial).restart},
	{level: Disks, description: "then a crash during a disk write", slowDisk: true, play: (*trial).restart},
	{level: Disks, description: "then all entries from the leader of term 3, then a restart", play: func(t *trial) {
		replaceUpTo(4)(t)
		t.restart()
	}},
	{level: Snapshots, description: "then a snapshot from the leader of term 3", play: func(t *trial) {
		t.deliver(t.history.snapshot(3, 4))
		t.settle()
	}},
}

func replaceUpTo(end raft.Index) func(*trial) {
	return func(t *trial) {
		t.deliver(t.history.entries(3, base.last(), end, base.last()))
		t.settle()
	}
}

// arrivalPoint says when the late replies arrive.
type arrivalPoint int

const (
	beforeElection arrivalPoint = iota
	beforeVotes
	oneVoteShort
	afterVictory
	afterCommands
	oneCopyShort
)

var arrivalPhrases = [...]string{
	beforeVotes:  "then started another election",
	afterVictory: "won it",
	oneCopyShort: "and received acknowledgements from two of the three followers that it needs",
}

// twoTerms is one combination tested by [Replies].
type twoTerms struct {
	origin origin
	first  firstTerm
	end    ending

	arrival arrivalPoint
	// partnerRounds limits the partner's rounds of replies in the second term before S1 gets new commands. The first
	// reply is usually a refusal.
	partnerRounds int
}

// playAll tries each variant of the second term.
func (c twoTerms) playAll(r *runner, t *trial) {
	for c.arrival = beforeElection; c.arrival <= oneCopyShort; c.arrival++ {
		for _, c.partnerRounds = range []int{0, 1, maxRounds} {
			// partnerRounds only matters if the first term produced entries and the late replies arrive after the
			// partner's turn.
			concernsEntries := c.first.wins() && t.level >= Logs
			isRedundant := c.partnerRounds > 0 && (c.arrival < afterCommands || !concernsEntries)
			if isRedundant {
				continue
			}
			variant := c // the runner may replay it after the loop has moved on
			r.count(func() bool { return variant.play(t) })
		}
	}
}

// play runs the combination and reports whether S1 ran for election twice.
func (c twoTerms) play(t *trial) bool {
	c.origin.begin(t)
	if t.term() != c.origin.term || !t.campaign() {
		return false
	}
	late := c.first.play(t, c.end.slowDisk)
	t.describe(c.first.description)
	c.end.play(t)
	t.describe(c.end.description)

	reach := func(m arrivalPoint) {
		t.describe(arrivalPhrases[m])
		if m == c.arrival {
			t.deliverLate(late)
		}
	}
	reach(beforeElection)
	if t.term() > lastPlannedTerm || !t.campaign() {
		return false
	}
	c.playElection(t, reach)
	if t.hasRole(raft.Leader) && t.level >= Logs {
		c.playLead(t, reach)
	}
	return true
}

// playElection runs the second election. It starts with different voters, so that counting a stale vote would complete
// a majority.
func (c twoTerms) playElection(t *trial, reach func(arrivalPoint)) {
	reach(beforeVotes)
	votes := t.collectVotes(rival, voters[2])
	t.deliverReplies(slices.Concat(votes, votes))
	reach(oneVoteShort)
	t.deliverReplies(t.collectVotes(partner, voters[0])) // the partner may refuse
}

// playLead replicates S1's new entries to one server short of a majority, leaving the partner until last.
func (c twoTerms) playLead(t *trial, reach func(arrivalPoint)) {
	reach(afterVictory)
	early := t.replicate(c.partnerRounds, partner)
	t.propose(3)
	reach(afterCommands)
	copies := t.replicate(maxRounds, voters[0], voters[1])
	reach(oneCopyShort)
	t.deliverReplies(slices.Concat(early, copies))
	t.fire(raft.TimerHeartbeat) // some leaders only count copies on a heartbeat

	// The partner's real replies commit the entries, but only those that are also on S1's disk.
	t.slowDisk = true
	t.propose(1)
	t.replicate(maxRounds/4, voters[0], voters[1], partner)
	t.settle()
}
