package lab

import (
	"fmt"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// olderTermRoundTrip is ten times the interval at which a wait checks its condition. So the test sees the
// commit index of a new leader between any two replies.
const olderTermRoundTrip = 20 * time.Millisecond

// olderTermTest is one case of [Run.OlderTerm].
type olderTermTest struct {
	*T
	client     kv.ClientID
	replicated bool // the followers get the uncommitted entry too

	oldLeader raft.ID
	followers []raft.ID // with the old leader, they are the smallest majority
	oldTerm   raft.Term
	// priorCommit holds each server's commit index from before it led a later term. Among three servers, a follower may
	// safely commit an entry before its leader does, because the two of them are a majority.
	priorCommit map[raft.ID]raft.Index
}

func (t *olderTermTest) play() {
	key := fmt.Sprintf("z%t", t.replicated)
	t.Ask(t.client, soon, "append", key+" a.")

	t.oldLeader = t.Elected(soon)
	state := t.Server(t.oldLeader).Raft
	t.oldTerm = state.Term
	t.priorCommit = map[raft.ID]raft.Index{t.oldLeader: state.Commit}
	others := t.Others(t.oldLeader)
	t.followers = others[:raft.Quorum(len(others)+1)-1]

	t.appendUncommitted(key + " b.")
	t.endTerm()
	t.Explain(t.explainUncommitted).Until(2*soon, "a new leader should commit what is in its log, though no client asks for anything", t.newLeaderHasCommitted)

	t.DoAll("latency 1ms..10ms", "heal")
	t.Answered(soon, t.client)
}

// appendUncommitted gives the old leader an entry that it cannot commit. operands are those of an Append.
func (t *olderTermTest) appendUncommitted(operands string) {
	lastIndex := t.Server(t.oldLeader).Raft.Last()
	t.Do("latency %v", olderTermRoundTrip/2)
	if t.replicated {
		t.Do("partition %v %v %s", t.oldLeader, t.client, Names(t.followers...))
		for _, id := range t.followers {
			t.Do("cut %v -> %v", id, t.oldLeader) // the old leader does not learn that they have the entry
		}
	} else {
		t.Do("partition %v %v", t.oldLeader, t.client)
	}

	t.Do("append %v %s", t.client, operands)
	t.awaitEntry(t.oldLeader, lastIndex+1, "its client's request")
	t.Wait(olderTermRoundTrip)
}

// endTerm makes the followers start elections while every server is alone, so that nobody wins. It then connects
// them to the old leader, which learns of their term. The client stays cut off, so no request adds an entry.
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

// newLeaderHasCommitted reports whether the leader of a later term has committed its whole log. It ends the
// test if that leader raises its commit index to an entry of an earlier term.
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

	if entry := state.Entry(state.Commit); entry != nil && entry.Term < state.Term {
		t.AtEntry(leader, entry.Index).Fatalf("%v leads term %d and has committed index %d, which is of term %d: "+
			"by counting, a leader commits only entries of its own term, and with them all before (§5.4.2)",
			leader, state.Term, entry.Index, entry.Term)
	}
	return state.Commit == state.Last()
}
