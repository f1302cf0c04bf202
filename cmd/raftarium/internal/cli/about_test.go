package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

const oneAppend = "servers 3\nclients 1\nseed 3\nworkload none\nfor 3s\nat 1s append c1 x a\n"

func TestRunTellsTheStoryOfAnEntry(t *testing.T) {
	status, stdout, stderr := command(t.Context(), program(), oneAppend, false, "run", "-", "--explain", "--about", "entry:2")
	if status != StatusOK || !strings.Contains(stdout, "C1 asks S") || !strings.Contains(stdout, "committed when S") || strings.Contains(stdout, "timer") {
		t.Errorf("status %d, %s\n%s", status, stderr, stdout)
	}
	status, stdout, _ = command(t.Context(), program(), oneAppend, false, "run", "-", "--explain", "--about", "operation:c1:1", "--json")
	var rep struct {
		Story []struct {
			AtSeconds float64 `json:"at_seconds"`
			Event     uint64
			Text      string
		}
	}
	if err := json.Unmarshal([]byte(stdout), &rep); err != nil || status != StatusOK {
		t.Fatalf("status %d, %v", status, err)
	}
	if n := len(rep.Story); n < 5 || rep.Story[n-1].Event <= rep.Story[0].Event || rep.Story[0].AtSeconds < 1 {
		t.Errorf("%+v", rep.Story)
	}
}

func TestWrongSubjectsOfAStory(t *testing.T) {
	for want, args := range map[string][]string{
		"needs --explain":                   {"--about", "entry:2"},
		`"leader" is not something`:         {"--explain", "--about", "leader"},
		"nothing happened to entry:99 here": {"--explain", "--about", "entry:99"},
	} {
		status, stdout, stderr := command(t.Context(), program(), oneAppend, false, append([]string{"run", "-"}, args...)...)
		if !strings.Contains(stderr+stdout, strings.TrimSuffix(want, " here")) || (status == StatusOK) != strings.HasSuffix(want, "here") {
			t.Errorf("%q: status %d, %s%s", args, status, stderr, stdout)
		}
	}
}
