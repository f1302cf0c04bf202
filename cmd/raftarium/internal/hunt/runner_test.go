package hunt

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

func TestASlowHuntShowsItsRateInSecondsPerSeed(t *testing.T) {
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
			t.Errorf("formatRate(%d, %v) = %q, want %q", c.done, c.in, got, c.want)
		}
	}
}

// The help of a hunt without crashes does not mention crashes.
func TestHuntHelpMentionsCrashesOnlyIfTheHuntHasThem(t *testing.T) {
	p := clitest.Program()
	for _, judged := range [][]check.Property{nil, {check.ElectionSafety}} {
		p.Code.Judged = judged
		if has := strings.Contains(Command(p, cli.Streams{}).Long, "partitions, crashes"); has != (judged == nil) {
			t.Errorf("checking the properties %v (empty for all), hunt's help says \"partitions, crashes\": got %t, want %t", judged, has, judged == nil)
		}
	}
}

func TestHuntNamesAnUndecidedSeed(t *testing.T) {
	for _, json := range []bool{false, true} {
		t.Run(fmt.Sprint("--json=", json), func(t *testing.T) {
			var out strings.Builder
			tr := huntRunner{flags: huntOptions{json: json, out: filepath.Join(t.TempDir(), "run.txt")}, command: "raftarium hunt", streams: cli.Streams{Out: &out, Err: &out}}
			var trial hunt.Trial
			trial.Seed = 13
			trial.Scenario = hunt.Scenario(hunt.Default(clitest.Program().Code), trial.Seed)
			trial.Verdict = check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Unknown}
			if err := tr.record(&trial); err != nil {
				t.Fatalf("recording seed 13: %v", err)
			}
			expect.Contains(t, "the output for the undecided seed 13", out.String(), "raftarium hunt --from 13 --seeds 1")
			expect.Equal(t, "undecided seeds in the summary", tr.summary.Undecided, 1)
			if err := tr.saveUndecided(); err != nil {
				t.Fatalf("saving the undecided run: %v", err)
			}
			if text, err := os.ReadFile(tr.flags.out); err != nil || !strings.Contains(string(text), "seed 13\n") {
				t.Errorf("got the saved scenario %q and the error %v, want seed 13 in it", text, err)
			}
		})
	}
}
