package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/followup"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/raft"
)

// checkFollowUps checks that each win of puzzles 4, 10 and 12 has its follow-up, with a true text, and that no
// other puzzle has one.
func (z puzzle) checkFollowUps(t *testing.T, moves []string, m *lecture.Moment) {
	t.Helper()
	twoLeaders := followup.TwoLeaders(code, z.Task, moves)
	ownTerm := followup.OwnTerm(code, z.Task, moves, m)
	wantTwoLeaders := z.file.Name == "puzzle-4" || z.file.Name == "puzzle-10"
	wantOwnTerm := z.file.Name == "puzzle-12"
	if (twoLeaders != nil) != wantTwoLeaders || (ownTerm != nil) != wantOwnTerm {
		t.Fatalf("%q: writes at two leaders: %v, in the own term: %v; want %v and %v", moves, twoLeaders != nil, ownTerm != nil, wantTwoLeaders, wantOwnTerm)
	}

	if twoLeaders != nil && !commitsTwoWrites(twoLeaders) {
		t.Fatalf("%q: %q is false after %v", moves, twoLeaders.Text, twoLeaders.Turns)
	}
	if ownTerm != nil && !protectsCat(ownTerm, m) {
		t.Fatalf("%q: %q is false after %v", moves, ownTerm.Text, ownTerm.Turns)
	}
}

func commitsTwoWrites(run *followup.Run) bool {
	var terms []raft.Term
	for _, value := range []string{"cat", "dog"} {
		isNamed := func(s cluster.ServerView) bool {
			return strings.Contains(run.Text, fmt.Sprintf("S%d has %s", s.ID, value))
		}
		i := slices.IndexFunc(run.View.Servers, isNamed)
		if i < 0 {
			return false
		}
		s := &run.View.Servers[i].Raft
		if s.Role != raft.Leader || s.Commit != 1 || valuesIn(s.Log)[0] != value {
			return false
		}
		terms = append(terms, s.Log[0].Term)
	}
	clients := run.View.Clients
	return terms[0] == terms[1] && clients[0].Completed == 1 && clients[1].Completed == 1
}

func protectsCat(run *followup.Run, m *lecture.Moment) bool {
	term := m.With.View.Server(m.Server).Raft.Term
	protected := 0
	for i := range run.View.Servers {
		s := &run.View.Servers[i].Raft
		if len(s.Log) >= 2 && slices.Equal(valuesIn(s.Log[:2]), []string{"cat", "fox"}) && s.Log[1].Term == term {
			protected++
		} else if s.Role == raft.Leader && s.Term > term {
			return false // it was elected without fox
		}
	}
	return protected >= 2 && run.View.Ledger.CommittedTerm(1) == 1 && len(run.View.Verdict.Violations) == 0
}
