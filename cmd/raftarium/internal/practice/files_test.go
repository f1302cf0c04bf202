package practice

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

// questionFiles saves the texts as q1.txt, q2.txt and so on. It returns their paths, and a path for the sheet.
func questionFiles(t *testing.T, texts ...string) (files []string, sheet string) {
	t.Helper()
	dir := t.TempDir()
	for i, text := range texts {
		files = append(files, filepath.Join(dir, fmt.Sprintf("q%d.txt", i+1)))
		if err := os.WriteFile(files[i], []byte(text), 0o644); err != nil {
			t.Fatalf("saving a question: %v", err)
		}
	}
	return files, filepath.Join(dir, "exam.html")
}

// printExam returns the exam for the texts as plain text and as HTML.
func printExam(t *testing.T, title string, texts ...string) (text, page string) {
	t.Helper()
	files, sheet := questionFiles(t, texts...)
	args := append([]string{"practice", "--title", title}, files...)
	r := clitest.Invoke(t, "", args...)
	r.WantStatus(cli.StatusOK)
	clitest.Invoke(t, "", append(args, "--sheet", sheet)...).WantStatus(cli.StatusOK)
	data, err := os.ReadFile(sheet)
	if err != nil {
		t.Fatalf("reading the sheet: %v", err)
	}
	return r.Stdout, string(data)
}

const labelledRows = "A (crashed): 1 1 3\nB: 1 1\nC: 1\n"

func TestOwnQuestionsGetAFigureAssumptionsAndAKey(t *testing.T) {
	for _, c := range []struct {
		name, file string
		front, key []string
	}{
		{"labels", "# about: electable:c\n# About: electable:B\n" + labelledRows,
			[]string{"(a) Can C win", "(b) Can B win", "A (crashed) 1 1 3", "No running server is a leader."},
			[]string{"logs? No. C gets 1 of 3", "logs? Yes. B gets 2 of 3", "C votes yes"}},
		{"restart", "# about: electable:a\n" + labelledRows, nil, []string{"Yes, but only after a restart of A."}},
		{"all servers", "# about: electable\n" + labelledRows, nil, []string{"logs? A and B.\n", "C: no, with 1 of 3 votes (C)."}},
		{"equal reasons", "# about: safe\nS1: 1 1 2 2 2\nS2: 1 1\nS3: 1 1", nil,
			[]string{"lost? Entries 1 and 2 of term 1.\n", "Entries 1 and 2 of term 1: can't be lost", "Entries 3, 4 and 5 of term 2: can be lost"}},
		{"committable", "# about: committable\nS1: 1 3\nS2: 1 3\nS3: 1 2", nil, []string{"already are? Entry 1 of term 1; entry 2 of term 3.\n"}},
		{"impossible logs", "# about: possible\nAnn: 1 3 2\nBob: 1\nCy: 1", []string{"Ann    1 3 2", "may send just part of its log"}, []string{"logs? No.", "Ann"}},
		{"commands", "# about: possible\nS1: 1(x=1) 1(x=2)\nS2: 1(x=1) 1(x=3)\nS3: 1(x=1)", []string{"1(x=1) 1(x=3)"}, []string{"logs? No."}},
		{"equal labels", "# about: electable:s3\nLeader: 1 1\nFollower: 1 1\nFollower: 1", []string{"Can Follower S3 win"}, nil},
		{"scenario lines", "# about: safe:2\nservers 3\nlog s1 1 1\nlog s2 1 1\nterm s1 2\ncommitted 2\nat 0s crash s1",
			[]string{"S1 (term 2, crashed) 1 1", "\n   S3\n", "up to index 2"}, []string{"lost? No."}},
		{"Markdown", "# about: possible\n| Server | 1 |\n|---|---|\n| A (term 4) | 1 |\n| B (term 4) | 1 |", []string{"B (term 4) 1"}, nil},
		{"spreadsheet", "\ufeff# about: possible,,,\r\nServer,1,2\r\nS1,1,1\r\nS2,1,\r\nS3,1,\r\n", nil, []string{"logs? Yes."}},
		{"lists", "# about: possible\nA: [1, 1]\nB: [2]\nC: []", nil, []string{"logs? Yes."}},
		{"default remarks", "# about: electable\nA (follower, term 1): 1\nB: 1\nC: (empty)", []string{"A (term 1) 1"}, nil},
		{"stale leader", "# about: possible\nLeader (term 1): 1 1\nFollower A: 1 2\nFollower B: 1", nil, []string{"logs? Yes.", "Server “Leader” leads term 1"}},
		{"crashed voter", "# about: electable\n# about: electable:a\nA: 1 2 2 4\nB: 1 2 2\nC (crashed): 1 2\nD: 1 2 3\nE: 1", nil,
			[]string{"A: yes, with 5 of 5 votes", "B: yes, with 3 of 5 votes (B, C and E), but only after a restart of C.", "D and E).\n", "Yes. A gets 5 of 5"}},
		{"history", "initial x 0\nP1 0 5 put x 1\nP2 1 - get x\nP3 3 4 get x -> ?",
			[]string{"x starts as 0", "with no reply", "Get(x)=?"}, []string{"1. The result of P3's Get(x) can be 0 or 1."}},
	} {
		t.Run(c.name, func(t *testing.T) {
			text, _ := printExam(t, "Midterm", c.file)
			front, key, _ := strings.Cut(text, "Key for Midterm")
			expect.Contains(t, "the students' part", front, append(c.front, "Midterm\n")...)
			expect.Contains(t, "the key", key, append(c.key, "1. ")...)
		})
	}
}

func TestASheetDeniesNoLeaderThatItsFigureShows(t *testing.T) {
	text, _ := printExam(t, "Quiz", "# about: safe:1\nA (leader, term 2): 1 2\nB: 1\nC: 1")
	expect.Contains(t, "the sheet", text, "A (leader, term 2) 1 2")
	expect.Equal(t, "the sheet says that nobody leads", strings.Contains(text, "No running server"), false)
}

func TestAKeyRefersToTheSheetAndNotToTheFile(t *testing.T) {
	text, _ := printExam(t, "Quiz", "C1: |--Wx1--|\nC2:   |--Wx2--X\nC3:            |--Rx?--|", "C1: |--Wx1--| |--Wx2--|\nC2:                     |--Rx1--|")
	expect.Contains(t, "the sheet", text, "   C1: |--Wx1--|\n   C2:   |--Wx2--X\n   C3:            |--Rx?--|\n")
	expect.Contains(t, "the key", text, "  2: C1's Put(x,1), C2's Put(x,2), C3's Get(x)=?.")
	for _, word := range []string{"column", "in line", "At time", "from time"} {
		expect.Equal(t, "the key says "+word, strings.Contains(text, word), false)
	}
}

func TestNoDirectiveIsDropped(t *testing.T) {
	for line, want := range map[string]string{
		"# text: The # of votes decides.":       "1. The # of votes decides.\n",
		"#\u00a0TEXT\u00a0: Qui gagne\u00a0?":   "1. Qui gagne\u00a0?\n",
		`"# text: Say ""yes"", or no.",,`:       `1. Say "yes", or no.` + "\n",
		"D: 1 #About：safe:1 # the easy one":     "(b) Can entry 1",
		"# about the logs: they are from 2019.": "1. Can B win",
		"# # about: safe":                       "1. Can B win",
	} {
		text, _ := printExam(t, "Quiz", "# about: electable:b\n"+labelledRows+line)
		expect.Contains(t, "the sheet with "+line, text, want)
	}
}

func TestPartsShareOneTextAndOneFigure(t *testing.T) {
	text, page := printExam(t, "Quiz", "# text: Look closely.\n# about: electable:b\n# about: possible\n"+labelledRows, "# about: safe\n"+labelledRows)
	front, key, _ := strings.Cut(text, "Key for")
	expect.Contains(t, "the sheet", front, "1. Look closely.", "(a) Can B win", "(b) Can Raft", "2. Which entries")
	expect.Contains(t, "the key", key, "1. (a) Can B win", "1. (b) Can Raft", "2. Which entries")

	front, _, _ = strings.Cut(page, "<h1>Key for")
	expect.Equal(t, "copies of the text", strings.Count(front, "Look closely."), 1)
	expect.Equal(t, "figures for two files", strings.Count(front, "<table>"), 2)
}

func TestATeacherWordsAPart(t *testing.T) {
	const logs = "# part: Kann <B> gewinnen? (2 Punkte)\n# about: electable:b\n# about: electable:c\n" + labelledRows
	const history = "# part: Ist das linearisierbar?\nc1 0 1 put x 1"
	text, page := printExam(t, "Quiz", logs, history)
	for wording, document := range map[string]string{"Kann <B> gewinnen? (2 Punkte)": text, "Kann &lt;B&gt; gewinnen? (2 Punkte)": page} {
		front, key, _ := strings.Cut(document, "Key for")
		expect.Contains(t, "the sheet", front, "(a) "+wording, "(b) Can C win", "Ist das linearisierbar?")
		expect.Equal(t, "the sheet has our wording of part (a)", strings.Contains(front, "Can B win"), false)
		expect.Equal(t, "the sheet has our wording of the history", strings.Contains(front, "Is this history"), false)
		expect.Contains(t, "the key", key, "(a) "+wording, "Can B win an election with the current logs? Yes.", "Ist das linearisierbar?", "Is this history")
	}

	files, sheet := questionFiles(t, logs)
	r := clitest.Invoke(t, "", "practice", "--sheet", sheet, files[0])
	expect.Contains(t, "the output", r.Stdout, "(a) For “Kann <B> gewinnen? (2 Punkte)”, the key answers: Can B win")
}

func TestALabelCannotBeTakenForAPart(t *testing.T) {
	text, _ := printExam(t, "Quiz", "# about: electable:b\n# about: safe:2\n(a): 1 1\n(b): 1\n(c): 1")
	expect.Contains(t, "the exam", text, "   Server (a) 1 1\n", "(a) Can Server (b) win")
}

func TestASheetSaysWhatLostMeans(t *testing.T) {
	text, _ := printExam(t, "Quiz", "# about: safe:2:1\n"+labelledRows)
	generated := clitest.Invoke(t, "", "practice", "--questions", "2").Stdout
	for _, exam := range []string{text, generated} {
		front, _, _ := strings.Cut(exam, "Key for")
		expect.Equal(t, "definitions of lost in\n"+front, strings.Count(front, "An entry is lost once"), 1)
	}
}

func TestTheLimitOnQuestionsCountsFiles(t *testing.T) {
	question := strings.Repeat("# about: possible\n", 26) + labelledRows
	files, _ := questionFiles(t, question, question, question, question)
	clitest.Invoke(t, "", append([]string{"practice"}, files...)...).WantStatus(cli.StatusOK)
}

func TestTheTeacherSeesEachQuestionsPremises(t *testing.T) {
	files, sheet := questionFiles(t, "# about: safe\ncommitted 1\n"+labelledRows, "initial x 0\nc1 0 1 get x -> 0")
	r := clitest.Invoke(t, "", append([]string{"practice", "--sheet", sheet}, files...)...)
	expect.Contains(t, "the output", r.Stdout, "doesn't read your text", "index 1", "x starts as 0")
}

func TestALongQuestionGetsMorePagesAndAWideTableWraps(t *testing.T) {
	row := strings.Repeat(" 1(transfer)", 20) + "\n"
	_, page := printExam(t, "Quiz", strings.Repeat("# about: electable:a\n", 8)+"A:"+row+"B:"+row+"C:"+row)
	front, _, _ := strings.Cut(page, "<h1>Key for")
	expect.Contains(t, "the sheet", front, "Page 2 of 2", "(continued)", "(h) Can A")
	expect.Equal(t, "tables for 20 wide columns", strings.Count(front, "<table>"), 2)
	expect.Equal(t, "commands in the tables", strings.Count(front, "transfer"), 60)
}

func TestStudentsSeeOnlyTheMarkedTextOfAFile(t *testing.T) {
	text, page := printExam(t, "<i>Quiz</i>",
		"# secret 1\n# text: Look <b>closely</b>.\n# about: electable # secret 3\nAnn: 1(x=<u>) 1 # secret\nBob: 1\nCy: 1\n",
		"# secret 4\nc1 0 1 put x <s> # secret 5\nc2 2 3 get x -> <s>\n",
		"# secret 6\nC1: |--Wx1--|  # secret 7\nC2:    |--Rx1--|\n")
	for name, document := range map[string]string{"text": text, "page": page} {
		if front, _, _ := strings.Cut(document, "Key for"); strings.Contains(front, "secret") {
			t.Errorf("the students' %s shows a remark, want only the marked text:\n%s", name, front)
		}
	}
	expect.Contains(t, "the page", page, "Look &lt;b&gt;closely", "<h1>&lt;i&gt;Quiz", "<h1>Key for &lt;i&gt;Quiz", "<title>&lt;i&gt;")
	for _, tag := range []string{"<i>", "<u>", "<s>"} {
		expect.Equal(t, "the page has the teacher's "+tag, strings.Contains(page, tag), false)
	}
}

func TestOnlyTheTeacherIsToldOfASkippedTitle(t *testing.T) {
	for title, rest := range map[string]string{
		"Nodes 5":     "# about: possible\n" + labelledRows,
		"Raft logs,,": "Server,1,2\nS1,1,1\nS2,1,\nS3,1,\n# about: safe",
		"Anfang 5":    "c1 0 1 put x 1",
	} {
		files, sheet := questionFiles(t, title+"\n"+rest)
		for _, flags := range [][]string{{"--students", "2"}, {"--sheet", sheet}} {
			r := clitest.Invoke(t, "", slices.Concat([]string{"practice"}, flags, files)...)
			r.WantStatus(cli.StatusOK)
			expect.Equal(t, "warnings about "+title, strings.Count(r.Stderr, fmt.Sprintf("q1.txt: %q is skipped as a title", strings.TrimRight(title, ","))), 1)
		}
		text, page := printExam(t, "Quiz", title+"\n"+rest)
		expect.Equal(t, "the exam shows "+title, strings.Contains(text+page, title), false)
	}
}

func TestOneRefusalCoversAllFaultyFiles(t *testing.T) {
	files, _ := questionFiles(t, labelledRows, "# about: safe\n"+labelledRows, "c1 5 3 put x 1")
	r := clitest.Invoke(t, "", slices.Concat([]string{"practice", files[0] + ".missing"}, files)...)
	r.WantStatus(2)
	expect.Contains(t, "the refusal", r.Stderr, "q1.txt.missing", "q1.txt:1: these logs have no question", `line 1, "c1 5 3 put x 1"`)
	expect.Equal(t, "the output", r.Stdout, "")
}

func TestTheTeachersLinesStayApart(t *testing.T) {
	const question = "# about: possible\n" + labelledRows
	text, page := printExam(t, "Quiz", "# text: Elections\n# text:\n# text: A is down.\n"+question)
	expect.Contains(t, "the text", text, "1. Elections\n\n   A is down.\n   Can Raft")
	expect.Contains(t, "the page", page, "Elections</p><p class=\"\">\u00a0</p><p class=\"\">A is down.</p>", "Page 1 of 1")

	_, page = printExam(t, "Quiz", strings.Repeat("# text: a\n", 50)+question)
	front, key, _ := strings.Cut(page, "<h1>Key for")
	expect.Contains(t, "the sheet with 50 lines of text", front, "Page 2 of 2")
	expect.Contains(t, "its key", key, "Page 2 of 2")
}

func TestOnlyAPageWithLogsExplainsThem(t *testing.T) {
	files, sheet := questionFiles(t, "c1 0 1 put x 1")
	clitest.Invoke(t, "", "practice", "--questions", "4", "--histories", "4", "--sheet", sheet, files[0]).WantStatus(cli.StatusOK)
	data, err := os.ReadFile(sheet)
	if err != nil {
		t.Fatalf("reading the sheet: %v", err)
	}
	var explains []bool
	for _, page := range strings.Split(string(data), `<section class="questions">`)[1:] {
		explains = append(explains, strings.Contains(page, "each row is a server's log"))
	}
	expect.DeepEqual(t, "the pages that explain logs", explains, []bool{false, true, false})
}

func TestABadQuestionFileIsNamedAndStopsTheSheet(t *testing.T) {
	for _, c := range []struct{ file, want string }{
		{labelledRows, "q2.txt:1: these logs have no question"},
		{"", "q2.txt:1:"},
		{"# about:\n" + labelledRows, `q2.txt:1: found ""`},
		{"\n# about: electable:d\n" + labelledRows, `q2.txt:2: found "electable:d"`},
		{"# about: safe:9\n" + labelledRows, "q2.txt:1: no log has an entry at index 9"},
		{"# about: safe\nS1: 1 x\nS2: 1", "q2.txt:2:"},
		{"# about: safe\nS1: 2 1\nS2: 1", "impossible"},
		{"# about: safe\nS1: 1 2\nS2: 1 4\nS3: 1 3 5", "q2.txt:1: these logs are impossible"},
		{"# about: safe\n" + labelledRows + "Entry 3 is committed.", `line 5, "Entry 3 is committed."`},
		{"# about: safe\nlog s1 1 1\nlog s2 1", "`servers 2`"},
		{"# about: possible\nservers 3\nlog s1 1,,2", "In S1's log, index 2 is empty"},
		{"# about: safe\nS1: 1\nS2: 1\nat 1s crash s1", "q2.txt:4: a figure can't show this step"},
		{"# about: safe\nwithout election-restriction\nS1: 1\nS2: 1", "q2.txt:2: a figure can't show the setting"},
		{"# about: committable:2\nS1 (leader, term 2): 1 2\nS2 (crashed): 1 2\nS3 (crashed): 1\nfaults last", "q2.txt:1: the key would have no answer"},
		{"# about: committed\n" + labelledRows, "q2.txt:1: logs alone don't show which entries are committed"},
		{"# part: One\n# part: Two\n# about: safe\n" + labelledRows, "q2.txt:1: this `# part:` line has no question"},
		{"# about: safe\n# part: Late\n" + labelledRows, "q2.txt:2: this `# part:` line has no question"},
		{"# part:\n# about: safe\n" + labelledRows, "q2.txt:1: a `# part:` line needs 1 to 500 characters"},
		{"# part: " + strings.Repeat("é", 501) + "\n# about: safe\n" + labelledRows, "a `# part:` line needs 1 to 500 characters"},
		{"# part: One\n# part: Two\nc1 0 1 put x 1", "q2.txt:2: a history is a question with one part"},
		{"# about: safe\nS1:" + strings.Repeat(" 1", 20+1) + "\nS2: 1", "at most 9 servers and 20 entries"},
		{strings.Repeat("# about: safe\n", 27) + labelledRows, "q2.txt:27: a question can have at most 26 parts"},
		{"# about: possible\n#About electable:b\n" + labelledRows, "q2.txt:2: found `# about electable:b`"},
		{"# about: safe\n# text: r\xe9seau\n" + labelledRows, "q2.txt:2: only text in UTF-8"},
		{"# about: safe\n# text: \x1b[2J\n" + labelledRows, "q2.txt:2: found the control character U+001B"},
		{"# text: caf\ufffd\nc1 0 1 put x 1", "q2.txt:1: a character is damaged"},
		{"# about: possible\nA: [1] [1]\nB: [1]\nC: [1]", `line 2, "A: [1] [1]": "[1]" could be an entry with a mark`},
		{"# about: possible\nA: [1] [1] 1\nB: [1] 1\nC: 1", `line 3, "B: [1] 1": "[1]" could be`},
		{"# about: safe\nA: 1\nB: [1 1] 2\nC: 1", `line 3, "B: [1 1] 2": "[1 1]" could be`},
		{"# about: possible\nA: [1]\nB: 2\nC: 2", `line 2, "A: [1]": "1" could be`},
		{"# about: safe\nservers 3\nlog s1 [1][1]", `line 3, "log s1 [1][1]": "[1][1]" could be`},
		{"Ann:         |--Wx1--|\nBob (stale):           |--Rx1--|", `found "Bob (stale)", but expected a client's name`},
		{"Bob(wrong): |--Wx1--|", "expected a client's name"},
		{"Bob: wrong |--Wx1--|", "expected a client's name"},
		{"# about: electable\nA (partitioned): 1 1 3\nB: 1 1\nC: 1", `line 2, "A (partitioned): 1 1 3": found "partitioned", but expected a keyword`},
		{"# about: electable\nA: 1 1\nB (candidate, term 4): 1 1\nC: 1", "q2.txt: a figure can't show that B is a candidate"},
		{"# about: electable\nA (candidate in term 4): 1\nB: 1", "q2.txt: a figure can't show that A is a candidate"},
		{"# about: electable\nA: 1\nB: 1\nC (voted for B): 1", `line 4, "C (voted for B): 1"`},
		{"# about: electable\nservers 3\nS1: 1 (disk lost)", `line 3, "S1: 1 (disk lost)"`},
		{"# about: possible\nLeader: 1 1\nFollower A: 1 2\nFollower B: 1", `q2.txt:1: the key needs the term of the leader "Leader"`},
		{"# about: electable\nA: 1 1 3   <- answer\nB: 1 1\nC: 1", `found "<-", but expected a term`},
		{"# about: electable\nA: 1\nB: 1 1\nC: 1 1 3 <- answer", `line 4, "C: 1 1 3 <- answer": found "<-"`},
		{"# about: possible\nA: 1\nB: 1 1\nC: 1\nB was just elected.", `line 5, "B was just elected."`},
		{"# about: safe\nc1 0 1 put x 1", "q2.txt:1: a history is a question by itself"},
		{"# about: safe\n" + labelledRows + "Who wins?", "begin it with `# text:`"},
		{"c1 0 1 put x 1\nIs this linearizable?", "begin it with `# text:`"},
		{"Клиент 1 0 2 get(x) → 5", `found "0", but expected an end`},
		{"c1 0 1 put x 1\nc2 5 3 get x -> 1", `line 2, "c2 5 3 get x -> 1"`},
	} {
		t.Run(c.want, func(t *testing.T) {
			files, sheet := questionFiles(t, "# about: possible\n"+labelledRows, c.file)
			r := clitest.Invoke(t, "", append([]string{"practice", "--sheet", sheet}, files...)...)
			r.WantStatus(2)
			r.WantInOutput(c.want)
			if _, err := os.Stat(sheet); err == nil {
				t.Errorf("%q: the sheet was written, want none", c.file)
			}
		})
	}

	r := clitest.Invoke(t, "", append([]string{"practice"}, slices.Repeat([]string{"q.txt"}, maxOwnQuestions+1)...)...)
	r.WantStatus(2)
	r.WantInOutput("found 101 files")
}
