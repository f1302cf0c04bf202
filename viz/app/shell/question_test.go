package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/exam"
)

const crashedTable = "S1 (crashed): 1 1 2\nS2: 1 1 2\nS3: 1 1\nS4: 1\nS5: 1\n"

func TestAPastedCrashIsAStateOfItsRow(t *testing.T) {
	r := open(t, editorWindow)
	r.Apply(Paste{crashedTable})
	r.tick(1)
	expect.Equal(t, "the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogLogs))
	expect.Equal(t, "S1's state", r.node("editor/state/1").Value, "crashed")

	r.click("editor/state/2")
	r.click("dialog/ok")
	r.tick(TicksPerSecond)
	expect.Equal(t, "the time", r.view.Now, 0)
	expect.Equal(t, "S1 is up", r.server(1).Up, false)
	expect.Equal(t, "S2 is up", r.server(2).Up, false)

	r.key("@")
	expect.Equal(t, "S2's state in the reopened editor", r.node("editor/state/2").Value, "crashed")
	r.click("editor/state/2")
	expect.Equal(t, "S2's next state", r.node("editor/state/2").Value, "leader")
	r.shortcut("Z")
	expect.Equal(t, "S2's state after Ctrl+Z", r.node("editor/state/2").Value, "crashed")
}

func TestTheEditorChecksALeadersLabel(t *testing.T) {
	r := open(t, editorWindow)
	r.Apply(Paste{"S1: 1 2\nS2: 1 2\nS3 (leader, term 3): 1"})
	r.tick(1)
	expect.Contains(t, "the status", r.node("editor/status").Label, "Impossible.")
}

// openQuestion describes the premises, and the answer or the refusal that is on screen.
func (r *rig) openQuestion() string {
	r.settle()
	p := r.player.Base.Premises()
	state := fmt.Sprint(p.Table(r.player.Base.Config.Given, len(r.view.Servers)), len(p.Unread), " unread, playing ", r.player.Playing)
	if r.showsExamAnswer() {
		state += fmt.Sprint("\n", r.examAnswer.Answer.Question, r.examAnswer.Answer.Verdict())
	}
	return state
}

// waysToReopen returns the ways in which a user gets a run back, by name.
func waysToReopen(t *testing.T) map[string]func(r *rig) *rig {
	return map[string]func(r *rig) *rig{
		"a reload": (*rig).afterReload,
		"Share": func(r *rig) *rig {
			r.Apply((*model).copyLink)
			_, fragment, _ := strings.Cut(r.host.copied, "#")
			other := open(t, laptop)
			other.OpenAddress(fragment, true)
			return other
		},
		"pasting the link": func(r *rig) *rig {
			r.Apply((*model).copyLink)
			other := open(t, laptop)
			other.Apply(Paste{r.host.copied})
			return other
		},
		"Save and a launch": func(r *rig) *rig {
			r.shortcut("S")
			return launchWithText(t, r.host.saved, Options{})
		},
		"Save": func(r *rig) *rig {
			r.shortcut("S")
			return dropFile(t, r.host.saved)
		},
	}
}

// The rule: Save, Share and a reload keep the whole question.
func TestAQuestionSurvivesSaveShareAndReload(t *testing.T) {
	asks := []exam.Ask{
		{About: script.Fact{Kind: script.FactElectable, Server: 3}},
		{About: script.Fact{Kind: script.FactSafe, N: 1, Term: raft.Term(1)}},
		{About: script.Fact{Kind: script.FactSafe, N: 2, Term: raft.Term(1)}, Commit: true},
	}
	for i, table := range []string{
		crashedTable,
		"S1 (leader, term 2): 1 1 2\nS2: 1 1\nS3: 1\n",
		"Leader: 1 1 2\nFollower A (crashed): 1 1\nFollower B: -\ncommitted 1\n",
		"S1: 1 1\nS2: 1 1\nS3: 1 1\npartition S1 S2 | S3\n",
		crashedTable + "faults last\n",
		"servers 3\nS1 (crashed): 1 1\nS2 (old leader, term 1): 1 1\nlog s3 1\n",
	} {
		pasted := open(t, laptop)
		pasted.paste(table)
		for start, r := range map[string]*rig{"pasted": pasted, "dropped": open(t, laptop)} {
			if start == "dropped" {
				r.openUserFile(File{Name: "a.txt", Text: table})
			}
			r.Apply(asks[i%len(asks)])
			want := r.openQuestion()
			expect.Equal(t, fmt.Sprintf("%q, %s: an answer is open", table, start), r.showsExamAnswer(), true)
			for way, reopen := range waysToReopen(t) {
				expect.Equal(t, fmt.Sprintf("%q, %s, after %s", table, start, way), reopen(r).openQuestion(), want)
			}
		}
	}
}

func TestAnEntrysCardSurvivesSaveShareAndReload(t *testing.T) {
	for way, reopen := range waysToReopen(t) {
		r := open(t, laptop)
		r.Apply(Open{"a.txt", "S1 (crashed): 1 2\nS2 (leader, term 2): 1 2\nS3: 1 2\n"}) // the label causes a warning
		r.tick(1)
		r.click("cell/3/2")
		want := r.node("card/text").Label

		reopened := reopen(r)
		reopened.settle()
		expect.Equal(t, "the card after "+way, reopened.node("card/text").Label, want)
	}
}

func TestAnAnswerHasNoRemarksAboutTheRun(t *testing.T) {
	r := open(t, laptop)
	r.openUserFile(File{Name: "a.txt", Text: "Ann (crashed): 1 1\nBob: 1\nCy: 1\n"})
	r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 3}})
	expect.DeepEqual(t, "the remarks", r.examAnswer.Remarks, []string{"Ann is S1, Bob is S2, Cy is S3."})
}

func TestAPremiseInTheEditorChangesNoSetting(t *testing.T) {
	for _, table := range []string{"S1: 1 1\nS2: 1\nS3: 1", "S1: 1 2"} {
		plain, marked := open(t, editorWindow), open(t, editorWindow)
		for _, r := range []*rig{plain, marked} {
			r.Apply(Paste{table})
			r.tick(1)
		}
		marked.click("editor/state/1")
		plain.click("dialog/ok")
		marked.click("dialog/ok")
		expect.Equal(t, "the settings of "+table+" with S1 crashed", fmt.Sprint(marked.player.Base.Config), fmt.Sprint(plain.player.Base.Config))
	}
}

func TestALeadersLabelSurvivesAnAction(t *testing.T) {
	r := open(t, laptop)
	r.openUserFile(File{Name: "a.txt", Text: "S1 (leader, term 2): 1 1 2\nS2: 1 1\nS3: 1\n"})
	r.mustDo("crash s3")
	expect.DeepEqual(t, "the leaders after a reload", r.afterReload().afterReload().player.World.Premises.Leaders, []raft.ID{1})
}

func TestAReloadDoesNotTurnARefusalIntoAnAnswer(t *testing.T) {
	r := open(t, laptop)
	r.openUserFile(File{Name: "a.txt", Text: crashedTable + "Jetzt fällt S2 aus."})
	r = r.afterReload()
	r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 3}})
	expect.Contains(t, "the message", r.message.Text, "Jetzt fällt S2 aus.")
	expect.Equal(t, "the message has backticks", strings.Contains(r.message.Text, "`"), false)
}

func TestLastingFaultsSurviveADemonstrationAndAReload(t *testing.T) {
	r := open(t, laptop).paste("S1 (crashed): 1 1\nS2: 1 1\nS3: 1\nfaults last")
	r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 2}})
	end := endDemo{r.examAnswer.askedAt}
	r.pressNodes("outlook/show")
	r.toLastStop()
	r.Apply(end)

	for range 2 {
		r = r.afterReload()
		r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 1}})
		expect.Contains(t, "the premises", strings.Join(r.examAnswer.Answer.Premises, " "), "never restarts")
		expect.Equal(t, "whether the crashed S1 can win", r.examAnswer.Answer.Decision, cluster.No)
	}
}
