package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/dialog/questioneditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/exam"
	"raftarium/viz/ui"
)

// typeLines types text, with Enter for each line break.
func (r *rig) typeLines(text string) {
	for i, line := range strings.Split(text, "\n") {
		if i > 0 {
			r.key("Enter")
		}
		r.typeText(line)
	}
	r.tick(1)
}

func (r *rig) editorStatus() string { return r.node(questioneditor.StatusID).Label }

func (r *rig) wantEditor(when, text string) {
	r.t.Helper()
	r.tick(1)
	expect.Equal(r.t, when+": the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogLogs))
	expect.Equal(r.t, when+": the editor's text", r.editor.Field.Text, text)
}

func TestTypedLogsStartAPausedRunWithoutRemarks(t *testing.T) {
	for _, size := range laptopAndPhone {
		r := open(t, size)
		r.key("@")
		r.typeLines("S1 (crashed): 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5 (leader, term 5): 1 3")
		expect.Equal(t, "the verdict", r.editorStatus(), "Raft can produce these logs.")
		expect.Equal(t, "what a screen reader hears", r.status(), r.editorStatus())
		expect.Contains(t, "the premises", r.node("editor/line/2").Label, "S1 is down.", "S5 acts as the leader of term 5.")
		checkLayout(t, r)

		r.shortcut("Enter")
		expect.Equal(t, "the logs", fmt.Sprint(r.player.Base.Config.Given.Logs), "[[1 2 4] [1 2] [1 2] [1] [1 3]]")
		expect.Equal(t, "playing", r.player.Playing, false)
		expect.Equal(t, "S1 is up", r.server(1).Up, false)
		expect.Equal(t, "the caption", r.node("sentence/text").Label, exam.Invitation)
		r.Apply(exam.Ask{About: script.Fact{Kind: script.FactElectable, Server: 2}})
		expect.Len(t, "the remarks below an answer", r.examAnswer.Remarks, 0)
	}
}

func TestATypedHistoryIsAnsweredAndOpens(t *testing.T) {
	const text = "c1 0 1 put x 1\nc1 2 3 put x 2\nc2 4 5 get x -> 1"
	for _, size := range laptopAndPhone {
		r := open(t, size)
		r.key("@")
		r.typeLines(text)
		expect.Contains(t, "the verdict", r.editorStatus(), "not linearizable")
		expect.Contains(t, "the Get", r.node("editor/written/operation/3").Value, "part of the contradiction")
		checkLayout(t, r)
		r.key("Backspace")
		r.typeLines("2")
		expect.Contains(t, "the verdict after a correction", r.editorStatus(), "is linearizable")

		r.click("dialog/ok")
		expect.Equal(t, "the history is shown", r.showsWrittenHistory(), true)
		r.click("written/edit")
		r.wantEditor("after Edit", strings.TrimSuffix(text, "1")+"2")
	}
}

func TestAnEmptyEditorOffersExamplesAndTheRunsLogs(t *testing.T) {
	r := open(t, handset).lead()
	r.key("@")
	for id, want := range map[string]string{"editor/example/logs": "Raft can produce", "editor/example/history": "is linearizable", "editor/run": "Raft can produce"} {
		r.click(id)
		expect.Contains(t, "the verdict after "+id, r.editorStatus(), want)
		r.click("editor/clear")
		checkLayout(t, r)
	}
}

func TestAnUnreadLineIsMendedInPlace(t *testing.T) {
	for _, size := range laptopAndPhone {
		r := open(t, size)
		r.Apply(Paste{"S1: 1 1\nx S2: 1 q\nS3: 1\nWer gewinnt?"})
		r.tick(1)
		expect.Equal(t, "the status", r.editorStatus(), "2 lines aren't read.")
		expect.Equal(t, "the unread line", r.node("editor/unread/2").Value, "x S2: 1 q")
		expect.Equal(t, "Start is disabled", r.node("dialog/ok").Disabled, true)
		checkLayout(t, r)

		r.click("editor/unread/2")
		for _, key := range []string{"Delete", "Delete", "End", "Backspace", "1"} {
			r.key(key)
		}
		r.click("editor/comment")
		r.wantEditor("after both corrections", "S1: 1 1\nS2: 1 1\nS3: 1\n# Wer gewinnt?")
		expect.Equal(t, "the verdict", r.editorStatus(), "Raft can produce these logs.")
	}
}

func TestTheEditorMarksAContradiction(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"S1 (term 2): 1 1\nS2 (term 2): 1 1\nS3: 1 2"})
	r.shortcut("Enter")
	expect.Equal(t, "Start is disabled", r.node("dialog/ok").Disabled, true)
	expect.Contains(t, "the reason", r.node("editor/line/1").Label, "Election restriction")
	expect.Equal(t, "S3's entry 2", r.node("editor/3/2").Value, "term 2, part of the contradiction")
	expect.Equal(t, "S3's entry 1", r.node("editor/3/1").Value, "term 1")
}

func TestInferredTermsFollowALaterEdit(t *testing.T) {
	r := open(t, laptop).paste("1 1 2\n1 1\n1 3 3")
	expect.Equal(t, "S2's inferred term", r.server(2).Raft.Term, 4)
	r.key("@")
	r.typeLines(" 7")
	r.shortcut("Enter")
	expect.Equal(t, "S2's term once S3's log is 1 3 3 7", r.server(2).Raft.Term, 7)
}

// The rule: a question with a mistake opens in the editor, however it arrives.
func TestAQuestionWithAMistakeLandsInTheEditor(t *testing.T) {
	for _, l := range []link.Start{
		{Scenario: "S1: 1 1\nS2: 1 x\nS3: 1\n"},
		{Scenario: "S1: 1 1\nS2: 1\nS3: 1\nWho wins?\n"},
		{Scenario: "servers 3\nS1: 1 1\nS2: 1 x\nS3: 1\n"},
		{Scenario: "Alice: (1, a)\nBob: (1, a)\n"},
		{History: "# Quiz\nc2 6 5 get x -> 1\n"},
		{History: "Anfangs ist x 1.\nC1: |-Rx1-|\n"},
		{History: "C1: |-Wx1-|\nC2:  |-Rx0-|\n"},
	} {
		text := l.Scenario + l.History
		for way, arrive := range map[string]func(r *rig){
			"pasted":                  func(r *rig) { r.Apply(Paste{strings.ReplaceAll(text, "\n", "\r\n")}) },
			"pasted over the library": func(r *rig) { r.key(">"); r.Apply(Paste{text}) },
			"pasted in a lecture":     func(r *rig) { r.Apply(setPresenting{true}); r.Apply(Paste{text}) },
			"dropped":                 func(r *rig) { r.do(Tick{Files: []File{{Name: "a.txt", Text: "\ufeff" + text}}}) },
			"linked":                  func(r *rig) { r.OpenAddress(l.Encode(), true) },
			"in a pasted link":        func(r *rig) { r.Apply(Paste{link.DefaultPage + "#" + l.Encode()}) },
		} {
			r := open(t, laptop)
			arrive(r)
			r.wantEditor(way, text)
			expect.Equal(t, fmt.Sprintf("%q, %s: Start is disabled", text, way), r.node("dialog/ok").Disabled, true)
		}
	}
}

func TestAPasteInsertsIntoTheFieldButOtherwiseReplaces(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"S1: 1 1\n"})
	r.Apply(Paste{"S2: 1\n"})
	r.wantEditor("after a paste into the field", "S1: 1 1\nS2: 1\n")
	r.key("Tab")
	r.Apply(Paste{staleRead})
	r.wantEditor("after a paste on a button", staleRead)
	r.key("Escape")
	r.Apply(Paste{"1\n1\n"})
	r.wantEditor("after a paste on the run", "1\n1\n")

	r.shortcut("Z")
	r.click("editor/undo")
	r.wantEditor("after undoing both", "S1: 1 1\nS2: 1\n")
}

func TestTheEditorKeepsItsText(t *testing.T) {
	const text = "# the answer is no\nAnn (crashed): 1 1 2\nBob: 1 1\nCy: 1\nfaults last"
	for name, leave := range map[string]func(*rig){
		"Escape":           func(r *rig) { r.key("Escape") },
		"the close button": func(r *rig) { r.click("dialog/close") },
		"Show me":          func(r *rig) { r.click("editor/show") },
		"Start":            func(r *rig) { r.click("dialog/ok") },
		"Start, and random play": func(r *rig) {
			r.click("dialog/ok")
			r.playAtRandom(rand.New(rand.NewPCG(1, 2)), 16)
		},
	} {
		r := open(t, laptop)
		r.Apply(Paste{text})
		r.tick(1)
		leave(r)
		r.settle()

		reloaded := r.afterReload()
		reloaded.RestoreEditor(r.TextArea().Text, r.TextArea().Open)
		for when, r := range map[string]*rig{"after " + name: r, "after " + name + " and a reload": reloaded} {
			r.Apply((*model).editQuestion)
			r.wantEditor(when, text)
		}
	}
}

func TestAnotherQuestionReplacesTheTextUntilCtrlZ(t *testing.T) {
	r := open(t, laptop)
	r.key("@")
	r.typeLines("1 2\n1")
	r.key("Escape")
	r.do(Tick{Files: []File{{Name: "a.txt", Text: "Ann: 3 # first\nBob: 3\n"}}})
	r.key("@")
	r.wantEditor("in another question", "Ann: 3 # first\nBob: 3\n")
	r.shortcut("Z")
	r.wantEditor("after Ctrl+Z", "1 2\n1")
}

// The rule: no link has a question's comments, apart from its directives.
func TestALinkLeavesOutAQuestionsComments(t *testing.T) {
	const comments = "# secret title\n# part: Why?\n"
	const table = "S1 (crashed): 1 1 # secret\nS2: 1\n# Solution: secret\nS3: 1\n"
	for _, text := range []string{
		comments + table,
		comments + table + "faults last\n",
		comments + table + "Who wins?\n",
		comments + "# 1 2 3\n1 2 3\n1 2 # secret\n1\nfaults last\n",
		comments + "servers 3\nlog s1 1 1 # secret\nlog s2 1\n",
		comments + "c1 0 4 put x 1 # secret\nc2 5 6 get x -> ?\n",
	} {
		for way, arrive := range map[string]func(r *rig){
			"pasted":  func(r *rig) { r.paste(text) },
			"dropped": func(r *rig) { r.openUserFile(File{Name: "a.txt", Text: text}) },
		} {
			r := open(t, laptop)
			arrive(r)
			if r.isEditing() && way == "pasted" { // the unread line keeps it from starting
				continue
			}
			r.Apply((*model).copyLink)
			_, shared, _ := strings.Cut(r.host.copied, "#")
			for _, fragment := range []string{shared, r.addressBar().Encode()} {
				l, err := link.Parse(fragment)
				r.must(err)
				contents := fmt.Sprint(l.Name, l.Scenario, l.History, l.Reload.Base)
				if strings.Contains(contents, "secret") || !strings.Contains(contents, "# part: Why?") {
					t.Errorf("%q, %s: the link has %q, want only the directive's comment", text, way, contents)
				}
				expect.Equal(t, fmt.Sprintf("%q, %s: the linked question", text, way), r.inNewTab(l).openQuestion(), r.openQuestion())
			}
		}
	}
}

func TestSaveKeepsAQuestionsLabelsCommandsAndComments(t *testing.T) {
	r := open(t, laptop).paste("Ann: 1(add) 2(mov) # newest\nBob: 1(add)\nCy: 1(add)\n# Solution: Ann")
	r.shortcut("S")
	expect.Contains(t, "the saved file", r.host.saved, "Ann:   1(add) 2(mov) # newest\n", "# Solution: Ann\n")
}

func TestAPageStaysAwakeForTheVerdictOnALargeQuestion(t *testing.T) {
	text := strings.Repeat(strings.Repeat("1 ", 20)+"\n", 25) + "# "
	s, err := New(Options{Code: code, Host: &hostWithTextArea{}})
	if err != nil {
		t.Fatal(err)
	}
	r := &rig{Shell: s, model: &s.model, t: t, size: laptop}
	r.Apply(Paste{text})
	r.tick(2 * TicksPerSecond)
	for range 2 * TicksPerSecond {
		text += "x"
		r.EditText(text)
		r.do(Tick{})
	}
	expect.Equal(t, "the status while typing", r.editorStatus(), "Checking…")

	for i := 0; i < TicksPerSecond && !r.Idle(); i++ {
		r.do(Tick{})
	}
	expect.Equal(t, "the status once the page may sleep", r.editorStatus(), "Raft can produce these logs.")
}

type hostWithTextArea struct{ memory }

func (*hostWithTextArea) UndoText() {}

func TestTheMouseAndTheWheelReachEveryLine(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{strings.Repeat("# a comment\n", 60) + "S1:\t1\nS2: 1"})
	r.tick(1)
	field := r.node(questioneditor.TextID).Rect
	expect.Contains(t, "the lines at the caret", strings.Join(r.textsIn(field), "/"), "S1:     1/S2: 1")

	top := draw.Point{X: field.X + field.W - 20, Y: field.Y + 15}
	r.do(Tick{Devices: ui.Devices{Mouse: top, MouseOver: true, Wheel: draw.Point{Y: -5000}}})
	r.key("Tab")
	r.clickAt(top)
	r.typeLines("!")
	expect.Equal(t, "the first line", strings.Split(r.editor.Field.Text, "\n")[0], "# a comment!")
}

func TestAShortcutsLetterIsNotTyped(t *testing.T) {
	r := open(t, laptop)
	r.enterKeys("@12")
	r.do(Tick{Devices: ui.Devices{Runes: []rune{'b'}, Keys: []ui.Key{{Name: "B", Ctrl: true}}}})
	r.do(Tick{Devices: ui.Devices{Runes: []rune{'@'}, Keys: []ui.Key{{Name: "2", Repeat: true}}}})
	r.wantEditor("after Ctrl+B and a held @", "12")
}

func TestTheEditorAndTheRulesGrowInAPresentation(t *testing.T) {
	for _, size := range []draw.Point{{X: 1024, Y: 768}, {X: 1280, Y: 720}, laptop, {X: 1920, Y: 1080}} {
		r := open(t, size).paste(figure7Logs)
		r.Apply(setPresenting{true})
		for _, show := range []intent{showDialog{onscreen.DialogRules}, (*model).editQuestion} {
			r.Apply(show)
			r.tick(1)
			title := slices.IndexFunc(r.list.Cmds, func(c draw.Cmd) bool { return c.Text == r.node("dialog").Label })
			if title < 0 {
				t.Fatalf("size %v: want the dialog's title %q drawn, but it is missing", size, r.node("dialog").Label)
			}
			for _, c := range r.list.Cmds[title:] {
				if c.Op == draw.OpText && c.Size < 15 {
					t.Fatalf("size %v, %s: %q has the font size %v, want at least 15", size, nameOf(r.screen.Dialog()), c.Text, c.Size)
				}
				if c.Op == draw.OpText && strings.HasSuffix(c.Text, "…") {
					t.Fatalf("size %v, %s: %q is truncated, want it whole", size, nameOf(r.screen.Dialog()), c.Text)
				}
			}
		}
		r.node("editor/7/11")
		expect.Equal(t, "the verdict", r.editorStatus(), "Raft can produce these logs.")
	}
}

func TestShowMeDoesNotCountVotesInFlight(t *testing.T) {
	r := open(t, laptop)
	r.key("@")
	r.typeLines("1 2 4\n1 2\n1 2\n1\n1 3")
	r.click("editor/show")
	r.settle()
	r.key("PageDown")
	for i := 0; i < 30*TicksPerSecond && !r.guide.At(1); i++ {
		r.tick(1)
	}
	r.find("", "S1 wins term 1 as soon as it has a majority. S1, S2, S3, S4 and S5 voted for it.")
	for _, s := range r.view.Servers {
		expect.Equal(t, fmt.Sprint("the vote of ", s.ID), s.Raft.Vote, 1)
	}
	expect.Contains(t, "the demonstration's last caption", r.toLastStop(), "These are the logs")
}
