package lab

import (
	"fmt"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// olderTermRoundTrip is ten times pollInterval, so that the test sees a new leader's commit index between successive
// replies.
const olderTermRoundTrip = 20 * time.Millisecond

// olderTermTest is one case of [Run.OlderTerm].
type olderTermTest struct {
	*T
	client     kv.ClientID
	replicated bool // the followers get the uncommitted entry too

	oldLeader raft.ID
	followers []raft.ID // together with the old leader, a bare majority
	oldTerm   raft.Term
	// priorCommit holds each server's commit index from before it led a later term. Among three servers, a follower may
	// safely commit an entry before its leader does, because the two of them are a majority.
	priorCommit map[raft.ID]raft.Index
}

func (t *olderTermTest) play() {
	key := fmt.Sprintf("z%t", t.replicated)
	t.Ask(t.client, stallTimeout, "append", key+" a.")

	t.oldLeader = t.Elected(stallTimeout)
	state := t.Server(t.oldLeader).Raft
	t.oldTerm = state.Term
	t.priorCommit = map[raft.ID]raft.Index{t.oldLeader: state.Commit}
	others := t.Others(t.oldLeader)
	t.followers = others[:raft.Quorum(len(others)+1)-1]

	t.appendUncommitted(key + " b.")
	t.endTerm()
	t.Explain(t.explainUncommitted).Until(2*stallTimeout, "a new leader should commit the entries in its log, even if no client sends a request", t.newLeaderHasCommitted)

	t.DoAll("latency 1ms..10ms", "heal")
	t.Answered(stallTimeout, t.client)
}

// appendUncommitted gives the old leader an entry that it cannot commit. operands holds the Append's key and value.
func (t *olderTermTest) appendUncommitted(operands string) {
	lastIndex := t.Server(t.oldLeader).Raft.Last()
	t.Do("latency %v", olderTermRoundTrip/2)
	if t.replicated {
		t.Do("partition %v %v %s", t.oldLeader, t.client, Names(t.followers...))
		for _, id := range t.followers {
			t.Do("cut %v -> %v", id, t.oldLeader) // hide the acknowledgements from the old leader
		}
	} else {
		t.Do("partition %v %v", t.oldLeader, t.client)
	}

	t.Do("append %v %s", t.client, operands)
	t.awaitEntry(t.oldLeader, lastIndex+1, "its client's request")
	t.Wait(olderTermRoundTrip)
}

// endTerm isolates every server and has the followers start elections that they can't win. It then reconnects them to
// the old leader, which learns the new term. The client stays cut off, so that it can't add an entry.
func (t *olderTermTest) endTerm() {
	var groups []string
	for _, id := range t.Others(t.oldLeader) {
		groups = append(groups, id.String())
	}
	t.Do("partition %s | %v | %v", strings.Join(groups, " | "), t.oldLeader, t.client)
	t.Timeout(t.followers...)
	t.Wait(olderTermRoundTrip)

	t.Do("partition %v %s | %v", t.oldLeader, Names(t.followers...), t.client)
}

// newLeaderHasCommitted reports whether a leader in a later term has committed its whole log. It fails the test if that
// leader advances its commit index to an entry that [MayBeOverwritten].
func (t *olderTermTest) newLeaderHasCommitted() bool {
	for _, id := range t.Others() {
		if state := &t.Server(id).Raft; state.Role != raft.Leader {
			t.priorCommit[id] = state.Commit
		}
	}

	leader := t.Leader()
	state := &t.Server(leader).Raft
	isNewLeader := leader != raft.None && state.Term > t.oldTerm
	if !isNewLeader || state.Commit <= t.priorCommit[leader] {
		return false
	}

	if entry := state.Entry(state.Commit); entry != nil && MayBeOverwritten(entry, state.Term) {
		t.AtEntry(leader, entry.Index).Fatalf("%v, the leader of term %d, raised its commit index to %d, but that entry is from term %d. "+
			"A leader may count copies only for entries from its own term; earlier entries are committed along with them (§5.4.2)",
			leader, state.Term, entry.Index, entry.Term)
	}
	return state.Commit == state.Last()
}

// MayBeOverwritten reports whether a later leader could replace e although the leader of term has stored it on a
// majority (§5.4.2, Figure 8). That takes the leader of a term in between, so the previous term's entries are safe.
func MayBeOverwritten(e *raft.Entry, term raft.Term) bool { return e.Term+1 < term }
