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
	var released []string
	for _, verb := range script.Verbs() {
		if slices.ContainsFunc(examplesOf(t, verb), func(a script.Action) bool {
			sc := script.Scenario{Steps: []script.Step{{Action: a}}}
			return sc.Format() <= releasedFormat
		}) {
			released = append(released, verb.Name)
		}
	}
	if len(released) != releasedVerbs {
		t.Errorf("formats 1 to %d have %d verbs, want %d: a new action needs a format method that returns a later number\n%v",
			releasedFormat, len(released), releasedVerbs, released)
	}
}

// The name of a sample begins with its format, as in format6-resend.txt.
func TestTheSampleOfEachFormatRuns(t *testing.T) {
	files, _ := filepath.Glob("testdata/format*.txt")
	if len(files) == 0 {
		t.Fatal("no file matches testdata/format*.txt, want at least one")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatalf("reading the sample: %v", err)
			}
			sc, err := script.Parse(strings.NewReader(string(text)), file)
			if err != nil {
				t.Fatalf("parsing the sample: %v", err)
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
			wantNoSkippedSteps(t, s)
		})
	}
}
