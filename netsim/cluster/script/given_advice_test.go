package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// advice returns the error for a file, or else all its warnings.
func advice(text string) string {
	sc, err := script.Parse(strings.NewReader(text), "f")
	if err != nil {
		return err.Error()
	}
	return strings.Join(sc.Warnings(), " ")
}

// tableStyles are logStyles that a file accepts, and some that the line parser of a scenario doesn't know.
func tableStyles() []logStyle {
	styles := slices.DeleteFunc(slices.Clone(logStyles), func(s logStyle) bool { return !s.exact })
	return append(styles,
		logStyle{name: "digits", row: "S%[1]d: %[3]s"},
		logStyle{name: "names", row: "Host %[2]c: %[3]s", border: " "},
		logStyle{name: "names in CSV", head: "Server,1,2,3,4\n", row: "Host%[2]c,%[3]s", border: ",", padded: true},
		logStyle{name: "copied sheet with a heading", head: "Server\t1\t2\t3\t4\n", row: "S%[1]d\t%[3]s", border: "\t", padded: true},
		logStyle{name: "CSV with spaces", row: "S%[1]d, %[3]s", border: ", "},
		logStyle{name: "Markdown without labels", head: "|1|2|3|4|\n|-|-|-|-|\n", row: "|%[3]s|", border: "|", padded: true},
		logStyle{name: "LaTeX", head: "\\begin{tabular}{lcc}\n", foot: "\\end{tabular}\n", row: `S%[1]d & %[3]s \\`, border: " & "},
	)
}

// These logs are possible only if S1 and S2 have gone on to term 3.
var logsOfTerm3 = [][]raft.Term{{1, 1}, {1, 1}, {1, 2}}

// The rule: every table accepts the lines that our messages ask for, above or below it, in a file or in the editor.
func TestEveryTableStyleAcceptsTermAndCommittedLines(t *testing.T) {
	const (
		lines = "term s1 3\nterm s2 3\nTerm S3 = 3 # as advised\ncommitted 1\n"
		want  = "log s1 1 1\nlog s2 1 1\nlog s3 1 2\nterm s1 3\nterm s2 3\nterm s3 3\ncommitted 1\n"
	)
	tables := [][2]string{{"nested lists", "# logs\n[[1,1],[1,1],[1,2]]\n"}}
	for _, s := range tableStyles() {
		tables = append(tables, [2]string{s.name, s.print(logsOfTerm3)})
	}
	for _, c := range tables {
		name, table := c[0], c[1]
		t.Run(name, func(t *testing.T) {
			if got := advice(table); !strings.Contains(got, "`term s1 3`") {
				t.Errorf("Parse(%q) says %q, want the advice to add `term s1 3`", table, got)
			}
			for _, text := range []string{table + lines, lines + "\n" + strings.TrimPrefix(table, "\ufeff"), table + "\nservers 3\n" + lines} {
				sc := parse(t, text)
				origin, err := sc.Origin()
				if err != nil {
					t.Fatalf("%q: Origin failed: %v", text, err)
				}
				if !origin.Possible {
					t.Errorf("%q: Origin finds no run (%s), want the added terms to make the logs possible", text, origin.Reason)
				}
				expect.Equal(t, fmt.Sprintf("%q: servers", text), sc.Config.Servers, 3)
				expect.Equal(t, fmt.Sprintf("%q: logs and terms", text), sc.Config.Given.String(), want)
				if pasted, err := script.ReadLogs(text); err != nil || pasted.Given.String() != want {
					t.Errorf("ReadLogs(%q) = %q, %v; want %q", text, pasted.Given, err, want)
				}
			}
		})
	}
}

// The rule: a title never changes the logs below it.
func TestATitleIsNeverAServer(t *testing.T) {
	titles := []string{
		"Homework, 3", "Homework,3", "Homework; 3", "**Homework, 3**", "Homework: 3", "Homework 3", "Homework 3, 2024", "Homework, 3, 5", "Lab 1, 2", "Assignment 2, 3", "HW3, 2",
		"Part A, 3", "Midterm, 2024", "Midterm, spring 2024", "Problem set, 3", "Exercise 2, part 3", "Lab\t3", "Raft logs", "Quiz 1: Raft",
		"3. Raft logs", "6.5840 Quiz 1", "Servers and their logs", "At the end, the logs are", "Homework, 3\n===========\n",
	}
	for _, s := range tableStyles() {
		t.Run(s.name, func(t *testing.T) {
			table := strings.TrimPrefix(s.print(logsOfTerm3), "\ufeff")
			all := titles
			if !strings.Contains(s.name, "names") { // among names, only a known word reveals a title
				all = append([]string{"Übung, 3", "Raft, 1", "Distributed systems, 2", "CS 244, 2024"}, titles...)
			}
			for _, title := range all {
				text := title + "\n" + table
				sc, err := script.Parse(strings.NewReader(text), "f")
				if err != nil {
					t.Errorf("with the title %q, Parse failed: %v\n%s", title, err, text)
				} else if got := fmt.Sprint(sc.Config.Given.Logs); got != fmt.Sprint(logsOfTerm3) {
					t.Errorf("with the title %q: got the logs %s, want %v from\n%s", title, got, logsOfTerm3, text)
				}
			}
		})
	}
}

func TestAnUnusualFirstLineNeitherAddsNorLosesAServer(t *testing.T) {
	for _, text := range []string{"Raft, 2\nLeader,1\nFollower A,1\nFollower B,1", "Homework, 3\n[[1,1],\n[1],[1]]", "Ann,1\nBob,1,2\nCy,1", "Leader,1,2\nBob,1\nCy,1", "Ann,1\nS2,1,2\nS3,1", "Primary, 1\nS1, 1, 2\nS2, 1", "Final leader: 1\nS1: 1 2\nS2: 1",
		"Test,1\nProd,1,1,2\nDev,1,1,3", "Lab,1,1,2\nHome,1,1\nOffice,1", "Practice, 1, 2\nS1: 1 1 2\nS2: 1 1\nS3: 1 1 3"} {
		if c := parse(t, text).Config; c.Servers != 3 {
			t.Errorf("Parse(%q) gives %d servers with the logs %v, want 3 servers", text, c.Servers, c.Given.Logs)
		}
	}
}

// The rule: above labelled rows, a line of words is a title even if it begins with an empty cell or a course number.
func TestATitleNeedNotBeginWithAWord(t *testing.T) {
	tables := []string{
		"S1: 1 1\nS2: 1 1\nS3: 1 2", "Server,1,2\nS1,1,1\nS2,1,1\nS3,1,2", "|Server|1|2|\n|S1|1|1|\n|S2|1|1|\n|S3|1|2|", "S1,1,1\nS2,1,1\nS3,1,2",
		",1,2\nAnn,1,1\nBob,1,1\nCy,1,2", "Server,1,2\nA,1,1\nB,1,1\nC,1,2",
	}
	for _, table := range tables {
		for _, title := range []string{",Log index,", ";Index;", "| | Log index | |\n|-|-|-|", "6.824, Spring 2020", "15-440, Fall 2024,,"} {
			text := title + "\n" + table
			if got := fmt.Sprint(parse(t, text).Config.Given.Logs); got != fmt.Sprint(logsOfTerm3) {
				t.Errorf("the title %q above %q: got the logs %s, want %v", title, table, got, logsOfTerm3)
			}
		}
	}
}

func TestAFirstLineThatIsUnsafeToSkipIsRefused(t *testing.T) {
	for _, first := range []string{"1 1 2 Ann", "[Leader] 1 1 2", ",empty", ",currentTerm,Log", ",idx4,idx5", ",currentTerm,Log index\nServer,,1"} {
		text := first + "\nS1,1,1\nS2,1,1\nS3,1,2"
		if _, err := script.Parse(strings.NewReader(text), "f"); err == nil {
			t.Errorf("Parse accepts %q, want an error: skipping %q would lose a server or misread a column", text, first)
		}
	}
}

// Each row has a file, a part of the advice that it gets, the edits that follow this advice, and the resulting disks.
func TestFollowingTheAdviceOnLogsWorks(t *testing.T) {
	const (
		rows    = "S1: 1 1\nS2: 1\nS3: 1\n"
		heading = "Server,1,2\nS1,1,1\nS2,1\nS3,1\n"
		three   = "[[1 1] [1] [1]] map[]"
		leader  = "[[1 1] [1] [1]] map[s1:3]"
	)
	for _, c := range []struct {
		text, advice string
		edits        []string
		want         string
	}{
		{"1,1,1\n2,1\n3,1", "labels like `S1:`", []string{"1,1,1", "S1:,1,1", "2,", "S2:,", "3,", "S3:,"}, three},
		{"|Node|1|2|\n|-|-|-|\n|1|1|1|\n|2|1||\n|3|1||", "labels like `S1:`", []string{"\n|1", "\n|S1:", "\n|2", "\n|S2:", "\n|3", "\n|S3:"}, three},
		{"1 2\n1 1\n1\n1", "label it `index:`", []string{"1 2", "index: 1 2"}, three},
		{"1 1\n\n1", "`-` for an empty log", []string{"\n\n", "\n-\n"}, "[[1 1] [] [1]] map[]"},
		{"(a) 1 1\n(c) 1", "`S2: -`", []string{"(c)", "S2: -\n(c)"}, "[[1 1] [] [1]] map[]"},
		{"|S1|1|1 x=1|\n|S2|1||\n|S3|1||", "in parentheses", []string{"x=1", "(x=1)"}, three},
		{"\\begin{tabular}{cc}\n1 & 2 \\\\ 1 & 1 \\\\ 1 & \\\\ 1 &\n\\end{tabular}", "label it `index:`", []string{"1 & 2", "index: 1 & 2"}, three},
		{rows + "Timeout: 5", "begin it with #", []string{"Timeout", "# Timeout"}, three},
		{"\\begin{tabular}{lcc}\nTimeout & 5 \\\\\nS1 & 1 & 1 \\\\ S2 & 1 \\\\ S3 & 1\n\\end{tabular}", "with #", []string{"Timeout", "# Timeout"}, three},
		{"Ann (leader),1,1\nBob,1\nCy,1", "`S1 (leader, term 3)`", []string{"leader", "leader, term 3"}, leader},
		{"S1 (leader),1,1\nS2,1\nS3,1", "`S1 (leader, term 3)`", []string{"S1 (leader)", `"S1 (leader, term 3)"`}, leader},
		{"Server,1,2\nS1,1*,1\nS2,1\nS3,1\n", "`committed 2`", []string{"S3,1\n", "S3,1\ncommitted 1"}, three},
		{"\\begin{tabular}{lcc}\nS1$^*$ & 1$^{*}$ & 1 \\\\ S2 & 1 \\\\ S3 & 1\n\\end{tabular}", "`committed 2`", []string{`\begin`, "committed 1\n\\begin"}, three},
		{"S1: 11\nS2: 1 1\nS3: 1\nterm s1 2", "`1 1`", []string{"11", "1 1"}, "[[1 1] [1 1] [1]] map[s1:2]"},
		{"Server,Term,Log\nS1,3,1 1\nS2,3,1\nS3,3,1", "remove it", []string{"Term,", "", ",3", ""}, three},
		{"follower 1 1 1\nfollower 2 1\nfollower 3 1", "with a colon", []string{"r 1", "r 1:", "r 2", "r 2:", "r 3", "r 3:"}, three},
		{"index 1 2\n" + rows + "at 1s crash s1", "can't have a heading", []string{"index 1 2\n", ""}, three},
		{"index 1 2\nS1 (term 2): 1 1\nS2: 1 1\nS3: 1 2\n", "remove the terms that you stated", []string{" (term 2)", "", "S3: 1 2\n", "S3: 1 2\nterm s1 3\nterm s2 3"},
			"[[1 1] [1 1] [1 2]] map[s1:3 s2:3]"},
		{"index 1 2\nS1 (term 2): 1 1\nS2: 1\nS3: 1\nterm s1 3", "f:5:6: found \"s1\", but S1's row already says term 2", []string{" (term 2)", ""}, leader},
		{heading + "term s1 x", "f:5:9: found \"x\"", []string{" x", " 3"}, leader},
		{"Ann: 1 1\nBob: 1\n", "a cluster of 2 servers", []string{"Bob: 1", "Bob: 1\nCy: 1"}, three},
	} {
		if got := advice(c.text); !strings.Contains(got, c.advice) {
			t.Errorf("Parse(%q) says %q, want the advice %q in it", c.text, got, c.advice)
		}
		corrected := strings.NewReplacer(c.edits...).Replace(c.text)
		sc, err := script.Parse(strings.NewReader(corrected), "f")
		if err != nil {
			t.Errorf("after following the advice %q, Parse(%q) failed: %v", c.advice, corrected, err)
		} else if got := fmt.Sprint(sc.Config.Given.Logs, sc.Config.Given.Terms); got != c.want {
			t.Errorf("after following the advice %q, %q has the logs and current terms %s, want %s", c.advice, corrected, got, c.want)
		}
	}
}
