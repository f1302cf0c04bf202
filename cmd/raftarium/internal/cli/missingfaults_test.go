package cli

import (
	"regexp"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
)

func TestANoteSaysWhyFaultsAreMissing(t *testing.T) {
	for settings, want := range map[string]string{
		"for 1s":                                     "^$",
		"loss 50%\nfor 5s":                           "^$",
		"servers 1\nfaults crash\nfor 10s":           "^$",
		"loss 50%\nfor 2s":                           "too short for message loss, .* last 2s .* --for 10s$",
		"loss 50%\nfor 2010ms":                       "too short for message loss",
		"loss 50%\nfaults crash\nfor 1s":             "too short for random faults and message loss",
		"servers 1\nfaults partition\nfor 60s":       "only one server; try --servers 3$",
		"servers 1\nfaults partition,crash\nfor 60s": "only one server; try --servers 3$",
		"servers 1\nfaults partition,crash\nfor 1s":  "only one server.*\n.*too short for random faults,",
	} {
		sc, err := script.Parse(strings.NewReader(settings), "")
		if err != nil {
			t.Fatalf("parsing %q: %v", settings, err)
		}
		got := strings.Join(missingFaultNotes(sc.Config), "\n")
		if !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("the settings %q give the notes %q, want a match for %#q (^$ is no note)", settings, got, want)
		}
	}
}
