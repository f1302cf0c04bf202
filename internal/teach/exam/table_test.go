package exam

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func parseTable(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "f")
	if err != nil {
		t.Fatalf("parsing\n%s\n%v", text, err)
	}
	return sc
}

// The rule: if logs are possible, the other questions get an answer, with the lowest terms that work.
func TestPossibleLogsAreNeverCalledImpossible(t *testing.T) {
	random := rand.New(rand.NewPCG(240, 1))
	pick := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	raised := 0
	for range slow.Count(100, 400) {
		table := ""
		for id := range 3 + 2*random.IntN(2) {
			label := ""
			if id == 0 {
				label = pick("", "", "", " (leader, term 4)", " (term 5)", " (crashed)")
			}
			table += fmt.Sprintf("S%d%s: %s\n", id+1, label, pick("1", "1 1", "1 1", "1 2", "1 2 2", "1 3"))
		}
		sc := parseTable(t, table)
		if origin, err := sc.Origin(); err != nil || !origin.Possible {
			continue
		}

		key, err := keyOf(t, table+"# about: electable:s2")
		if err != nil {
			t.Fatalf("these logs are possible, but a question about them is refused:\n%s%v", table, err)
		}
		chosen := WithPossibleTerms(sc)
		expect.DeepEqual(t, table+"the warnings with the chosen terms", chosen.LogWarnings(), sc.Remarks())
		if chosen == sc {
			continue
		}

		raised++
		term := chosen.Config.Given.Term(2)
		expect.Contains(t, table+"the key", key, fmt.Sprintf(" are in term %d.", term))
		lower := withTerm(sc, script.FirstServers(sc.Config.Servers), term-1)
		if stated, isStated := sc.Config.Given.Terms[1]; isStated {
			lower = withTerm(lower, []raft.ID{1}, stated)
		}
		origin, _ := lower.Origin()
		expect.Equal(t, fmt.Sprintf("%sthe logs are also possible in term %d", table, term-1), origin.Possible, false)
	}
	if raised < 3 {
		t.Errorf("%d tables needed later terms, want at least 3", raised)
	}
}

func TestAQuestionStatesTheTermsThatItChooses(t *testing.T) {
	for table, want := range map[string]string{
		"A: 1 1\nB: 1 1\nC: 1 2":                   "All servers are in term 3.",
		"A: 1 1\nB: 1 1\nC (term 2): 1 2":          "A and B are in term 3.",
		"A (leader, term 3): 1\nB: 1 2\nC: 1":      "B and C are in term 3.",
		"A (term 3): 1 1\nB: 1 1\nC (term 2): 1 2": "B is in term 3.",
	} {
		key, err := keyOf(t, table+"\n# about: electable:a")
		if err != nil {
			t.Fatalf("%s\n%v", table, err)
		}
		expect.Contains(t, "the key for\n"+table, key, want)
	}
}
