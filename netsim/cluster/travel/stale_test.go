package travel

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
)

// staleEvents are event numbers of other runs: too small and too large.
var staleEvents = []int{2, 374, 90000}

func TestEventNumberDoesNotChangeTheTimeOfAnAction(t *testing.T) {
	for _, event := range staleEvents {
		t.Run(fmt.Sprint("stale event number ", event), func(t *testing.T) {
			text := fmt.Sprintf("clients 1\nworkload none\nat 3s event %d crash s3", event)
			s, err := cluster.Open(ours(), parse(t, text), cluster.Options{})
			must(t, "opening the run", err)
			s.AdvanceTo(4 * second)
			equal(t, "number of steps performed by 4s", len(s.Scenario().Steps), 1)
			equal(t, "time of the crash", s.Scenario().Steps[0].At, 3*second)
			equal(t, "digest at 4s with time travel, compared with a plain session's", goTo(open(t, text), 4*second), s.Digest())
		})
	}
}

func TestEventNumberDoesNotChangeTheForkOrEndOfAFuture(t *testing.T) {
	for _, event := range staleEvents {
		t.Run(fmt.Sprint("stale event number ", event), func(t *testing.T) {
			text := fmt.Sprintf(`"needs raftarium format 2"
			workload none
			future 1 until 5s event %[1]d
			future 2 from 1 at 3s until 4s event %[1]d
			at 3s event %[1]d crash s3`, event)
			r := open(t, text)
			for !r.Survey(50) {
			}
			equal(t, "time of future 2's fork", r.tree.futures[1].Fork().At, 3*second)
			equal(t, "end of future 1", r.tree.futures[0].End().At, 5*second)
			equal(t, "end of future 2", r.tree.futures[1].End().At, 4*second)

			r = open(t, text)
			goTo(r, 5*second)
			r.Switch(r.tree.futures[1])
			r.head.finishSeek()
			equal(t, "time after switching at 5s to future 2, which ends earlier", r.Now().At, 4*second)
		})
	}
}

func TestSavedDropIsSkippedIfItsMessageHasChanged(t *testing.T) {
	r := open(t, "workload none\nlatency 10ms\nat 1ms timeout s1")
	goTo(r, 5*ms)
	act(t, r, "drop 2")
	want, saved := goTo(r, second), written(t, r.Saved())
	equal(t, "format version of a saved run with a drop", r.Saved().Format(), 4)
	equal(t, "the saved run's digest at 1s, compared with the original's", straight(t, parse(t, saved), second), want)
	unchecked, _, found := strings.Cut(saved, "checksum")
	equal(t, fmt.Sprintf("the saved run %q has a checksum", saved), found, true)
	equal(t, "digest at 1s with the checksum removed, compared with the original's", straight(t, parse(t, unchecked), second), want)

	other := open(t, strings.Replace(saved, "timeout s1", "timeout s2", 1))
	goTo(other, second)
	equal(t, "steps skipped when message 2 is another message", len(other.Session().Skipped()), 1)
	equal(t, "reason for skipping the drop", other.Session().Skipped()[0].Err.Error(), "message 2 is not the one that was dropped when the run was saved")
}

func TestStoredChecksumStillMatchesItsMessage(t *testing.T) {
	text, err := os.ReadFile("testdata/format4-drop.txt")
	must(t, "reading the saved file", err)
	r := open(t, string(text))
	goTo(r, second)
	equal(t, fmt.Sprintf("number of steps performed from format4-drop.txt (skipped: %+v)", r.Session().Skipped()), len(r.Session().Scenario().Steps), 2)
}

// idleAndBusy has a future with few events, in which the playhead can go far ahead of the other.
const idleAndBusy = `"needs raftarium format 2"
future 1
at 1s crash all
at 1s clients 0
future 2 from 1 at 1s`

func TestCompareLimitsItsEvents(t *testing.T) {
	slow.Test(t, "computes a million events")
	r := open(t, idleAndBusy)
	goTo(r, 3000*second)
	_, err := r.Compare(r.tree.futures[0], r.tree.futures[1])
	equal(t, "Compare's error at 3000s", err, errTooFar)
}

func TestCompareReportsTheMemoryLimit(t *testing.T) {
	r := openWith(t, ours(), idleAndBusy, Options{Cluster: cluster.Options{Memory: 400_000}})
	goTo(r, 60*second)
	if _, err := r.Compare(r.tree.futures[0], r.tree.futures[1]); err == nil || !strings.Contains(err.Error(), "memory limit") {
		t.Errorf("comparing 60s within 400,000 bytes: got the error %v, want \"memory limit\" in it", err)
	}
}
