package shell

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/internal/frame/onscreen"
)

func TestTheLibraryAnswersATypedQuestion(t *testing.T) {
	r := open(t, wide)
	r.key(">")
	r.typeText("why an odd number of nodes")
	expect.Contains(t, `the first answer to "why an odd number of nodes"`, r.node("library/answer/1").Label, "four servers need three")
	r.key("Enter")
	expect.Equal(t, "after Enter: the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
	expect.Equal(t, "after Enter: the run's name", r.name, "Four servers")
}

func TestTheLibraryAnswersAQuestionWithoutAScenario(t *testing.T) {
	r := open(t, wide)
	r.key(">")
	r.typeText("paxos")
	r.key("Enter")
	expect.Contains(t, `after Enter: the first answer to "paxos"`, r.node("library/answer/1").Label, "Multi-Paxos")
}
