package cluster_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A released program must refuse a file with a later verb by its format, and ask for a newer version.
func TestReleasedFormatsGainNoVerb(t *testing.T) {
	const releasedFormat, releasedVerbs = 9, 55
	n := 0
	for _, verb := range script.Verbs() {
		if slices.ContainsFunc(examplesOf(t, verb), func(a script.Action) bool {
			sc := script.Scenario{Steps: []script.Step{{Action: a}}}
			return sc.Format() <= releasedFormat
		}) {
			n++
		}
	}
	if n != releasedVerbs {
		t.Errorf("formats 1 to %d have %d verbs, want %d: give a new action the method format, with a later number", releasedFormat, n, releasedVerbs)
	}
}

// The name of a sample begins with its format, as in format6-resend.txt.
func TestTheSampleOfEachFormatRuns(t *testing.T) {
	files, _ := filepath.Glob("testdata/format*.txt")
	if len(files) == 0 {
		t.Fatal("no file matches testdata/format*.txt, want at least one")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		sc, err := script.Parse(strings.NewReader(string(text)), file)
		if err != nil {
			t.Fatal(err)
		}
		if want := fmt.Sprintf("format%d-", sc.Format()); !strings.HasPrefix(filepath.Base(file), want) {
			t.Errorf("%s needs format %d, want its name to start with %q", file, sc.Format(), want)
		}

		s, err := cluster.Open(ours(), sc, cluster.Options{})
		if err != nil {
			t.Fatalf("opening %s: %v", file, err)
		}
		for !s.AdvanceTo(sc.Steps[len(sc.Steps)-1].At.Add(time.Millisecond)) {
		}
		if skipped := s.Skipped(); len(skipped) > 0 {
			t.Errorf("%s: got the skipped steps %v, want none", file, skipped)
		}
	}
}
