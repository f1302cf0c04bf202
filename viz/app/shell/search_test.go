package shell

import (
	"strings"
	"testing"

	"raftarium/viz/internal/frame/onscreen"
)

func TestTheLibraryAnswersATypedQuestion(t *testing.T) {
	r := open(t, wide)
	r.key(">")
	r.typeText("why an odd number of nodes")
	if got := r.node("library/answer/1").Label; !strings.Contains(got, "four servers need three") {
		t.Errorf("the answer is %q", got)
	}
	r.key("Enter")
	if r.screen.Dialog() != onscreen.NoDialog || r.name != "Four servers" {
		t.Errorf("Enter opens %q", r.name)
	}
}

func TestTheLibraryAnswersAQuestionWithoutAScenario(t *testing.T) {
	r := open(t, wide)
	r.key(">")
	r.typeText("paxos")
	r.key("Enter")
	if got := r.node("library/answer/1").Label; !strings.Contains(got, "Multi-Paxos") {
		t.Errorf("the answer is %q", got)
	}
}
