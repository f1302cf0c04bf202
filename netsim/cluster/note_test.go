package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/internal/narration"
)

// The facts are worded after the end of the run. So the test also fails if they refer to memory that
// the world changes.
func TestStoredNotesEqualTheNotesRebuiltFromTheirFacts(t *testing.T) {
	code := ours()
	rules := code.RuleNames()
	for seed := range slow.Count(1, 150) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			options := hunt.Default(code)
			options.For = time.Second
			if seed%2 == 1 {
				options.Without = []string{rules[seed/2%len(rules)]}
			}
			sc := hunt.Scenario(options, uint64(seed))
			s := open(t, sc.Config, cluster.Options{Narrate: true}, sc.Steps...)
			book := cluster.KeepFacts(s.World)

			// A commit moves before its effects, so the order of the notes does not count.
			stored, next := map[cluster.Note]int{}, book.Next()
			for done := false; !done; {
				done = s.AdvanceWithin(netsim.Time(sc.Config.For), 200)
				var notes []cluster.Note
				notes, next = s.Notes(next)
				for _, n := range notes {
					stored[n]++
				}
			}
			if len(stored) == 0 {
				t.Fatal("the run has no notes, want some")
			}
			for _, facts := range book.Facts {
				checkStatementAndReason(t, facts)
				worded := cluster.PublicNote(&facts)
				if stored[worded] == 0 {
					t.Fatalf("PublicNote rebuilds the note %q, want an equal one among those stored during the run: %+v", worded.Text, worded)
				}
				stored[worded]--
			}
			for n, left := range stored {
				if left > 0 {
					t.Fatalf("the run stored the note %q, want PublicNote to rebuild an equal one: %+v", n.Text, n)
				}
			}
		})
	}
}

// checkStatementAndReason checks that a note has a statement, and that its text gives its reason.
func checkStatementAndReason(t *testing.T, n narration.Note) {
	t.Helper()
	text := n.Text()
	if text == "" {
		t.Fatalf("got an empty text, want one for the note %+v", n)
	}
	if n.Says == narration.SaysOther && n.Kind != narration.NoteAction {
		t.Fatalf("the note %q has Says = SaysOther, want that only for actions: %+v", text, n)
	}
	switch n.Because {
	case narration.BecauseUnstated, narration.BecauseDropped, narration.BecauseRetry: // they have no words
		return
	}
	unstated := n
	unstated.Because = narration.BecauseUnstated
	if unstated.Text() == text {
		t.Fatalf("the text %q is the same with and without its reason (Because = %d), want the reason in it", text, n.Because)
	}
}
