package cluster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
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
	for seed := range slow.Count(8, 100) {
		off := []string{"", "", "election-restriction", "append-consistency-check"}[seed%4]
		t.Run(fmt.Sprintf("seed %d without %q", seed+1, off), func(t *testing.T) {
			sc, err := script.Parse(strings.NewReader(fmt.Sprintf(unequalLogs, seed+1, off)), "refusals")
			if err != nil {
				t.Fatalf("parsing the scenario: %v", err)
			}
			var event netsim.Record
			s, err := cluster.Open(ours(), sc, cluster.Options{Narrate: true, Observe: func(r *netsim.Record) { event = *r }})
			if err != nil {
				t.Fatalf("opening the scenario: %v", err)
			}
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
					checkRefusalIsCurrent(t, server, v.Events, off)
					before[server.ID] = r
				}
			}
		})
	}
	if len(kinds) != 3 && !subtests.Filtered() {
		t.Errorf("the runs have only the refusals %v, want three kinds: of a vote, and of an AppendEntries with and without an entry at PrevIndex", kinds)
	}
}

// checkRefusalIsCurrent compares a server's refusal with its log, its term and the rule that is off.
func checkRefusalIsCurrent(t *testing.T, s *cluster.ServerView, event netsim.EventID, off string) {
	r := &s.Refusal
	if r.PrevIndex > 0 && termOf(s, r.PrevIndex) != r.OwnTerm {
		t.Fatalf("event %d: S%d's refusal has OwnTerm = %d, want %d, the term of its entry %d", event, s.ID, r.OwnTerm, termOf(s, r.PrevIndex), r.PrevIndex)
	}
	if r.From != raft.None && r.Term != s.Raft.Term {
		t.Fatalf("event %d: S%d's refusal is from term %d, want its current term %d", event, s.ID, r.Term, s.Raft.Term)
	}
	if r.Vote.Server != raft.None && off == "election-restriction" {
		t.Fatalf("event %d: S%d refuses a vote with %q, want no comparison of logs without election-restriction", event, s.ID, r.Vote.Reason)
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
		t.Fatalf("S%d has newly refused S%d, want the event's receiver %d and sender %d: %+v", s.ID, r.From, event.Node, event.Peer, event)
	}
	switch m := event.Payload.(type) {
	case *raft.AppendEntries:
		if m.PrevIndex == r.PrevIndex && m.PrevTerm == r.PrevTerm && r.OwnTerm != r.PrevTerm {
			return fmt.Sprint("AppendEntries, entry at PrevIndex=", r.OwnTerm > 0)
		}
	case *raft.RequestVote:
		last, term := s.Raft.Last(), termOf(s, s.Raft.Last())
		later := term > m.LastTerm && strings.Contains(r.Vote.Reason, fmt.Sprintf("later term (%d > %d)", term, m.LastTerm))
		longer := term == m.LastTerm && last > m.LastIndex && strings.Contains(r.Vote.Reason, fmt.Sprintf("longer (%d > %d)", last, m.LastIndex))
		if (later || longer) && s.Raft.Vote == raft.None {
			return "vote"
		}
	}
	t.Fatalf("S%d has the refusal %+v for the %T %+[3]v, want it to give a mismatch at PrevIndex, or a more up-to-date log before any vote", s.ID, r, event.Payload)
	return ""
}
