package mitlab

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
)

// selectingSend replaces the send on applyCh. The environment variable SEND picks the design.
const selectingSend = `for sent := false; !sent; {
	switch design := os.Getenv("SEND"); design {
	case "drop", "retry":
		select {
		case out <- m: // with a default
			sent = true
		default:
			sent = design == "drop"
			if !sent {
				time.Sleep(time.Millisecond)
			}
		}
	case "retry-on-timeout":
		select {
		case out <- m:
			sent = true
		case <-time.After(100 * time.Millisecond):
		}
	case "drop-on-signal", "retry-on-signal":
		signal := make(chan bool, 1)
		if m.CommandIndex%5 == 0 {
			signal <- true
		}
		select {
		case out <- m: // with a signal
			sent = true
		case <-signal:
			sent = design == "drop-on-signal"
			time.Sleep(time.Millisecond)
		}
	}
} //`

func TestASelectOnApplyChIsBlamedOnlyIfItDropsAMessage(t *testing.T) {
	dir := edited(t, "out <- m //", selectingSend)
	r := variant(t, filepath.Join(dir, "kvraft"), "kvraft", NamesOf(ServiceSuite())...)
	r.setTarget(r.findTarget())

	for _, c := range []struct{ design, bug, layer, line string }{
		{"retry", "", "", ""},
		{"retry-on-signal", "", "", ""},
		{"retry", "new-sequence", judge.ServiceLayer, ""},
		{"retry-on-signal", "unsaved-sessions", judge.ServiceLayer, ""},
		{"retry", "blocked-applier", judge.ServiceLayer, ""},
		{"retry-on-timeout", "blocked-applier", judge.ServiceLayer, ""},
		{"drop", "", judge.RaftLayer, "// with a default"},
		{"drop-on-signal", "", judge.RaftLayer, "// with a signal"},
	} {
		t.Run(fmt.Sprintf("send=%s,bug=%s", c.design, c.bug), func(t *testing.T) {
			t.Setenv("SEND", c.design)
			t.Setenv("BUG", c.bug)
			var layer, evidence string
			if _, o := searched(t, r); o != nil {
				layer = r.layers().failedLayer(o)
				evidence = fmt.Sprint(o.Failure.Finding.Format())
				expectPlayback(t, r, o)
			}

			expect.Equal(t, "the blamed layer (empty for a pass)", layer, c.layer)
			const blame = "its select takes another branch: "
			if c.line != "" {
				expect.Contains(t, "the finding", evidence, blame+positionOf(t, dir, "raft/raft.go", c.line))
			} else if strings.Contains(evidence, blame) {
				t.Errorf("want no %q for a select that retries, got the finding %s", blame, evidence)
			}
		})
	}
}

func TestOurRaftTestsNameTheSelectThatDropsAMessage(t *testing.T) {
	dir := edited(t, "out <- m //", selectingSend)
	r := variant(t, dir, "raft", "agreement", snapshotTest)

	for design, line := range map[string]string{
		"retry": "", "retry-on-signal": "", "retry-on-timeout": "", "drop": "// with a default", "drop-on-signal": "// with a signal",
	} {
		t.Run(design, func(t *testing.T) {
			t.Setenv("SEND", design)
			if line == "" {
				requirePass(t, r)
				return
			}

			o := requireFailure(t, r, judge.ApplyOrder)
			blame := "its select takes another branch: " + positionOf(t, dir, "raft/raft.go", line)
			expect.Contains(t, "the finding", fmt.Sprint(o.Failure.Finding.Format()), blame)
			expectPlayback(t, r, o)
		})
	}
}
