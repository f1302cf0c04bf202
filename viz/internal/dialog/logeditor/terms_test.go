package logeditor

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// randomDraft returns three logs that satisfy Log Matching, and sometimes a current term.
func randomDraft(random *rand.Rand) script.Given {
	g := script.Given{Logs: make([][]raft.Term, 3), Terms: map[raft.ID]raft.Term{}}
	for term := raft.Term(1); term <= 3; term++ {
		leader := slices.Clone(g.Logs[random.IntN(3)])
		old := len(leader)
		leader = append(leader, slices.Repeat([]raft.Term{term}, 1+random.IntN(2))...)
		for i := range g.Logs {
			if term == 1 || random.IntN(2) == 0 {
				g.Logs[i] = leader[:old+1+random.IntN(len(leader)-old)]
			}
		}
	}
	if random.IntN(2) == 0 {
		g.Terms[raft.ID(1+random.IntN(3))] = raft.Term(2 + random.IntN(4))
	}
	return g
}

// bestChoice tries all current terms up to 6 for the servers that have none, each on its own.
func bestChoice(g script.Given) (starts, possible bool) {
	const choices = 6
	for choice := range choices * choices * choices {
		try := script.Given{Logs: g.Logs, Terms: map[raft.ID]raft.Term{}}
		for _, id := range script.FirstServers(3) {
			try.Terms[id] = raft.Term(1 + choice%choices)
			choice /= choices
		}
		maps.Copy(try.Terms, g.Terms)
		if try.Contradiction(3) != nil {
			continue
		}
		starts = true
		if originOf(try, 3).Possible {
			return true, true
		}
	}
	return starts, false
}

func TestTheEditorInfersUnspecifiedTermsInsteadOfRefusingLogs(t *testing.T) {
	random, inferred, refused := rand.New(rand.NewPCG(5, 1)), 0, 0
	for range 600 {
		g := randomDraft(random)
		var e Editor
		e.Load(g, 3, script.Premises{})
		complete := e.Complete()
		starts, possible := bestChoice(g)
		if e.Valid() != starts {
			t.Fatalf("Valid() = %t, want %t, as found by trying all current terms, for the draft\n%s", e.Valid(), starts, g)
		}
		if e.origin.Possible != possible {
			t.Fatalf("Raft can produce the logs: got %t, want %t, as found by trying all current terms, for the draft\n%s", e.origin.Possible, possible, g)
		}
		if !starts {
			refused++
			continue
		}
		sc, err := e.Scenario()
		if err != nil {
			t.Fatalf("the draft\n%shas no scenario: %v", g, err)
		}
		if err := sc.Config.Check(nil); err != nil {
			t.Fatalf("the draft\n%sstarts as\n%swith the error %v, want none", g, complete, err)
		}
		if possible && len(sc.Warnings()) > 0 {
			t.Fatalf("the draft\n%sstarts as\n%swith the warnings %q, want none", g, complete, sc.Warnings())
		}
		for id, term := range g.Terms {
			if complete.Term(id) != term {
				t.Fatalf("completing the draft\n%sgives %v term %d, want the user's term %d", g, id, complete.Term(id), term)
			}
		}
		var again Editor
		again.Load(WithoutInferredTerms(complete, 3), 3, script.Premises{})
		if again.Complete().String() != complete.String() {
			t.Fatalf("the completed draft\n%sopens again as\n%swant it unchanged", complete, again.Complete())
		}
		if e.inferred != 0 {
			inferred++
		}
	}
	if inferred < 10 {
		t.Errorf("only %d random drafts needed inferred terms, want at least 10 to check", inferred)
	}
	if refused < 10 {
		t.Errorf("only %d random drafts were refused, want at least 10 to check", refused)
	}
}
