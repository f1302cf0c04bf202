package picture_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/picture"
)

func TestTheLogsShowTheCurrentTermsThatTheFileStates(t *testing.T) {
	views := picture.Views()
	logs := views[slices.IndexFunc(views, func(v picture.View) bool { return v.Name == "logs" })]
	for file, want := range map[string]string{
		"S1: 1 2\nS2: 1\nS3: 1\n":                            "",
		"S1 (term 4): 1 2\nS2 (term 2): 1\nS3 (term 3): 1\n": "current term 4, current term 2, current term 3",
		"servers 3\nlog s1 1 2\nlog s2 1\nterm s2 5\n":       "current term 5",
	} {
		sc, err := script.Parse(strings.NewReader(file), "logs.txt")
		if err != nil {
			t.Fatalf("parsing %q: %v", file, err)
		}
		sc.Config.For = 1 // so that no election changes the terms
		svg, err := drawn(t, logs, sc)
		if err != nil {
			t.Fatalf("drawing the logs of %q: %v", file, err)
		}
		terms := regexp.MustCompile(`current term \d+`).FindAllString(svg, -1)
		if got := strings.Join(terms, ", "); got != want {
			t.Errorf("the picture of %q has the term labels %q, want %q", file, got, want)
		}
	}
}
