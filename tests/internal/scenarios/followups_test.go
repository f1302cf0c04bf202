package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/puzzle/followup"
	"raftarium/netsim/cluster"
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
	if got := twoLeaders != nil; got != wantTwoLeaders {
		t.Fatalf("moves %q: has a follow-up with two leaders: got %t, want %t (only puzzles 4 and 10 have one)", moves, got, wantTwoLeaders)
	}
	if got := ownTerm != nil; got != wantOwnTerm {
		t.Fatalf("moves %q: has a follow-up in the leader's own term: got %t, want %t (only puzzle 12 has one)", moves, got, wantOwnTerm)
	}

	z.checkRead(t, moves)
	if twoLeaders != nil && !commitsTwoWrites(twoLeaders) {
		t.Fatalf("moves %q: the follow-up says %q after %v, want two leaders of one term that commit cat and dog", moves, twoLeaders.Text, twoLeaders.Turns)
	}
	if ownTerm != nil && !protectsCat(ownTerm, m) {
		t.Fatalf("moves %q: the follow-up says %q after %v, want cat safely committed by an entry of the leader's term", moves, ownTerm.Text, ownTerm.Turns)
	}
}

// checkRead checks that each replay of puzzles 6 and 7 on real Raft ends with the read of the payment, by the
// player's last move or by an added one. No other puzzle has an added read.
func (z puzzle) checkRead(t *testing.T, moves []string) {
	t.Helper()
	read := followup.Read(code, z.Task, moves)
	if z.file.Name != "puzzle-6" && z.file.Name != "puzzle-7" {
		if read != nil {
			t.Fatalf("moves %q: the replay ends with the added turns of %v, want none outside puzzles 6 and 7", moves, read.Turns)
		}
		return
	}

	var end cluster.View
	if read != nil {
		end = read.View
	} else {
		z.replayOnRealRaft(t, moves).View(&end)
	}
	if got := string(end.Client(2).Last.Value); got != "paid" {
		t.Fatalf("moves %q: C2 reads %q on real Raft, want \"paid\"", moves, got)
	}
	if len(end.Verdict.Violations) > 0 {
		t.Fatalf("moves %q: got the violations %v on real Raft, want none", moves, end.Verdict.Violations)
	}
}

// replayOnRealRaft plays those moves that are possible.
func (z puzzle) replayOnRealRaft(t *testing.T, moves []string) *cluster.Session {
	s, err := z.Start(code, cluster.Options{}, true)
	var played []*lecture.Move
	for i := 0; err == nil && i < len(moves); i++ {
		if m := lecture.Find(z.Offered(s, played), moves[i]); m != nil {
			played = append(played, m)
			err = z.Play(s, m)
		}
	}
	if err != nil {
		t.Fatalf("replaying the moves %q on real Raft: %v", moves, err)
	}
	return s
}

func commitsTwoWrites(run *followup.Run) bool {
	var terms []raft.Term
	for _, value := range []string{"cat", "dog"} {
		isNamed := func(s cluster.ServerView) bool {
			return strings.Contains(run.Text, fmt.Sprintf("S%d has “%s”", s.ID, value))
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
