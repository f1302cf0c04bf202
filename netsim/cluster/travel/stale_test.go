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
		text := fmt.Sprintf("clients 1\nworkload none\nat 3s event %d crash s3", event)
		s, err := cluster.Open(ours(), parse(t, text), cluster.Options{})
		must(t, fmt.Sprint("opening a run with the stale event number ", event), err)
		s.AdvanceTo(4 * second)
		equal(t, fmt.Sprintf("with the stale event number %d: time of the crash", event), s.Scenario().Steps[0].At, 3*second)
		equal(t, fmt.Sprintf("with the stale event number %d: digest with time travel", event), goTo(open(t, text), 4*second), s.Digest())
	}
}

func TestEventNumberDoesNotChangeTheForkOrEndOfAFuture(t *testing.T) {
	for _, event := range staleEvents {
		text := fmt.Sprintf(`"needs raftarium format 2"
			workload none
			future 1 until 5s event %[1]d
			future 2 from 1 at 3s until 4s event %[1]d
			at 3s event %[1]d crash s3`, event)
		r := open(t, text)
		for !r.Survey(50) {
		}
		equal(t, fmt.Sprintf("with the stale event number %d: time of the fork", event), r.tree.futures[1].Fork().At, 3*second)
		equal(t, fmt.Sprintf("with the stale event number %d: end of future 1", event), r.tree.futures[0].End().At, 5*second)
		equal(t, fmt.Sprintf("with the stale event number %d: end of future 2", event), r.tree.futures[1].End().At, 4*second)

		r = open(t, text)
		goTo(r, 5*second)
		r.Switch(r.tree.futures[1])
		r.head.finishSeek()
		equal(t, fmt.Sprintf("with the stale event number %d: time after a switch", event), r.Now().At, 4*second)
	}
}

func TestSavedDropIsSkippedIfItsMessageHasChanged(t *testing.T) {
	r := open(t, "workload none\nlatency 10ms\nat 1ms timeout s1")
	goTo(r, 5*ms)
	act(t, r, "drop 2")
	want, saved := goTo(r, second), written(t, r.Saved())
	equal(t, "the saved file's format", r.Saved().Format(), 4)
	equal(t, "digest of the saved run", straight(t, parse(t, saved), second), want)
	equal(t, "digest without the checksum", straight(t, parse(t, saved[:strings.Index(saved, "checksum")]), second), want)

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
	equal(t, fmt.Sprintf("performed steps (skipped: %v)", r.Session().Skipped()), len(r.Session().Scenario().Steps), 2)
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
		t.Errorf("Compare: got the error %v, want one about the memory limit", err)
	}
}
