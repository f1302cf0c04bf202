package promise

import (
	"slices"

	"raftarium/raft"
)

// CheckReplies lets a server run for election twice, and delivers the replies of its first term at each moment of the
// second. It ends the steps of a test at the first broken promise, and otherwise returns the number of combinations.
func CheckReplies(code raft.Implementation, level Level) (combinations int) {
	t := newTrial(code, level)
	for _, o := range (origin{term: 1, end: base.last(), commit: base.last()}).withSnapshots(level) {
		if o.snapshot == installed {
			continue // to a leader, it is the same as a compacted one
		}
		for _, first := range firstTerms {
			for _, end := range endings {
				isInExercise3 := level == Snapshots && o.snapshot == noSnapshot && end.level < Snapshots
				if end.level <= level && !isInExercise3 {
					combinations += twoTerms{origin: o, first: first, end: end}.playAll(t)
				}
			}
		}
	}
	return combinations
}

// partner is the only follower that gets S1's entries in its first term.
const partner raft.ID = 2

// firstTerm is what S1 achieves in term 2.
type firstTerm struct {
	had   string
	votes int  // how many of the voters' replies arrive in time
	hears bool // the partner's acknowledgements arrive in time too, so the late ones are copies
}

var firstTerms = []firstTerm{
	{had: "then ran for term 2 and heard nothing"},
	{had: "then ran for term 2 and got two more votes", votes: 2},
	{had: "then led term 2, and S2 stored its entries", votes: 3},
	{had: "then led term 2, and S2 acknowledged its entries", votes: 3, hears: true},
}

func (f firstTerm) wins() bool { return f.votes == len(voters) }

// play returns all replies of the term.
func (f firstTerm) play(t *trial, slowDisk bool) []*raft.Deliver {
	late := t.ask(voters...)
	t.deliverReplies(late[:min(f.votes, len(late))])
	if !t.is(raft.Leader) {
		return late
	}

	t.slowDisk = slowDisk
	late = append(late, f.repairPartner(t)...)
	for range 5 { // so that there is a late reply for each index that matters in the second term
		t.propose(1)
		late = append(late, f.repairPartner(t)...)
	}
	return late
}

// repairPartner lets the partner reply until it has S1's log, and returns its replies.
func (f firstTerm) repairPartner(t *trial) (all []*raft.Deliver) {
	for i := 0; i < maxRounds && (i == 0 || t.peers[partner].log != t.judge.memory); i++ {
		replies := t.answer(partner)
		if len(replies) == 0 {
			break // the leader waits for its disk
		}
		all = append(all, replies...)
		if !f.hears {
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

// ending is the way in which S1's first term ends.
type ending struct {
	level    Level
	had      string
	slowDisk bool // the disk completes no write after S1's victory
	play     func(t *trial)
}

var endings = []ending{
	{level: Elections, play: func(*trial) {}},
	{level: Elections, had: "then a RequestVote of term 3", play: func(t *trial) { t.deliver(voteRequest(rival, 3, "")) }},
	{level: Elections, had: "then the log of the leader of term 3", play: replaceUpTo(4)},
	{level: Logs, had: "then a part of the log of the leader of term 3", play: replaceUpTo(3)},
	{level: Disks, had: "then a restart", play: (*trial).restart},
	{level: Disks, had: "then a crash while it was writing", slowDisk: true, play: (*trial).restart},
	{level: Disks, had: "then the log of the leader of term 3, and a restart", play: func(t *trial) {
		replaceUpTo(4)(t)
		t.restart()
	}},
	{level: Snapshots, had: "then a snapshot from the leader of term 3", play: func(t *trial) {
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

// moment is the time at which the late replies arrive.
type moment int

const (
	beforeElection moment = iota
	beforeVotes
	oneVoteShort
	afterVictory
	afterCommands
	oneCopyShort
)

var momentPhrases = [...]string{
	beforeVotes:  "then ran again",
	afterVictory: "won",
	oneCopyShort: "and got two of the three copies that it needs",
}

// twoTerms is a combination of the second table.
type twoTerms struct {
	origin origin
	first  firstTerm
	end    ending

	arrival moment
	// partnerRounds is how often the partner replies in the second term before S1 gets new commands. A first reply is
	// usually a refusal.
	partnerRounds int
}

// playAll varies the second term, and returns the number of combinations that S1 has reached.
func (c twoTerms) playAll(t *trial) (combinations int) {
	for c.arrival = beforeElection; c.arrival <= oneCopyShort; c.arrival++ {
		for _, c.partnerRounds = range []int{0, 1, maxRounds} {
			// Without entries of the first term, or before the partner's turn, the variants would be alike.
			concernsEntries := c.first.wins() && t.level >= Logs
			isRedundant := c.partnerRounds > 0 && (c.arrival < afterCommands || !concernsEntries)
			if isRedundant {
				continue
			}
			t.play(func() {
				if c.play(t) {
					combinations++
				}
			})
		}
	}
	return combinations
}

// play reports whether S1 has run for election twice.
func (c twoTerms) play(t *trial) bool {
	c.origin.begin(t)
	if t.term() != c.origin.term || !t.campaign() {
		return false
	}
	late := c.first.play(t, c.end.slowDisk)
	t.describe(c.first.had)
	c.end.play(t)
	t.describe(c.end.had)

	reach := func(m moment) {
		t.describe(momentPhrases[m])
		if m == c.arrival {
			t.deliverLate(late)
		}
	}
	reach(beforeElection)
	if t.term() > lastLeadership || !t.campaign() {
		return false
	}
	c.playElection(t, reach)
	if t.is(raft.Leader) && t.level >= Logs {
		c.playLead(t, reach)
	}
	return true
}

// playElection begins with other voters than the first term, so that an old vote would complete a majority.
func (c twoTerms) playElection(t *trial, reach func(moment)) {
	reach(beforeVotes)
	votes := t.ask(rival, voters[2])
	t.deliverReplies(slices.Concat(votes, votes))
	reach(oneVoteShort)
	t.deliverReplies(t.ask(partner, voters[0])) // the partner may refuse
}

// playLead brings S1's new entries to one server less than a majority, without the partner.
func (c twoTerms) playLead(t *trial, reach func(moment)) {
	reach(afterVictory)
	early := t.replicate(c.partnerRounds, partner)
	t.propose(3)
	reach(afterCommands)
	copies := t.replicate(maxRounds, voters[0], voters[1])
	reach(oneCopyShort)
	t.deliverReplies(slices.Concat(early, copies))
	t.fire(raft.TimerHeartbeat) // a leader may count copies only now

	// The partner's real replies commit the entries, but only those that S1's disk has too.
	t.slowDisk = true
	t.propose(1)
	t.replicate(maxRounds/4, voters[0], voters[1], partner)
	t.settle()
}
