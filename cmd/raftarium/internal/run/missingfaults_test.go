package run

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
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

func TestFaultFlagsWithoutEffectAreRefused(t *testing.T) {
	for _, c := range []struct {
		file, flags string
		refusal     string
	}{
		{"", "--loss 20% --for 2s", "--loss: the run is too short"},
		{"", "--loss 20% --for 2s --at 1s", "--loss: the run is too short"},
		{"for 1s", "--loss 20%", "--loss: the run is too short"},
		{"", "--faults crash --for 2.3s", "--faults: the run is too short"},
		{"", "--faults crash --for 0 --at 1s", "need a run with a length"},
		{"", "--faults partition --servers 1", "try --servers 3"},
		{"", "--faults crash --for 2.4s", ""},
		{"", "--loss 20% --for 2.5s", ""},
		{"", "--loss 20% --for 0 --at 1s", ""},
		{"", "--loss 0% --faults none --for 1s", ""},
		{"loss 20%\nfaults crash", "--for 1s", ""},
	} {
		t.Run(c.file+" "+c.flags, func(t *testing.T) {
			r := clitest.Invoke(t, "workload none\n"+c.file, append([]string{"run", "-"}, strings.Fields(c.flags)...)...)

			if c.refusal == "" {
				r.WantStatus(cli.StatusOK)
				return
			}
			r.WantStatus(cli.StatusMisuse)
			r.WantInOutput(c.refusal)
		})
	}
}

// The rule: the trace up to --at is the start of the whole run's trace.
func TestAtPlaysTheRunThatIsChecked(t *testing.T) {
	t.Chdir(t.TempDir())
	trace := func(file string, flags ...string) string {
		clitest.Invoke(t, file, append([]string{"run", "-", "--trace", "trace.jsonl"}, flags...)...).WantStatus(cli.StatusOK)
		text, err := os.ReadFile("trace.jsonl")
		if err != nil {
			t.Fatalf("reading the trace: %v", err)
		}
		return string(text)
	}
	for _, faults := range []string{"faults crash,partition", "loss 10%"} {
		for _, ending := range []string{"", "for 0s", "at 70s put c1 x 1", "for 0s\nat 70s put c1 x 1"} {
			file := "servers 3\nworkload none\n" + faults + "\n" + ending

			whole, part := trace(file), trace(file, "--at", "58s")

			expect.Equal(t, fmt.Sprintf("%q: the run begins with the events of --at", file), strings.HasPrefix(whole, part), true)
		}
	}
}
