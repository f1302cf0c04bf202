package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/dialog/logeditor"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/ui"
)

// typeRows types text as it stands, with Enter for each line break.
func (r *rig) typeRows(text string) {
	for i, line := range strings.Split(text, "\n") {
		if i > 0 {
			r.key("Enter")
		}
		r.typeText(line)
	}
	r.tick(1)
}

// randomQuestion returns the logs of two to seven servers, in one of the notations of the manual.
func randomQuestion(random *rand.Rand) string {
	labels := []func(i int) string{
		func(int) string { return "" },
		func(int) string { return "" },
		func(i int) string { return fmt.Sprintf("S%d: ", i+1) },
		func(i int) string { return fmt.Sprintf("%d: ", i+1) },
		func(i int) string { return fmt.Sprintf("S%d (term 14): ", i+1) },
		func(i int) string { return fmt.Sprintf("(%c) ", 'a'+i) },
		func(i int) string { return fmt.Sprintf("%c: ", 'A'+i) },
		func(i int) string { return []string{"Cy", "Alice", "Bob", "Dan", "Eve", "Flo", "Gus"}[i] + ": " },
	}
	label := labels[random.IntN(len(labels))]
	separator := []string{"", " ", ",", ", "}[random.IntN(4)]
	firstTerm := 1
	if separator != "" && random.IntN(3) == 0 {
		firstTerm = 9
	}

	rows := make([]string, 2+random.IntN(6))
	longRow := random.IntN(len(rows))
	for i := range rows {
		length := random.IntN(4)
		if i == longRow {
			length = 4
		}
		var terms []string
		for term := firstTerm; len(terms) < length; term += random.IntN(2) {
			terms = append(terms, fmt.Sprint(term))
		}
		if length == 0 {
			terms = []string{"-"}
		}
		rows[i] = label(i) + strings.Join(terms, separator)
	}
	return strings.Join(rows, "\n")
}

// playedRun returns a paused run whose logs have several entries.
func playedRun(t *testing.T) *rig {
	t.Helper()
	r := open(t, laptop).lead()
	r.mustDo("fire 5")
	r.must(r.Pass(time.Second))
	return r
}

func TestTypingAQuestionGivesTheSameLogsAsPastingIt(t *testing.T) {
	starts := map[string]func(*testing.T) *rig{
		"a new run":    func(t *testing.T) *rig { return open(t, laptop) },
		"a played run": playedRun,
		"another question": func(t *testing.T) *rig {
			r := open(t, laptop)
			r.Apply(Open{"a.txt", "servers 3\nlog s1 1 1 1 1 1\nlog s2 1 1 1 1 1\nterm s1 20\ncommitted 4\n"})
			return r
		},
	}
	count := 12
	if slow.On() {
		count = 30
	}
	for name, start := range starts {
		random := rand.New(rand.NewPCG(1, uint64(len(name))))
		questions := []string{"11\n11\n1\n-\n-", "-\n-\n1", "S2: 1\nS1: 1 2", "S1: 1 1 2", "Question 3:\n1 1\n1", "[[1,1,2],[1]]", "committed 1\nS1: 1\nS2: 1"}
		questions = append(questions, "index: 1 2 3\nS1: 1 1\nS2: 1", "S3: 1\nS1: 1 2\nS2: 1")
		for range count {
			questions = append(questions, randomQuestion(random))
		}
		for _, question := range questions {
			typed, pasted := start(t), start(t)
			pasted.key("@")
			pasted.Apply(Paste{question})
			pasted.tick(1)
			typed.key("@")
			typed.typeRows(question)

			when := fmt.Sprintf("%q typed over %s, compared with pasting it", question, name)
			if logs, err := script.ReadLogs(question); err != nil || logs.Premises.Unread != nil { // the first row may look like a heading
				status := typed.node("editor/status").Label
				isRefused := strings.HasPrefix(status, "Not a set") || strings.HasPrefix(status, "Some text wasn't read")
				expect.Equal(t, when+": refused like the paste, unless it has no labels", isRefused, strings.ContainsAny(question, ":("))
				continue
			}
			expect.Equal(t, when+": the draft", typed.editor.String(), pasted.editor.String())
			expect.Equal(t, when+": the status", typed.node("editor/status").Label, pasted.node("editor/status").Label)
		}
	}
}

func TestTypedRowsOfPlainTermsAreAlwaysLogs(t *testing.T) {
	for rows, want := range map[string]string{
		"1 2 3\n1 2\n1":        "[[1 2 3] [1 2] [1]]",
		"1,2\n-\n1,2\n1\n-":    "[[1 2] [] [1 2] [1] []]",
		"2 3\n2\n2":            "[[2 3] [2] [2]]",
		"1 1\n2 2\n3\n-\n-":    "[[1 1] [2 2] [3] [] []]",
		"910\n9\n9":            "[[9 10] [9] [9]]",
		"1 2 3\n1 2\n12\n1\n1": "[[1 2 3] [1 2] [12] [1] [1]]",
	} {
		r := open(t, laptop)
		r.key("@")
		r.typeRows(rows + "\n\n")
		expect.Equal(t, fmt.Sprintf("the run's logs after typing %q", rows), fmt.Sprint(r.player.Base.Config.Given.Logs), want)
	}
}

func TestTheNewRowsHintPromisesOnlyWhatWorks(t *testing.T) {
	for rows, want := range map[string]string{
		"1\n1\n":  "Type a term to add S3, or Enter to start.",
		"21\n1\n": "Enter a term to add S3.",
		"1\n1\n0": "",
	} {
		r := open(t, laptop)
		r.key("@")
		r.typeRows(rows)
		row := r.node(logeditor.CursorID).Rect
		row.W = r.node("editor/help").Rect.W
		hint := strings.Join(r.textsIn(row), " ")
		expect.Equal(t, fmt.Sprintf("after typing %q, the row %q offers to add a server", rows, hint), strings.Contains(hint, "to add"), want != "")
		expect.Equal(t, fmt.Sprintf("after typing %q, the row %q offers to start", rows, hint), strings.Contains(hint, "to start"), strings.Contains(want, "to start"))
	}
}

func TestADashIsAnEmptyLog(t *testing.T) {
	r := playedRun(t)
	r.enterKeys("@11/11/1/-/-//")
	expect.Equal(t, "the run's logs", r.player.Base.Config.Given.String(), "log s1 1 1\nlog s2 1 1\nlog s3 1\nlog s4\nlog s5\n")
}

func TestATypedRowReplacesItsLogButALaterCellOnlyItself(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Paste{"1 1 1\n1 1 1\n1 1 1"})
	r.tick(1)
	r.click("editor/2/1")
	r.enterKeys("1")
	r.click("editor/3/2")
	r.enterKeys("2")
	expect.Equal(t, "the draft", r.editor.String(), "log s1 1 1 1\nlog s2 1\nlog s3 1 2 1\n")
}

func TestRowsThatCannotBeReadDoNotStart(t *testing.T) {
	r := open(t, handset)
	r.key("@")
	r.typeRows("S1: 1\nS3: 1")
	expect.Contains(t, "the status", r.node("editor/status").Label, "server 2 has no row")
	expect.Contains(t, "the text below the logs", r.node("editor/help").Label, "S3: 1", "server 2 has no row")
	expect.Equal(t, "Start is disabled", r.node("dialog/ok").Disabled, true)
	r.enterKeys("<<<<2: 1")
	expect.Equal(t, "the corrected draft", r.editor.String(), "log s1 1\nlog s2 1\n")
}

func TestEnterStaysInARowWithAMistake(t *testing.T) {
	for _, rows := range []string{"S1: 1 1 2\nS2: 1 q 2", "1 1 2\n1 q 2"} {
		r := open(t, laptop)
		r.key("@")
		r.typeRows(rows + "\n")
		expect.Contains(t, "the status", r.node("editor/status").Label, `found "q", but expected a term`)
		r.enterKeys("<<<1")
		expect.Equal(t, fmt.Sprintf("the draft after correcting %q", rows), r.editor.String(), "log s1 1 1 2\nlog s2 1 1\n")
	}
}

func TestTextThatCannotBeReadStaysOnScreen(t *testing.T) {
	for _, size := range laptopAndPhone {
		for _, second := range []string{"S2: 1 q 2", "S2 1 q 2", "S7: 1"} {
			rows := []string{"S1: 1 1 2", second, "S3: 1 1", "S4: 1", "S5: 1"}
			r := open(t, size)
			r.key("@")
			r.typeRows(strings.Join(rows, "\n"))
			for _, id := range []string{"editor/1/1", "editor/more", "editor/fewer"} {
				r.click(id)
			}
			for _, key := range []string{"ArrowUp", "Home", "Delete", "Enter", "Enter", "+", "Escape", "@"} {
				r.key(key)
			}
			expect.Contains(t, "the text below the logs", r.node("editor/help").Label, rows...)
			expect.Contains(t, "the status", r.node("editor/status").Label, "Not a set of logs yet.")
			checkLayout(t, r)
		}
	}
}

func TestAShortcutsLetterIsNotTyped(t *testing.T) {
	r := open(t, laptop)
	r.enterKeys("@12")
	r.do(Tick{Devices: ui.Devices{Runes: []rune{'a'}, Keys: []ui.Key{{Name: "A", Ctrl: true}}}})
	expect.Equal(t, "the draft is valid after Ctrl+A", r.editor.Valid(), true)
}

func TestTheEditorKeepsWhatWasTyped(t *testing.T) {
	const want = "log s1 1 1 2\nlog s2 1 1\nlog s3 1\n"
	showOrigin := func(r *rig) {
		r.click("editor/show")
		r.settle()
	}
	for name, leave := range map[string]func(*rig){
		"Escape":           func(r *rig) { r.key("Escape") },
		"the close button": func(r *rig) { r.click("dialog/close") },
		"Show me":          showOrigin,
		"Start, and Show me in the editor": func(r *rig) {
			r.click("dialog/ok")
			r.key("@")
			showOrigin(r)
		},
		"Start, and an answer's demonstration": func(r *rig) {
			r.click("dialog/ok")
			r.pressNodes("cell/1/3", "card/explanation", "steps/outlook", "outlook/show")
			r.toLastStop()
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := playedRun(t)
			r.enterKeys("@112/11/1")
			leave(r)
			r.key("@")
			expect.Equal(t, "the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.DialogLogs))
			expect.Equal(t, "the draft", r.editor.String(), want)
		})
	}
}

func TestAnotherQuestionReplacesTheDraftUntilCtrlZ(t *testing.T) {
	r := open(t, laptop)
	r.enterKeys("@12/1")
	r.key("Escape")
	r.do(Tick{Files: []File{{Name: "a.txt", Text: "servers 2\nlog s1 3\nlog s2 3\n"}}})
	r.key("@")
	expect.Equal(t, "the draft in another question", r.editor.String(), "log s1 3\nlog s2 3\n")
	r.shortcut("Z")
	expect.Equal(t, "the draft after Ctrl+Z", r.editor.String(), "log s1 1 2\nlog s2 1\n")
}

func TestAnEditorWithoutWorkFollowsTheRun(t *testing.T) {
	r := playedRun(t)
	r.enterKeys("@12")
	r.click("editor/clear")
	r.key("Escape")
	r.key("@")
	expect.Equal(t, "the length of S1's log", len(r.editor.Logs[0]), int(r.server(1).Raft.Last()))
}

// playAtRandom presses keys that act, play, go back and change the view, and ends with nothing open.
func (r *rig) playAtRandom(random *rand.Rand, presses int) {
	keys := strings.Fields("A A G F T R H | V V Escape Backspace Home ArrowLeft ArrowRight Shift+ArrowRight Space")
	for range presses {
		r.key(keys[random.IntN(len(keys))])
		r.tick(random.IntN(20))
	}
	r.player.Halt()
	for r.screen.Modal() || r.card != nil {
		r.key("Escape")
	}
	r.settle()
}

func TestTypingContinuesAfterRandomPlay(t *testing.T) {
	for _, seed := range slow.OneIn(10, seedsUpTo(60)) {
		random := rand.New(rand.NewPCG(seed, 2))
		question := randomQuestion(random)
		uninterrupted, r := open(t, laptop), open(t, laptop)
		uninterrupted.key("@")
		uninterrupted.typeRows(question)

		cut := 1 + random.IntN(len(question)-1)
		r.key("@")
		r.typeRows(question[:cut])
		r.key("Escape")
		r.playAtRandom(random, 16)
		r.key("@")
		r.typeRows(question[cut:])
		when := fmt.Sprintf("seed %d: the draft after typing %q, playing, and typing %q", seed, question[:cut], question[cut:])
		expect.Equal(t, when, r.editor.String(), uninterrupted.editor.String())
	}
}

func seedsUpTo(n uint64) (seeds []uint64) {
	for seed := range n {
		seeds = append(seeds, seed)
	}
	return seeds
}

func TestShowMeDoesNotCountVotesInFlight(t *testing.T) {
	r := open(t, laptop)
	r.key("@")
	r.typeRows("1 2 4\n1 2\n1 2\n1\n1 3")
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
}
