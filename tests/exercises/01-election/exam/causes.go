package exam

import (
	"cmp"
	"fmt"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// Limits on continuing a failed run.
const (
	continuationTime   = time.Second
	continuationEvents = 2000
	maxInFlight        = 500 // beyond this, inspecting the run is too slow
)

// causes holds hints about common bugs. Each is empty or states only what was observed.
type causes struct {
	keptVote, noHeartbeats, noLeader string
}

// likeliest returns the first non-empty hint.
func (c causes) likeliest() string { return cmp.Or(c.keptVote, c.noHeartbeats, c.noLeader) }

// ballot is a vote for a server in a term.
type ballot struct {
	term raft.Term
	vote raft.ID
}

// findCauses continues a clone of a failed run, looking for symptoms after each event.
func findCauses(r *lab.Run) (c causes) {
	var v cluster.View
	before := map[raft.ID]ballot{}
	requested := map[ballot]bool{}
	var led, heartbeats bool
	session := r.Session.Clone()
	for range continuationEvents {
		session.View(&v)
		if len(v.InFlight) > maxInFlight {
			return causes{}
		}
		for _, flight := range v.InFlight {
			from := flight.From.Server
			switch m := flight.Payload.(type) {
			case *raft.RequestVote:
				requested[ballot{m.Term, from}] = true
			case *raft.AppendEntries:
				heartbeats = true
			case *raft.AppendEntriesReply:
				s := &v.Servers[from-1].Raft
				if m.Success && s.Term == m.Term && s.Leader == raft.None {
					c.noLeader = fmt.Sprintf("%v accepted an AppendEntries in term %d, but did not set st.Leader. A follower must record the sender as its leader", from, m.Term)
				}
			}
		}
		for i := range v.Servers {
			id, s := v.Servers[i].ID, &v.Servers[i].Raft
			old, now := before[id], ballot{s.Term, s.Vote}
			before[id] = now
			sameVote := now.vote != raft.None && now.vote == old.vote
			if now.term > old.term && sameVote && s.Role == raft.Follower && !requested[now] {
				c.keptVote = fmt.Sprintf("When the test let the run continue, %v moved from term %d to term %d and kept its vote for %v. A server must clear its vote when its term changes", id, old.term, now.term, now.vote)
				return c
			}
			led = led || s.Role == raft.Leader
		}
		if session.Now().Sub(r.Now()) >= continuationTime || !session.Step() {
			break
		}
	}
	if led && !heartbeats {
		c.noHeartbeats = "A server became leader, but the test saw no AppendEntries in flight. A new leader must send heartbeats at once, and then every Timing.Heartbeat"
	}
	return c
}
