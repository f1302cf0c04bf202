package shell

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/internal/frame/onscreen"
)

func TestAPastedScenarioOpensLikeItsFile(t *testing.T) {
	texts := []string{
		"servers 4\n",
		"at 1s crash s1\n",
		"Try this:\n```\nservers 3\nat 1s crash s1\n```\n",
		"log s1 1 1\nlog s2 1\nlog s3 1\nat 5ms crash s1\n",
		recordedText(),
	}
	for _, file := range slow.OneIn(8, open(t, laptop).library.All) {
		texts = append(texts, file.Text)
	}
	for _, text := range texts {
		pasted, dropped := open(t, laptop), open(t, laptop)
		pasted.Apply(Paste{text})
		dropped.openUserFile(File{Name: "a.txt", Text: text})
		when := fmt.Sprintf("after pasting %.60q", text)
		expect.Equal(t, when+": the dialog", nameOf(pasted.screen.Dialog()), nameOf(onscreen.NoDialog))
		expect.Equal(t, when+": the run's source", pasted.player.Base.Source.Text, dropped.player.Base.Source.Text)
	}
}

func TestAPastedScenarioWithAMistakeGetsTheParsersError(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"# mine\nservers 3\nat 1s crsh s1\n"})
	expect.Contains(t, "the error for `crsh` in line 3", r.message.Text, ":3:", "crash")

	r = open(t, laptop)
	r.Apply(Paste{"servers 3\nat noon explode\n"})
	expect.Equal(t, "the dialog for a scenario without a valid step", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogMessage))
}
