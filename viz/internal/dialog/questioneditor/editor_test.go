package questioneditor

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func editorWith(text string) *Editor {
	e := New()
	e.Replace(text)
	return &e
}

// summary returns what the dialog says about the text.
func (e *Editor) summary() string {
	e.settle()
	if e.reading.unread != nil {
		return fmt.Sprint("unread: ", e.reading.unread)
	}
	return strings.Join(append([]string{e.verdict.heading}, e.verdict.paragraphs...), " ")
}

func TestEachTextGetsAnAnswerOrSaysWhatItLacks(t *testing.T) {
	for _, c := range []struct {
		text, want string
		starts     bool
	}{
		{"", "", false},
		{"# a comment\n", "", false},
		{notation.LogsExample.Text, "S2 is down and never restarts", true},
		{notation.HistoryExample.Text, "this history is linearizable", true},
		{"1 1\n1 1\n1 2", "Raft can produce these logs. The logs are possible if all current terms are 3", true},
		{"1 2\n1 4\n1 3 5", "Impossible. The leader of term 4", true},
		{"S1 (term 2): 1 1\nS2 (term 2): 1 1\nS3 (term 2): 1 2", "Impossible. ", false},
		{"S1: 1 2\nS2: 1 2\nS3 (leader, term 3): 1", "Impossible. ", true},
		{"S1: 1(x=2)\nS2: 1(x=3)\nS3: -", "Log Matching", false},
		{"Question 3:\nS2: 1\nS1: 1 2", `Ignored: "Question 3:"`, true},
		{"Leader: 1 1\nFollower: 1", "Leader is S1, Follower is S2.", true},
		{"１、１、２\n１", "Raft can produce these logs.", true},
		{"S1 (crashed): 1 2", "The cluster has 1 server.", true},
		{"log s1 1 2", "add the line `servers 1`", false},
		{"S1: 1\nS2: 1\nservers 1", "unread: [line", false},
		{"servers 3", "Add a row for each server", false},
		{"S1: 1\nS2: 1\ncommitted x", `unread: [line 3, "committed x"`, false},
		{"Slot: 1 2\nAnn: 1 2\nBob: 1\nCy: 1", "could be a heading or a server's log", false},
		{"S1: 1\nS2: 1\nat 5ms crash s1", "To open a scenario", false},
		{"C1: |-Wx1-| |-Wx2-|\nC2:                 |-Rx1-|", "not linearizable", true},
		{"C1: |-Wx1-|\nC2:  |-Rx0-|", "initial x 0", false},
		{"c1 0 4 put x 1\nc2 6 5 get x -> 1", "unread: [line 2", false},
		{strings.Repeat("1 1\n", 40_000), "at most 128 kB", false},
	} {
		e := editorWith(c.text)
		expect.Contains(t, fmt.Sprintf("the answer to %.60q", c.text), e.summary(), c.want)
		expect.Equal(t, fmt.Sprintf("%.60q starts", c.text), e.Start() != nil, c.starts)
	}
}

func TestAFileWithUnreadLinesMayHaveAnyLineEndings(t *testing.T) {
	for _, end := range []string{"\n", "\r\n", "\r"} {
		text := strings.Join([]string{"S1: 1 1", "S2: 1", "S3: 1 x"}, end)
		expect.Equal(t, fmt.Sprintf("IsTableWithUnreadLines(%q)", text), IsTableWithUnreadLines(text), true)
	}
}

func TestThePictureStaysWhileARowIsHalfTyped(t *testing.T) {
	e := editorWith("S1: 1 1\nS2: 1\nS3 (cra")
	expect.Len(t, "the unread lines", e.reading.unread, 1)
	expect.Equal(t, "the logs in the picture", fmt.Sprint(e.reading.logs.Config.Given.Logs), "[[1 1] [1]]")

	e.cycleState(1)
	expect.Equal(t, "the text after a click on a name", e.Field.Text, "S1: 1 1\nS2: 1\nS3 (cra")
}

func TestAClickRewritesTheTableInPlainNotation(t *testing.T) {
	e := editorWith("Question 3\n# solution: yes\nServer,1,2\nAnn,1(x=1),2(y=2) # newest\n# a slow one\nBob,1(x=1),\nCy,,\npartition Ann | Bob Cy # why?\nfaults last\n")
	e.cycleState(2)
	e.toggleCommitted(1)
	const want = `# Question 3
# solution: yes
index:         1      2
Ann:           1(x=1) 2(y=2) # newest
# a slow one
Bob (crashed): 1(x=1)
Cy:            -
committed 1
partition Ann | Bob Cy
faults last
# why?
`
	expect.Equal(t, "the text", e.Field.Text, want)
}

func TestALabelThatAClickContradictsBecomesAComment(t *testing.T) {
	e := editorWith("Leader: 1 1\nFollower A: 1\nFollower B: 1")
	e.cycleState(1)
	expect.Equal(t, "the text", e.Field.Text, "index: 1 2\nS1:    1 1 # Leader\nS2:    1 # Follower A\nS3:    1 # Follower B\n")
}

// randomTable returns three logs in one of the notations of the manual, with a numbered comment on some lines.
func randomTable(random *rand.Rand) string {
	labels := [][]string{
		{"", "", ""}, {"S1: ", "S2: ", "S3: "}, {"S3 (term 9): ", "S1 (candidate): ", "S2 (down): "}, {"(a) ", "(b) ", "(c) "},
		{"Leader: ", "Crashed follower: ", "Follower B: "}, {"Old leader (term 9): ", "S1: ", "S2: "}, {"Ann: ", "Bob: ", "Cy: "},
	}[random.IntN(7)]
	separator := []string{" ", ", "}[random.IntN(2)]
	command := []string{"", "(x=1)", "(put(x,2))"}[random.IntN(3)]

	var b strings.Builder
	for i, log := range randomLogs(random).Logs {
		var cells []string
		for _, term := range log {
			cells = append(cells, fmt.Sprint(term, command))
		}
		b.WriteString(labels[i] + strings.Join(cells, separator))
		b.WriteString([]string{"", fmt.Sprint(" # note ", i), fmt.Sprint("\n# note ", i)}[random.IntN(3)] + "\n")
	}
	return b.String() + []string{"", "committed 1 # note 4\n", "partition s1 | s2 s3\nfaults last\n"}[random.IntN(3)]
}

// The rule: a click changes its mark and nothing else, and Undo takes it back.
func TestAClickKeepsEverythingElse(t *testing.T) {
	random, clicked := rand.New(rand.NewPCG(241, 4)), 0
	for range slow.Count(60, 200) {
		text := randomTable(random)
		e := editorWith(text)
		if !e.reading.isWholeTable() {
			continue
		}
		clicked++
		given, premises := e.reading.logs.Config.Given, e.reading.premises
		for range 4 {
			if id := raft.ID(random.IntN(4)); id == raft.None {
				e.toggleCommitted(2)
				given = withCommitToggled(given, 2)
			} else {
				e.cycleState(id)
				premises = withNextState(premises, id)
			}
		}

		e.follow()
		when := "after clicks on\n" + text + "the text is\n" + e.Field.Text
		if !e.reading.isWholeTable() {
			t.Fatalf("%sand gets %q, want it read", when, e.summary())
		}
		expect.Equal(t, when+"and means", e.reading.premises.Table(e.reading.logs.Config.Given, 3), premises.Table(given, 3))
		for _, kept := range []string{"# note", "(x=1)", "(put(x,2))"} {
			expect.Equal(t, when+"and has as many of "+kept, strings.Count(e.Field.Text, kept), strings.Count(text, kept))
		}
		for _, label := range []string{"Ann", "Follower B", "(b)"} {
			expect.Equal(t, when+"and has the label "+label, strings.Contains(e.Field.Text, label), strings.Contains(text, label))
		}
		for range 4 {
			e.Field.Undo()
		}
		expect.Equal(t, "the text after Undo", e.Field.Text, text)
	}
	if clicked < 40 {
		t.Errorf("only %d random tables were read, want at least 40 to check", clicked)
	}
}

// randomLogs returns the logs of three servers after three leaders, who needn't have been elected by the rules.
func randomLogs(random *rand.Rand) script.Given {
	g := script.Given{Logs: make([][]raft.Term, 3), Terms: map[raft.ID]raft.Term{}}
	for term := raft.Term(1); term <= 3; term++ {
		leader := slices.Clone(g.Logs[random.IntN(3)])
		old := len(leader)
		leader = append(leader, slices.Repeat([]raft.Term{term}, 1+random.IntN(2))...)
		for i := range g.Logs {
			if term == 1 || random.IntN(2) == 0 {
				g.Logs[i] = leader[:old+1+random.IntN(len(leader)-old)]
			}
		}
	}
	return g
}

// isPossible tries all current terms up to 6 for the servers that have none, each on its own.
func isPossible(g script.Given) bool {
	const choices = 6
	for choice := range choices * choices * choices {
		sc := script.Scenario{Config: script.DefaultConfig()}
		sc.Config.Servers = 3
		sc.Config.Given = script.Given{Logs: g.Logs, Terms: map[raft.ID]raft.Term{}}
		for _, id := range script.FirstServers(3) {
			sc.Config.Given.Terms[id] = raft.Term(1 + choice%choices)
			choice /= choices
		}
		maps.Copy(sc.Config.Given.Terms, g.Terms)
		if origin, _ := sc.Origin(); origin.Possible {
			return true
		}
	}
	return false
}

func TestPossibleLogsStartWithTermsThatMakeThemSo(t *testing.T) {
	random, inferred := rand.New(rand.NewPCG(5, 1)), 0
	for range 600 {
		g := randomLogs(random)
		if random.IntN(2) == 0 {
			g.Terms[raft.ID(1+random.IntN(3))] = raft.Term(2 + random.IntN(4))
		}
		e := editorWith(script.Premises{}.Table(g, 3))
		possible := isPossible(g)
		if e.verdict.tone == yes && !possible || e.verdict.tone == no && possible {
			t.Fatalf("%sgets %q, but trying all current terms says possible: %t", e.Field.Text, e.summary(), possible)
		}
		if !possible {
			continue
		}

		start, ok := e.Start().(StartRun)
		if !ok {
			t.Fatalf("%sdoesn't start, although it's possible", e.Field.Text)
		}
		run := start.Table.Config.Given
		expect.Len(t, e.Field.Text+"the run's warnings", start.Table.Warnings(), 0)
		for id, term := range g.Terms {
			expect.Equal(t, e.Field.Text+"the run's stated term", run.Term(id), term)
		}
		if len(run.Terms) > len(g.Terms) {
			inferred++
		}
	}
	if inferred < 5 {
		t.Errorf("only %d random tables needed inferred terms, want at least 5 to check", inferred)
	}
}

// largeTable returns the logs of 25 servers with 20 entries each.
func largeTable() string {
	return script.Premises{}.Table(script.Given{Logs: slices.Repeat([][]raft.Term{{1, 1, 1, 2, 2, 3, 3, 3, 4, 5, 5, 6, 6, 7, 7, 7, 8, 8, 9, 9}}, 25)}, 25)
}

func TestALargeQuestionIsAnsweredInAPause(t *testing.T) {
	e := editorWith(largeTable())
	e.Field.Insert("committed 30")
	for range pauseTicks - 1 {
		e.Tick()
	}
	expect.Equal(t, "there is a verdict before the pause ends", e.verdict != nil, false)
	expect.Equal(t, "the verdict arrives with the next tick", e.Tick(), true)
	expect.Equal(t, "the verdict", e.verdict.heading, "Impossible.")

	e.Field.Undo()
	expect.Equal(t, "Start works without a pause", e.Start() != nil, true)
}

func BenchmarkKeystroke(b *testing.B) {
	for name, text := range map[string]string{
		"5x3":   "1 2 4\n1 2\n1 2\n1\n1 3\n",
		"10x20": strings.Join(strings.SplitAfter(largeTable(), "\n")[:11], ""),
		"25x20": largeTable(),
	} {
		b.Run(name, func(b *testing.B) {
			e := editorWith(text)
			for b.Loop() {
				e.Field.Insert(" ")
				e.follow()
				e.Field.Undo()
				e.followed = ""
			}
		})
	}
}
