package logrows

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/testutil/expect"
)

func read(text string) LogSet { return Read(notation.Lines(text)) }

func tabular(rows string) string { return "\\begin{tabular}{ccc}\n" + rows + "\n\\end{tabular}" }

func TestReadGivesTheLogsAndStatesItsAssumptions(t *testing.T) {
	for _, c := range []struct{ text, logs, remark string }{
		{"S2: 1\nS1: 1 2\nS3: -", "[[1 2] [1] []]", ""},
		{"S1:\t\t1 2\nS2:\t\t1 1\nS3: 1", "[[1 2] [1 1] [1]]", ""},
		{"S1,1,2\n,,\nS2,1,\n\nS3,1,", "[[1 2] [1] [1]]", ""},
		{"S1 1, 1\nS2 1, 2\nS3 1", "[[1 1] [1 2] [1]]", ""},
		{"(a) 1, 1\n(b) 1, 2\n(c) 1", "[[1 1] [1 2] [1]]", "(a) is S1"},
		{"server,log\nS1,\"1,1,3\"\nS2,\"1,1\"", "[[1 1 3] [1 1]]", ""},
		{"[[1,1,1],[2],[3]]", "[[1 1 1] [2] [3]]", ""},
		{"[\n  [1,2],\n  [],\n  [1]\n]", "[[1 2] [] [1]]", ""},
		{"# 1 2\nS1: 1 1 2\nS2: 1\nS3: 1", "[[1 1 2] [1] [1]]", ""},
		{"#,1,2\nAnn,1,2\nBob,1,", "[[1 2] [1]]", "Ann is S1"},
		{"|Node|1|2|\n|-|-|-|\n|2|1|1|\n|1|1||", "[[1] [1 1]]", ""},
		{"|1|1|\n|-|-|\n|1|2|\n|-|-|\n|1||", "[[1 1] [1 2] [] [1]]", ""},
		{"| 1 | 1 |\n| - | - |\n| 1 | |", "[[1 1] [] [1]]", ""},
		{"| | 1 |\n| - | - |\n| S1 | 1 |", "[[1]]", ""},
		{"1\t1\n\t\n1\t2", "[[1 1] [] [1 2]]", "as in line 2, is a server with an empty log"},
		{"1 1\n\n1 2\n\n1", "[[1 1] [1 2] [1]]", ""},
		{"S1: 2.1 2.2\nS2: 2.1 3.1\nS3: 2.1", "[[2 2] [2 3] [2]]", "TERM.NUMBER"},
		{"S1: 2.1 3.2\nS2: 2.1\nS3: -", "[[2 3] [2] []]", "TERM.INDEX"},
		{"S1: 1.2 2.2\nS2: 1.2\nS3: -", "[[2 2] [2] []]", "INDEX.TERM"},
		{"S1: (5,1) (7,2)\nS2: (5,1)", "[[5 7] [5]]", ""},
		{"S1: [12]\nS2: 1\nS3: 10", "[[12] [1] [10]]", ""},
		{"Alice: 1\nBob: 1\nCarol: -", "[[1] [1] []]", "Alice is S1"},
		{"Alice (leader): 1 2\nBob: 1", "[[1 2] [1]]", "Alice is S1"},
		{"Alice: 1 2\nBob: 1 1 1", "[[1 2] [1 1 1]]", "Alice is S1"},
		{"C: 1 1\nB: 1\nA: -", "[[1 1] [1] []]", "C is S1, B is S2, A is S3."},
		{"Old leader: 1 2 2\nS1: 1 2\nS2: 1", "[[1 2] [1] [1 2 2]]", "Old leader is S3"},
		{"Host 1: (1,2)\nHost 2: -", "[[2] []]", "Host 1 is S1"},
		{"Question 3:\nHost 1: 1\nHost 2: 1", "[[1] [1]]", `Ignored: "Question 3:"`},
		{tabular(`$S_1$ & 1 & 2 \\ \textbf{S2} & 1 & \\ $S_{3}$ & &`), "[[1 2] [1] []]", ""},
		{tabular("S1 &\n 1 &\n 2 \\\\ % 5\nS2 & 1\n & 1"), "[[1 2] [1 1]]", ""},
		{tabular(`Index $\rightarrow$ & 1 & 2 \\ S1 & 1 & 1 \\ S2 & 1`), "[[1 1] [1]]", ""},
		{tabular(`S1 & 1 (x $\gets$ 2) \\ S2 & $\emptyset$`), "[[1] []]", ""},
	} {
		p := read(c.text)
		remarks := strings.Join(p.Remarks, " ")
		expect.Len(t, "the unread lines in "+c.text, p.Unread, 0)
		expect.Equal(t, "the logs in "+c.text, fmt.Sprint(p.Logs), c.logs)
		expect.Contains(t, "the remarks on "+c.text, remarks, c.remark)
		if c.remark == "" && remarks != "" {
			t.Errorf("%q: got the remarks %q, want none", c.text, remarks)
		}
	}
}

func TestLabelsNameLeadersAndCrashedServers(t *testing.T) {
	for text, want := range map[string]string{
		"leader for term 3: 1\n(a) 1\n(b) (crashed) 1":        "[leader (a) (b)]: leaders [s1], down [s3], terms map[s1:3]",
		"S2 (leader, term 2): 1\nS1 (down): 1\nS3: 1":         "[S1 S2 S3]: leaders [s2], down [s1], terms map[s2:2]",
		"Leader (S2): 1\nCrashed follower A: 1 1":             "[Crashed follower A Leader (S2)]: leaders [s2], down [s1], terms map[]",
		"S1 (former leader): 1\nCandidate T2: 1":              "[S1 Candidate]: leaders [], down [], terms map[s2:2]",
		"S1: 1\nS2: 1\nThe leader is S1\nS2 has crashed.":     "[S1 S2]: leaders [s1], down [s2], terms map[]",
		"S2 is the leader for term 3\nS1: 1\nS2: 1":           "[S1 S2]: leaders [s2], down [], terms map[s2:3]",
		"İrem, term 3: 1\nÉVA (empty):\n**McCoy** (dead): 1 ": "[İrem ÉVA McCoy]: leaders [], down [s3], terms map[s1:3]",
		"S3 (crashed): 1": "[S3]: leaders [], down [s3], terms map[]",
	} {
		p := read(text)
		var names []string
		for _, r := range p.Rows {
			names = append(names, r.Name)
		}
		expect.Len(t, "the unread lines in "+text, p.Unread, 0)
		expect.Equal(t, text, fmt.Sprintf("%v: leaders %v, down %v, terms %v", names, p.Leaders, p.Down, p.Terms), want)
	}
}

// Each text has one unread line, which gives no server.
func TestAnUnreadLineGetsItsFirstMisfitAndIsNoServer(t *testing.T) {
	for _, c := range []struct {
		text          string
		line, servers int
		message       string
	}{
		{"S1: 1 x 0\nS2: 1", 1, 1, `found "x", but expected a term`},
		{"S1: 1 0\nS2: 1", 1, 1, `found "0", but expected a term from 1`},
		{"S1: 1₁\nS2: 1", 1, 1, `found "1₁"`},
		{"S1: 1 1 (2)\nS2: 1", 1, 1, `found "(2)"`},
		{"S1: 1 2 (down)\nS2: 1", 1, 1, "could be a command or a remark"},
		{"S1: 1 2(lost)\nS2: 1", 1, 1, "could be a command or a remark"},
		{"S1: 1* 2\nS2: 1", 1, 1, `"1*" could be an entry with a mark`},
		{"S1: [1] 2\nS2: 1", 1, 1, `"[1]" could be an entry with a mark`},
		{"S1: [1]\nS2: 1", 1, 1, "could be an entry with a mark"},
		{"S1: 112\nS2: 1", 1, 1, "could be one term or several"},
		{"S1: 1\nS2: 1,,2", 2, 1, "index 2 is empty"},
		{"S1\t1\t\t2\nS2\t1", 1, 1, "index 2 is empty"},
		{"S1: 1 1 1\nS2: 1   1", 2, 1, "index 2 is empty"},
		{"S1 | 2 | 1 1\nS2 | 2 | 1", 1, 1, `found "1 1", but expected a term`},
		{"S1,1,1,leader\nS2,1,,", 1, 1, `found "leader"`},
		{"S1 (leader, term 2),1\nS2,1", 1, 1, "a closing bracket"},
		{"S1,\"1\nS2,1", 1, 1, "a closing quote"},
		{"S1 (term 1, term 2): 1\nS2: 1", 1, 1, "one current term"},
		{"S0: 1\nS1: 1", 1, 1, "a server's number from 1"},
		{"Crashed: 2\nAnn: 1", 1, 1, "expected a label"},
		{"S1: 1\nS1: 1 2", 2, 1, "another label than in line 1"},
		{"Ann 1, 1\nBob 1, 2", 2, 1, "could be a term or part of the label"},
		{"S1: 1\n1 1", 2, 1, "as in the other rows"},
		{"1 1\n1\nS3: 1", 3, 2, "the other rows have no labels"},
		{"index 0 1\nS1: 1 1\nS2: 1", 1, 2, `found "0", but expected the index 1`},
		{"index 1 2\nS1: 2 1 1\nS2: 2 1", 2, 1, "the heading ends at index 2"},
		{"Server,Term,Log\nS1,1,1\nS2,1,1", 1, 2, `found "Term"`},
		{"1\t2\t3\n1\t1\t2\n1\t1\n1", 1, 3, "could be a heading or a server's log"},
		{"Host,1,2\nAnn,1,1\nBob,1", 1, 2, "could be a heading or a server's log"},
		{"1,1,1\n2,1\n3,1", 1, 2, "count the rows"},
		{"[[1,1],\n[2,1],[3,2]]", 1, 2, "count the rows"},
		{"1,1\n1,2\n1,\n,", 4, 3, "could be a server with an empty log"},
		{"1 1\n\n1 2\n1", 2, 3, "could be a server with an empty log"},
		{"S1: 2.1 2.2\nS2: 2.2\nS3: 2.1", 2, 2, `found "2.2", but expected entry 1 as TERM.NUMBER`},
		{"S1: 1.1 2.1\nS2: 1.1", 1, 1, "could be TERM.NUMBER or INDEX.TERM"},
		{"S1: (1,1) (3,1)\nS2: (1,1)", 1, 1, `found "(3,1)"`},
		{"S1: 1\nS2: 1\nS3 has crashed", 3, 2, `found "S3"`},
		{"Homework, 3\nS1, 1\nS2, 1", 1, 2, "could be a server or a remark"},
		{strings.Repeat("1\n", 26), 26, 25, "at most 25 servers"},
		{"S1: 1\nS2:" + strings.Repeat(" 1", 101), 2, 1, "at most 100 entries"},
		{tabular(`S1 & \multicolumn{2}{c}{\bf 1} \\ S2 & 1`), 2, 1, `\multicolumn`},
		{tabular(`S1 & \multicolumn{2}{c}{} & 2 \\ S2 & 1`), 2, 1, "index 1 is empty"},
		{"\\caption{S1 is gone}\n" + tabular(`S1 & 1`), 1, 1, `found "S1 is gone"`},
	} {
		p := read(c.text)
		expect.Len(t, "the servers in "+c.text, p.Rows, c.servers)
		if expect.Len(t, "the unread lines in "+c.text, p.Unread, 1) {
			expect.Equal(t, "the unread line in "+c.text, p.Unread[0].Line, c.line)
			expect.Contains(t, "the message for "+c.text, p.Unread[0].Message, c.message)
		}
	}
}

// Stored files have such rows, so a run keeps them.
func TestARowWithADoubtfulLabelIsUnreadButRuns(t *testing.T) {
	for _, label := range []string{"Slow follower", "Mary Ann", "Isolated node", "S3†", "S3 (not crashed)", "old-leader", "Leader (weg)", "Bob", "Leader"} {
		p := read("S1: 1\nS2: 1\n" + label + ": 2")
		expect.Equal(t, "the logs with "+label, fmt.Sprint(p.Logs), "[[1] [1] [2]]")
		expect.Equal(t, label+" is unread", slices.ContainsFunc(p.Unread, func(u notation.Unread) bool { return u.Line == 3 }), true)
	}
}

func TestLineReadsOneRowOfAScenario(t *testing.T) {
	for _, c := range []struct {
		line, row string
		err       error
	}{
		{"log s2 1 1", "s2 [1 1]", nil},
		{"log\ts2\t1\t1", "s2 [1 1]", nil},
		{"S2: [1, 1]", "s2 [1 1]", nil},
		{"S2: -", "s2 []", nil},
		{"log\ts2\t1\t\t2", "s2 []", ErrHole},
		{"log s2 1,,2", "s2 []", ErrHole},
		{"Leader: 1 1", "", ErrLabel},
		{"servers 3", "", nil},
	} {
		row, err := Line(c.line)
		got := ""
		if row.ID != 0 {
			got = fmt.Sprint(row.ID, " ", row.Log)
		}
		expect.Equal(t, fmt.Sprintf("Line(%q): server and log", c.line), got, c.row)
		if !errors.Is(err, c.err) {
			t.Errorf("Line(%q): got the error %v, want %v", c.line, err, c.err)
		}
	}
}
