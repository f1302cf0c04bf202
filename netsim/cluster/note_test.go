package cluster_test

import (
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
		options := hunt.Default(code)
		options.For = 6 * time.Second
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
			t.Fatalf("seed %d: the run has no notes, want some", seed)
		}
		for _, facts := range book.Facts {
			checkStatementAndReason(t, seed, facts)
			worded := cluster.PublicNote(&facts)
			if stored[worded] == 0 {
				t.Fatalf("seed %d: the facts give the note %+v, which wasn't stored", seed, worded)
			}
			stored[worded]--
		}
		for n, left := range stored {
			if left > 0 {
				t.Fatalf("seed %d: the stored note %+v matches none of the facts", seed, n)
			}
		}
	}
}

// checkStatementAndReason checks that a note has a statement, and that its text gives its reason.
func checkStatementAndReason(t *testing.T, seed int, n narration.Note) {
	t.Helper()
	text := n.Text()
	if text == "" || n.Says == narration.SaysOther && n.Kind != narration.NoteAction {
		t.Fatalf("seed %d: got the text %q, want a text and a statement (Says) in the note %+v", seed, text, n)
	}
	switch n.Because {
	case narration.BecauseUnstated, narration.BecauseDropped, narration.BecauseRetry: // they have no words
		return
	}
	unstated := n
	unstated.Because = narration.BecauseUnstated
	if unstated.Text() == text {
		t.Fatalf("seed %d: the text %q is the same with and without its reason (Because = %d), want the reason in it", seed, text, n.Because)
	}
}
