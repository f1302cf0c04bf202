package script_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
)

func TestDigitsThatAreReadAsOneTermGetANote(t *testing.T) {
	const note = "S1 has one entry, of term 112. For 3 entries, write `1 1 2`."
	for text, want := range map[string]bool{
		"log s1 112\nlog s2 11\nlog s3 1": true,
		"servers 1\nlog s1 112":           true,
		"log s1 1 1 2\nlog s2 1 1":        false,
		"log s1 112\nterm s1 112":         false,
		"S1: [112]\nS2: [112]":            false,
	} {
		sc, err := script.Parse(strings.NewReader(text), "logs")
		if err != nil {
			t.Fatalf("parsing %q: %v", text, err)
		}
		if slices.Contains(sc.Remarks(), note) != want {
			t.Errorf("%q: got the remarks %q, want the note on digits: %t", text, sc.Remarks(), want)
		}
		if slices.Contains(sc.Warnings(), note) != want {
			t.Errorf("%q: got the warnings %q, want the note on digits: %t", text, sc.Warnings(), want)
		}
	}
}
