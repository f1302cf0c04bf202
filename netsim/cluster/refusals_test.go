package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// unequalLogs has a place for the seed and for further rules that are off.
const unequalLogs = `servers 5
clients 2
seed %d
workload append
faults crash,partition
latency 1ms..40ms
without pre-vote leader-stickiness check-quorum fast-backup %s
for 3s
log s1 1 1 4 4 5 5
log s2 1 1 4 4 5
log s3 1 1 4
log s4 1 1 4 4 4 4 4
log s5 1 1 2 2 3 3 3 3
`

// After each event, a refusal describes the server's log, and began with a request that has its numbers.
func TestRefusalInTheViewMatchesTheRequestAndTheLog(t *testing.T) {
	kinds := map[string]int{}
	for seed := range slow.Count(8, 200) {
		off := []string{"", "", "election-restriction", "append-consistency-check"}[seed%4]
		sc, err := script.Parse(strings.NewReader(fmt.Sprintf(unequalLogs, seed+1, off)), "refusals")
		if err != nil {
			t.Fatalf("seed %d, without %q: parsing the scenario: %v", seed+1, off, err)
		}
		var event netsim.Record
		s, err := cluster.Open(ours(), sc, cluster.Options{Narrate: true, Observe: func(r *netsim.Record) { event = *r }})
		if err != nil {
			t.Fatalf("seed %d, without %q: opening the scenario: %v", seed+1, off, err)
		}
		t.Logf("checking seed %d", seed+1)
		var v cluster.View
		before := map[raft.ID]cluster.Refusal{}
		for !s.AdvanceWithin(netTime(3*time.Second), 1) {
			s.View(&v)
			for i := range v.Servers {
				server := &v.Servers[i]
				r := server.Refusal
				if r.From != raft.None && r != before[server.ID] {
					kinds[checkNewRefusal(t, server, &event)]++
				}
				if r.PrevIndex > 0 && termOf(server, r.PrevIndex) != r.OwnTerm || r.From != raft.None && r.Term != server.Raft.Term {
					t.Fatalf("seed %d, event %d: S%d in term %d has the stale refusal %+v, want one that fits its current term and log", seed+1, v.Events, server.ID, server.Raft.Term, r)
				}
				if r.Vote.Server != raft.None && off == "election-restriction" {
					t.Fatalf("seed %d: S%d has the refusal %+v, want no comparison of logs without election-restriction", seed+1, server.ID, r)
				}
				before[server.ID] = r
			}
		}
	}
	if len(kinds) != 3 {
		t.Errorf("the runs have only the refusals %v, want three kinds: of a vote, and of an AppendEntries with and without an entry at PrevIndex", kinds)
	}
}

// termOf returns the term of a server's entry, or 0.
func termOf(s *cluster.ServerView, i raft.Index) raft.Term {
	if e := s.Raft.Entry(i); e != nil {
		return e.Term
	}
	return 0
}

// checkNewRefusal compares a refusal with the event that has caused it, and returns its kind.
func checkNewRefusal(t *testing.T, s *cluster.ServerView, event *netsim.Record) string {
	t.Helper()
	r := s.Refusal
	if raft.ID(event.Node) != s.ID || raft.ID(event.Peer) != r.From {
		t.Fatalf("S%d has the refusal %+v, whose servers don't match the event %+v", s.ID, r, event)
	}
	switch m := event.Payload.(type) {
	case *raft.AppendEntries:
		if m.PrevIndex == r.PrevIndex && m.PrevTerm == r.PrevTerm && r.OwnTerm != r.PrevTerm {
			return fmt.Sprint("has an entry: ", r.OwnTerm > 0)
		}
	case *raft.RequestVote:
		last, term := s.Raft.Last(), termOf(s, s.Raft.Last())
		later := term > m.LastTerm && strings.Contains(r.Vote.Reason, fmt.Sprintf("later term (%d > %d)", term, m.LastTerm))
		longer := term == m.LastTerm && last > m.LastIndex && strings.Contains(r.Vote.Reason, fmt.Sprintf("longer (%d > %d)", last, m.LastIndex))
		if (later || longer) && s.Raft.Vote == raft.None {
			return "vote"
		}
	}
	t.Fatalf("S%d has the refusal %+v, which the request %+v doesn't justify", s.ID, r, event.Payload)
	return ""
}
