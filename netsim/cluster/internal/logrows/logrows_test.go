package logrows

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestReadGivesTheLogsAndStatesItsAssumptions(t *testing.T) {
	for _, c := range []struct{ text, logs, remark string }{
		{"S2: 1\nS1: 1 2\nS3: -", "[[1 2] [1] []]", ""},
		{"S1:\t\t1 2\nS2:\t\t1 1\nS3: 1", "[[1 2] [1 1] [1]]", ""},
		{"| | 1 | 2 |\n|--|--|--|\n| S1 | 1 | 2 |\n| S2 | 1 | |\n| S3 | 1 | |", "[[1 2] [1] [1]]", ""},
		{"|1|2|\n|-|-|\n|1|1|\n|-|-|\n|1||", "[[1 1] [] [1]]", "is read as a heading"},
		{"S1,1,2\n,,\nS2,1,\n\nS3,1,", "[[1 2] [1] [1]]", ""},
		{"1\t1\t1\t2\n2\t1\t1\n3\t1", "[[1 1 1 2] [2 1 1] [3 1]]", "The first column is read as terms"},
		{"[[1,1,1],[2],[3]]", "[[1 1 1] [2] [3]]", ""},
		{"# 1 2\nS1: 1 1 2\nS2: 1\nS3: 1", "[[1 1 2] [1] [1]]", ""},
		{"Midterm, 2024\nS1: 1 2\nS2: 1\nS3: 1", "[[1 2] [1] [1]]", "Ignored"},
		{`\begin{tabular}{l|p{1cm}c} $S_1$ & 1 & 2 \\ \textbf{S2} & 1 & \\ $S_{3}$ & & \end{tabular}`, "[[1 2] [1] []]", ""},
		{"\\begin{tabular}{cc}\n1 & % 5 \\\\\n1 \\\\\n\n1 & 2 \\\\\n1 &", "[[1 1] [1 2] [1]]", ""},
		{"\\begin{table}[h]\n\\caption{Raft logs}\n\\begin{tabular}{cc}\nS1 & 1\n\\end{tabular}\n\\end{table}", "[[1]]", `Ignored: "Raft logs"`},
		{"112\n11\n1", "[[1 1 2] [1 1] [1]]", "Each digit is one entry"},
		{"1\t1\n\t\n1\t2", "[[1 1] [] [1 2]]", "as in line 2, is a server with an empty log"},
		{"1,1\n1,2\n1,\n,", "[[1 1] [1 2] [1]]", "Line 4 is empty, so it doesn't count"},
		{"1 1\n\n1 2\n1", "[[1 1] [1 2] [1]]", "Line 2 is empty, so it doesn't count"},
		{"1 2 3\n1 1 2\n1", "[[1 2 3] [1 1 2] [1]]", `The first row, "1 2 3", is read as a server's log`},
		{"S1: 2.1 2.2\nS2: 2.1 3.1\nS3: 2.1", "[[2 2] [2 3] [2]]", "TERM.NUMBER"},
		{"S1: 2.1 3.2\nS2: 2.1\nS3: -", "[[2 3] [2] []]", "TERM.INDEX"},
		{"S1: 1.2 2.2\nS2: 1.2\nS3: -", "[[2 2] [2] []]", "INDEX.TERM"},
		{"Linda: 1 2\nBob: 1 1\nEve: 1", "[[1 2] [1 1] [1]]", "Linda is S1"},
		{"Linda: 2 3\nBob: 2\nEve: 2", "[[2 3] [2] [2]]", "Linda is S1"},
		{"Indices: 1 2\nLinda: 1 2\nBob: 1 1\nEve: 1", "[[1 2] [1 1] [1]]", "Linda is S1"},
		{"log_indices: 1 2\nLinda: 1 2\nBob: 1 1\nEve: 1", "[[1 2] [1 1] [1]]", "Linda is S1"},
		{"1 2 (index)\n1 2\n1 1\n1", "[[1 2] [1 1] [1]]", ""},
		{"(a) 1 2 (behind)\n(b) 1 2 2\n(c) 1", "[[1 2] [1 2 2] [1]]", `Ignored: "(behind)"`},
		{"Leader: 1 2 3 (commit index 2)\n(a) 1\n(b) 1", "[[1 2 3] [1] [1]]", "Leader is S1"},
		{"Leader: 1 1\n(a) 1", "[[1 1] [1]]", "Leader is S1"},
		{"S1 (old leader): 1\nS2: 1\nS3: 1", "[[1] [1] [1]]", ""},
	} {
		t.Run(c.text, func(t *testing.T) {
			p, err := Read(c.text)
			remarks := strings.Join(p.Remarks, " ")
			if err != nil {
				t.Fatalf("Read: %v", err)
			}
			expect.Equal(t, "the terms in each server's log", fmt.Sprint(p.Logs), c.logs)
			expect.Contains(t, "Read's remarks", remarks, c.remark)
			if c.remark == "" && remarks != "" {
				t.Errorf("got the remarks %q, want none for unambiguous logs", remarks)
			}
		})
	}
}

func TestLabelsNameLeadersAndCrashedServers(t *testing.T) {
	for text, want := range map[string]string{
		"leader for term 3: 1\n(a) 1\n(b) (crashed) 1":               "leaders [s1], down [s3], terms map[s1:3]",
		"S2 (leader, term 2): 1\nS1 (down): 1\nS3: 1":                "leaders [s2], down [s1], terms map[s2:2]",
		"S1: 1\nS2 (leader in term 4): 1\nLeader S3: 1":              "leaders [s2 s3], down [], terms map[s2:4]",
		"S1 (former leader): 1\nS2 (not crashed): 1":                 "leaders [], down [], terms map[]",
		"Leader before the crash: 1\nCandidate (term 2): 1":          "leaders [], down [], terms map[s2:2]",
		"S1 (crashed, restarted): 1\nS2 (down) (now back up): 1":     "leaders [], down [], terms map[]",
		"S1 (restarted, crashed): 1\nS2 (crashed, not restarted): 1": "leaders [], down [s1 s2], terms map[]",
		"S1 is the leader for term 3?\nS1: 1\nS2: 1":                 "leaders [], down [], terms map[]",
		"S3 (crashed): 1": "leaders [], down [s3], terms map[]",
	} {
		p, err := Read(text)
		if got := fmt.Sprintf("leaders %v, down %v, terms %v", p.Leaders, p.Down, p.Terms); err != nil || got != want {
			t.Errorf("Read(%q):\n got %s (error %v)\nwant %s", text, got, err, want)
		}
	}
}

func TestARefusalNamesTheLineAndTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"     7 8 9\nS1:  2\nS2:  2 2 3":   "line 1: this heading starts at index 7",
		"index 0 1\nS1: 1 1\nS2: 1":        "line 1: this heading starts at index 0",
		"S1: 2.1 2.2\nS2: 2.2":             "line 2: the entry 2.2 at index 1 does not fit TERM.NUMBER",
		"S1: 2.1 2\nS2: 2.1":               `line 1: "2.1" isn't a term`,
		"S1: 1 1...\nS2: 1":                `line 1: "1..." isn't a term`,
		"S1: 1\nS2: 1,,2":                  "line 2: index 2 is empty",
		"\\begin{tabular}{ccc}\nS1&&2":     "line 2: index 1 is empty",
		"S1: (1,1,a) (2,2,b)\nS2: (1,1,a)": `line 1: "(1,1,a)" isn't a pair of an index and a term`,
		"S1: (1) (2)\nS2: (1)":             `line 1: "(1)" isn't a pair`,
		"S1: 1 (2,1) (3,1)\nS2: (1,1)":     `line 1: "1" isn't a pair`,
		"S1: (1,1) (3,1)\nS2: (1,1)":       "line 1: the indexes in these pairs must count up",
		"node-a,1,1\nBob,1,1\nCy,1":        `line 1: "node-a,1,1" doesn't look like a server's log`,
		"S1: 1\n1 1":                       "line 2: only some rows have a label",
	} {
		if _, err := Read(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("Read(%q): got the error %v, want one starting with %q", text, err, want)
		}
	}
}

func TestLineReadsOneRowOfAScenario(t *testing.T) {
	for _, c := range []struct {
		line, row string
		err       error
	}{
		{"log s2 1 1", "s2 [1 1]", nil},
		{"log\ts2\t1\t1", "s2 [1 1]", nil},
		{"log\ts2\t\t1 1", "s2 [1 1]", nil},
		{"S2: [1, 1]", "s2 [1 1]", nil},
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
