package narration_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/netsim/cluster"
)

// lastText returns the text of the last note with a statement, or "".
func lastText(notes []cluster.Note, says cluster.Statement) (text string) {
	for _, n := range notes {
		if n.Says == says {
			text = n.Text
		}
	}
	return text
}

func TestOnlyAServerThatLacksASnapshotsLastEntryIsBehind(t *testing.T) {
	for rule, want := range map[string]string{
		"refuse-older-snapshot":        "S3 already has entry 6, but", // in a newer snapshot
		"snapshot-keeps-later-entries": "S3 already has entry 6, but", // uncommitted, in its log
		"repeat-only-lost-chunks":      "S3 is too far behind:",
	} {
		t.Run(rule, func(t *testing.T) {
			scenario, ok := rulelesson.For(rule)
			if !ok {
				t.Fatal("rulelesson.For finds no demonstration of the rule, want one")
			}
			got := lastText(narrate(t, scenario), cluster.SaysSnapshotBegins)
			if !strings.HasPrefix(got, want) {
				t.Errorf("the last snapshot note in the rule's demonstration is %q, want the prefix %q", got, want)
			}
		})
	}
}

func TestRetryOfASwapStatesAReplyThatDiffersFromItsResult(t *testing.T) {
	const scenario = `servers 3
clients 2
workload none
without keep-swap-result
for 1s
at 0s timeout s1
at 500ms lose reply c1
at 500ms cas c1 x %q new
at 550ms put c2 x later via s1
`
	for old, want := range map[string]string{
		"":      "tells C1 that request 1 failed, although it succeeded in entry 2",
		"later": "tells C1 that request 1 succeeded, although it failed in entry 2",
		"never": "answers C1 from its session table: request 1 failed in entry 2,",
	} {
		got := lastText(narrate(t, fmt.Sprintf(scenario, old)), cluster.SaysDuplicate)
		if !strings.Contains(got, want) {
			t.Errorf("retrying `cas c1 x %q new` without the rule keep-swap-result: the note is %q, want %q in it", old, got, want)
		}
	}
}
