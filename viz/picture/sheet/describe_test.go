package sheet_test

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/picture/sheet"
)

func TestADescriptionHasTheFactsOfItsLesson(t *testing.T) {
	for _, c := range []struct {
		lesson string
		step   int
		want   []string
	}{
		{"lesson-6", 3, []string{
			"S1: leader, currentTerm 4, commitIndex 0", "entry 2 of term 2, put v a; entry 3 of term 4, get v.",
			"S5: crashed", "entry 2 of term 3, put v b.", "C1 got no result for put v a.", "S1 cannot reach S2, S3, S4, S5.",
		}},
		{"lesson-6", 5, []string{"Overwritten: entry 2 of term 2, put v a."}},
		{"lesson-9", 3, []string{`Values: x is "old".`, `Values: x is "new".`, "C2 got OK for put x new."}},
		{"intro", 2, []string{"S1: running, stores hello. C1 got OK for put x hello."}},
	} {
		file := mustFind(t, c.lesson)
		sc, err := script.Parse(strings.NewReader(file.Text), file.File())
		if err != nil {
			t.Fatalf("parsing %s: %v", c.lesson, err)
		}
		var descriptions []string
		if err := sheet.Walk(t.Context(), builtin.Code(), sc, func(m *sheet.Moment) { descriptions = append(descriptions, m.Description()) }); err != nil {
			t.Fatalf("walking through the stops of %s: %v", c.lesson, err)
		}
		if len(descriptions) < c.step {
			t.Fatalf("%s has %d stops, want at least %d", c.lesson, len(descriptions), c.step)
		}
		for _, want := range c.want {
			if got := descriptions[c.step-1]; !strings.Contains(got, want) {
				t.Errorf("stop %d of %s has the description %q, want %q in it", c.step, c.lesson, got, want)
			}
		}
	}
}
