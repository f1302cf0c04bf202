package hunt

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

// summaryOf returns the summary of seeds that have passed with some verdicts on progress.
func summaryOf(t *testing.T, judged []check.Property, from uint64, progress ...check.Answer) *huntSummary {
	t.Helper()
	tr := huntRunner{streams: cli.Streams{Out: new(strings.Builder)}}
	tr.summary.Seeds = 9
	for i, answer := range progress {
		var trial hunt.Trial
		trial.Seed = from + uint64(i)
		trial.Leaders = 1
		trial.Verdict = check.Verdict{Safety: true, ExactlyOnce: true, Linearizable: check.Yes, Progress: answer, Judged: judged}
		trial.Verdict.Stall = strings.Repeat("slow ", int(trial.Seed))
		if err := tr.record(&trial); err != nil {
			t.Fatalf("recording seed %d: %v", trial.Seed, err)
		}
	}
	tr.summary.finalizeStatus()
	return &tr.summary
}

func checkSummary(t *testing.T, got, begin, end string) {
	t.Helper()
	if !strings.HasPrefix(got, begin) {
		t.Errorf("the hunt's summary is %q, want it to begin with %q", got, begin)
	}
	if !strings.HasSuffix(got, end) {
		t.Errorf("the hunt's summary is %q, want it to end with %q", got, end)
	}
}

func TestHuntCountsRunsWhoseProgressIsNotJudged(t *testing.T) {
	for name, c := range map[string]struct {
		summary    *huntSummary
		begin, end string
	}{
		"all are judged":          {summaryOf(t, nil, 1, check.Yes, check.Yes), "2 seeds", "none failed\n"},
		"progress is not checked": {summaryOf(t, []check.Property{check.ElectionSafety}, 1, check.Unknown), "1 seed", "none failed\n"},
		"two are not judged": {
			summaryOf(t, nil, 1, check.Yes, check.Unknown, check.Unknown),
			"seed 2, progress not judged: slow slow \n", "none failed; progress not judged in 2 long runs, first in seed 2\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var b strings.Builder
			c.summary.print(&b, time.Second)
			expect.Equal(t, "exit status", clitest.NamedStatus(c.summary.Status), cli.StatusOK)
			checkSummary(t, b.String(), c.begin, c.end)
		})
	}
}

func TestMergeKeepsTheLowestSeedThatIsNotJudged(t *testing.T) {
	var m mergedHunt
	for _, shard := range []*huntSummary{
		summaryOf(t, nil, 3, check.Unknown, check.Unknown),
		summaryOf(t, nil, 1, check.Unknown),
		summaryOf(t, nil, 2, check.Yes),
	} {
		text, err := json.Marshal(shard)
		if err != nil {
			t.Fatalf("encoding the shard %+v: %v", shard, err)
		}
		var read huntSummary
		if err := json.Unmarshal(text, &read); err != nil {
			t.Fatalf("decoding the shard %s: %v", text, err)
		}
		if err := m.add("shard", &read); err != nil {
			t.Fatalf("merging the shard %s: %v", text, err)
		}
	}

	const begin, end = "seed 1, progress not judged: slow \n", "none failed; progress not judged in 3 long runs, first in seed 1\n"
	checkSummary(t, m.text(), begin, end)
}
