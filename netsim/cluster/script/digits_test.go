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
		for kind, got := range map[string][]string{"remarks": sc.Remarks(), "warnings": sc.Warnings()} {
			switch has := slices.Contains(got, note); {
			case want && !has:
				t.Errorf("Parse(%q) gives the %s %q, want %q among them", text, kind, got, note)
			case !want && has:
				t.Errorf("Parse(%q) has %q among its %s, want no such note for unambiguous terms", text, note, kind)
			}
		}
	}
}
