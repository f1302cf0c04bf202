package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

func TestASlowHuntCountsSecondsForEachSeed(t *testing.T) {
	for _, c := range []struct {
		done uint64
		in   time.Duration
		want string
	}{
		{0, time.Minute, ""},
		{10, 25 * time.Second, ", 2.5 seconds per seed"},
		{100, 50 * time.Second, ", 2 seeds per second"},
		{96, 98 * time.Second, ", 1 seed per second"},
	} {
		if got := formatRate(c.done, c.in); got != c.want {
			t.Errorf("%d in %v: %q, want %q", c.done, c.in, got, c.want)
		}
	}
}

// The examples of a program in another module name no file that exists only in raftarium.
func TestExamplesNameNoFilesThatAreNotThere(t *testing.T) {
	p := program()
	p.Name = "go run ./tests/exercises/01-election"
	each(newRoot(p, Streams{}, ""), func(cmd *cobra.Command) {
		if strings.Contains(cmd.Example, "figure8") {
			t.Errorf("%s: %s", cmd.CommandPath(), cmd.Example)
		}
	})
}

// The help of a hunt without crashes does not mention crashes.
func TestTheHelpOfAHuntPromisesCrashesWhereThereAreSome(t *testing.T) {
	p := program()
	for _, judged := range [][]check.Property{nil, {check.ElectionSafety}} {
		p.Code.Judged = judged
		if has := strings.Contains(newHunt(p, Streams{}).Long, "partitions, crashes"); has != (judged == nil) {
			t.Errorf("judged by %v: the help of hunt has crashes: %v", judged, has)
		}
	}
}

func TestHuntNamesAnUndecidedSeed(t *testing.T) {
	for _, json := range []bool{false, true} {
		var out strings.Builder
		tr := huntRunner{flags: huntOptions{json: json, out: filepath.Join(t.TempDir(), "run.txt")}, command: "raftarium hunt", streams: Streams{Out: &out, Err: &out}}
		var trial hunt.Trial
		trial.Seed = 13
		trial.Scenario = hunt.Scenario(hunt.Default(program().Code), trial.Seed)
		trial.Verdict = check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown}
		if err := tr.record(&trial); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(out.String(), "raftarium hunt --from 13 --seeds 1") || tr.summary.Undecided != 1 {
			t.Errorf("with JSON %v, %d seeds are undecided, and the output is %q", json, tr.summary.Undecided, &out)
		}
		if err := tr.saveUndecided(); err != nil {
			t.Fatal(err)
		}
		if text, err := os.ReadFile(tr.flags.out); err != nil || !strings.Contains(string(text), "seed 13\n") {
			t.Errorf("the file has %q: %v", text, err)
		}
	}
}
