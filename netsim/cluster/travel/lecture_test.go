package travel

import (
	"strings"
	"testing"
)

const lectureScenario = `latency 2ms
clients 2
at 0s when leaders 1 when not c1 waits note idle
at 0s when s2 commits 30 crash s3
at 500ms note first
at 1s when leaders 1 isolate leader
at 1s ask "Two leaders?" "No" "secret" | right "Yes" "secret"
at 1s when leaders 2 note two
at 1.5s append c1 x a via s1
at 2s expect leaders 1
at 2s heal
at 3s note last`

func TestAWhatIfLeavesTheLectureAndUndoReturnsToIt(t *testing.T) {
	r := open(t, lectureScenario)
	lecture := r.Current()
	goTo(r, 700*ms)
	equal(t, "Undo succeeds before any action", r.Undo(), false)
	act(t, r, "pause s5")
	equal(t, "number of futures after `pause s5`", len(r.Futures()), 2)
	var verbs []string
	for _, st := range r.Session().Ahead() {
		verbs = append(verbs, st.Action.Verb())
	}
	equal(t, "actions still scheduled in the new future, which drops notes, questions and expectations", strings.Join(verbs, " "), "when when append heal")
	equal(t, "the what-if's event digest at 2s, compared with a replay of its saved file", goTo(r, 2*second), straight(t, parse(t, written(t, r.Saved())), 2*second))
	goTo(r, 800*ms)
	equal(t, "Undo succeeds after `pause s5`", r.Undo(), true)
	equal(t, "the current future after Undo ("+r.Name(r.Current())+") is the lecture's", r.Current() == lecture, true)
}
