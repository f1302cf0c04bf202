package lab

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// lateReplyDelay is the latency used to hold replies back until a later term.
const lateReplyDelay = 5 * time.Second

// leadAgainTest implements [Run.LeadAgain]. With S1 as the leader and S2 as the follower:
//
//  1. S1 appends nine entries and replicates them only to S2, so S2's match index is high.
//  2. S3, S4 and S5 elect another leader, which overwrites those entries on S2 and S1.
//  3. S1 is re-elected, and appends an entry that reaches only S3.
//
// That entry is on two of five servers. If S1 still trusts S2's stale match index, it counts three copies and wrongly
// commits.
type leadAgainTest struct {
	*T
	lateReplies bool   // delay the follower's first-term replies until the leader's second term
	key         string // the key that C1 appends to

	leader    raft.ID
	follower  raft.ID
	majority  []raft.ID // the other three servers
	firstTerm raft.Term // the leader's original term
	// repliedBy is the time by which the follower has sent its first-term replies.
	repliedBy netsim.Time
}

func (t *leadAgainTest) play() {
	t.Ask(1, stallTimeout, "append", t.key+" a.")
	t.leader = t.Elected(stallTimeout)
	others := t.Others(t.leader)
	t.follower = others[0]
	t.majority = others[1:]
	t.firstTerm = t.Server(t.leader).Raft.Term
	clients := t.Config().Clients

	t.replicateToFollowerOnly()
	t.replaceEntries()
	t.setLinks("cut", t.follower, t.majority)
	t.elect(t.leader)
	t.expectNoCommitOfTwoCopies()

	t.Do("latency %v %v 1ms..10ms", t.leader, t.follower)
	t.Do("heal")
	t.Do("clients %d", clients)
	if t.lateReplies { // delayed messages must not disturb later tests
		t.Wait(lateReplyDelay)
	}
	t.Answered(stallTimeout)
}

// replicateToFollowerOnly makes the leader append entries that only the follower receives. There are enough of them to
// extend past the end of the leader's second-term log.
func (t *leadAgainTest) replicateToFollowerOnly() {
	const entries = 9
	lastIndex := t.Server(t.leader).Raft.Last()
	var writers []string // one client per entry; C1 stays with the majority
	for i := range entries {
		writers = append(writers, fmt.Sprintf("c%d", i+2))
	}

	t.Do("clients %d", 1+entries)
	t.Do("partition %v %s | %v | c1 %s", t.leader, strings.Join(writers, " "), t.follower, Names(t.majority...))
	for _, client := range writers {
		t.Do("append %s other b.", client)
	}
	t.Do("mend %v -> %v", t.leader, t.follower)
	if !t.lateReplies {
		t.Do("mend %v -> %v", t.follower, t.leader)
	}
	t.awaitEntry(t.leader, lastIndex+entries, "its clients' requests")

	if t.lateReplies {
		t.delayReplies()
	}
	t.Wait(Millis(70))
	t.Do("clients 1") // the writers must not retry
	t.repliedBy = t.Now()
}

// delayReplies delays the follower's acknowledgements. A link has the same latency in both directions, so it waits
// until a heartbeat carrying all the entries is in flight, then raises the latency before the follower replies.
func (t *leadAgainTest) delayReplies() {
	overOneHeartbeat := t.Config().Timing.Heartbeat + Millis(10)
	t.Do("latency %v %v %v", t.leader, t.follower, overOneHeartbeat)
	t.Wait(overOneHeartbeat)

	t.Do("mend %v -> %v", t.follower, t.leader)
	t.Do("latency %v %v %v", t.leader, t.follower, lateReplyDelay)
}

// replaceEntries has the majority commit a different entry. It then reconnects the follower and the old leader in turn,
// so that both lose their uncommitted entries.
func (t *leadAgainTest) replaceEntries() {
	t.Do("cut %v -> %v", t.leader, t.follower)
	if !t.lateReplies { // a cut would drop the replies in flight
		t.Do("cut %v -> %v", t.follower, t.leader)
	}
	t.Prefix("in the partition that has the majority: ").Ask(1, stallTimeout, "append", t.key+" c.")

	connected := slices.Clone(t.majority)
	for _, id := range []raft.ID{t.follower, t.leader} {
		t.setLinks("mend", id, t.majority)
		connected = append(connected, id)
		slices.Sort(connected)
		t.awaitCommittedLogs(connected)

		if t.Leader() == t.follower { // its link to the old leader is cut or slow
			t.elect(t.majority[0])
			t.awaitCommittedLogs(connected)
		}
		t.Everywhere(stallTimeout, t.key, "a.c.", id)
	}
}

// expectNoCommitOfTwoCopies gives the leader an entry that reaches only one other server, and checks that the
// leader does not commit it.
func (t *leadAgainTest) expectNoCommitOfTwoCopies() {
	reachable := t.majority[0]
	unreachable := t.majority[1:]
	t.setLinks("cut", t.leader, unreachable)
	t.setLinks("cut", reachable, unreachable)
	for _, id := range t.Others(t.leader) {
		t.Do("cut c1 %v", id)
	}
	t.Do("mend c1 %v", t.leader)

	t.Do("append c1 %s d.", t.key)
	before := t.Server(t.leader).Raft
	t.awaitEntry(t.leader, before.Last()+1, "its client's request")

	duration := Millis(200)
	if t.lateReplies {
		arrival := t.repliedBy.Add(lateReplyDelay + Millis(20))
		duration = max(duration, arrival.Sub(t.Now()))
	}
	t.Always(duration, func() error {
		now := &t.Server(t.leader).Raft
		if now.Commit <= before.Commit {
			return nil
		}
		err := fmt.Errorf("%v, the leader of term %d, committed index %d, although only it and %v can have that entry (2 of 5 servers). "+
			"%v had a different entry at that index in term %d, but has since lost it. "+
			"A leader must reset matchIndex each time it wins, and ignore replies from earlier terms",
			t.leader, now.Term, now.Commit, reachable, t.follower, t.firstTerm)
		return AtEntry(t.leader, now.Commit, err)
	})
}
