package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file describes the actual state behind a fact. If "expect s1 leads" fails, for example, it says "S1 is a
// follower in term 3".

// maxShownInFact is the number of log terms or value characters after which a description is truncated.
const maxShownInFact = 60

// stateText describes the part of the state that a fact is about.
func stateText(sys *system, store *committedStore, f *script.Fact) string {
	switch f.Kind {
	case script.FactLeaders, script.FactLeadersInTerm:
		return leadersText(sys.servers)
	case script.FactDone, script.FactGot, script.FactUnanswered:
		return resultText(sys.clients.byID(f.Client))
	case script.FactCommitted:
		if term := sys.judge.CommittedTerm(raft.Index(f.N)); term != 0 {
			return fmt.Sprintf("the committed entry %d is from term %d", f.N, term)
		}
		return fmt.Sprintf("no entry %d is committed", f.N)
	case script.FactCopies, script.FactTwice:
		logs, repeating := countWrites(sys.servers, f.Value)
		return fmt.Sprintf("the write is in %d of the logs, and more than once in %d", logs, repeating)
	case script.FactApplied:
		return actionText("%s has that value", "%s have that value", serversWithValue(sys.servers, f.Key, f.Value), "no running server has that value")
	case script.FactElectable:
		return sys.proofCluster().Ballot(f.Server).Text
	case script.FactSafe:
		proved, text := sys.proofCluster().Safe(proof.Position{Index: raft.Index(f.N), Term: f.Term})
		if !proved {
			return "safety is not proved: " + text
		}
		return text
	case script.FactLog, script.FactStores:
		return logText(sys, sys.servers.byID(f.Server))
	case script.FactWaits:
		if sys.clients.byID(f.Client).busy() {
			return fmt.Sprintf("C%d waits for a reply", f.Client)
		}
		return fmt.Sprintf("C%d is idle", f.Client)
	case script.FactValue:
		value := store.value(sys, f.Key)
		if len(value) > maxShownInFact {
			return fmt.Sprintf("%s has %d bytes and begins with %.*q", script.Visible(f.Key), len(value), maxShownInFact, value)
		}
		return fmt.Sprintf("%s is %q", script.Visible(f.Key), value)
	}

	// The remaining facts are about the state of one server.
	switch s := sys.servers.byID(f.Server); {
	case s.offNetwork:
		return words.Name(s.id) + " is not in the cluster"
	case !s.up:
		return words.Name(s.id) + " is down"
	case f.Kind == script.FactCommits:
		return fmt.Sprintf("%s has commit index %d", words.Name(s.id), s.status.Commit)
	case s.leading():
		return fmt.Sprintf("%s leads term %d", words.Name(s.id), s.status.Term)
	default:
		return fmt.Sprintf("%s is a %v in term %d", words.Name(s.id), s.status.Role, s.status.Term)
	}
}

func leadersText(servers serverList) string {
	var parts []string
	for i := range servers {
		if s := &servers[i]; s.leading() {
			parts = append(parts, fmt.Sprintf("%s leads term %d", words.Name(s.id), s.status.Term))
		}
	}
	if parts == nil {
		return "no server is the leader"
	}
	return strings.Join(parts, ", ")
}

func logText(sys *system, s *server) string {
	last, termAt := sys.logOf(s)
	if last == 0 {
		return words.Name(s.id) + " has an empty log"
	}
	text := words.Name(s.id) + " has the log"
	for i := range min(last, maxShownInFact) {
		text += " " + strconv.FormatUint(uint64(termAt(i+1)), 10)
	}
	if last > maxShownInFact {
		text += fmt.Sprintf(" ... (%d entries)", last)
	}
	return text
}

func violationsText(list []check.Violation) string {
	var violated []check.Property
	for i := range list {
		if p := list[i].Property; !slices.Contains(violated, p) {
			violated = append(violated, p)
		}
	}
	if violated == nil {
		return "no property is violated"
	}
	return "the run violates " + check.List(violated)
}

func resultText(c *client) string {
	switch {
	case c.busy():
		return fmt.Sprintf("C%d waits for a reply", c.id)
	case c.lacksResult():
		return fmt.Sprintf("C%d has given up", c.id)
	case !c.hasResult():
		return fmt.Sprintf("C%d has no result", c.id)
	case c.lastOp.Kind == kv.Get:
		return fmt.Sprintf("C%d has read %.*q", c.id, maxShownInFact, c.last.Value)
	}
	return fmt.Sprintf("C%d has the result of its write", c.id)
}
