package script_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// logStyle is a way to print logs.
type logStyle struct {
	name string
	// exact styles must give the same logs. The others may also be refused, or get a remark.
	exact      bool
	head, foot string
	// row is a format for the number of the server, its letter and its entries.
	row, border string
	// padded rows have an empty cell for each index beyond the log. Other empty logs are "-".
	padded bool
	entry  func(log []raft.Term, i int) string // the default is the term
}

func termDotNumber(log []raft.Term, i int) string {
	return fmt.Sprintf("%d.%d", log[i], i-slices.Index(log, log[i])+1)
}

func entryFormat(format string) func([]raft.Term, int) string {
	return func(log []raft.Term, i int) string { return fmt.Sprintf(format, log[i], i+1) }
}

var logStyles = []logStyle{
	{name: "rows", exact: true, row: "S%[1]d: %[3]s", border: " "},
	{name: "title and question", exact: true, head: "Question 3 (5 points)\n\n", foot: "# Are these logs possible?\n", row: "Server %[1]d: %[3]s", border: "  "},
	{name: "letters", exact: true, head: "index 1 2 3 4\n", row: "(%[2]c)   %[3]s", border: " "},
	{name: "lists", exact: true, row: "S%[1]d = [%[3]s]\r", border: ", "},
	{name: "no labels", exact: true, row: "%[3]s", border: " "},
	{name: "copied sheet", exact: true, row: "S%[1]d\t%[3]s", border: "\t", padded: true},
	{name: "copied sheet without labels", exact: true, row: "%[3]s", border: "\t", padded: true},
	{name: "CSV", exact: true, head: "Server,1,2,3,4\n", row: "S%[1]d,%[3]s", border: ",", padded: true},
	{name: "CSV without labels", exact: true, row: "%[3]s", border: ";", padded: true},
	{name: "CSV in quotes", exact: true, row: `"S%[1]d","%[3]s"`, border: `","`, padded: true},
	{name: "CSV in quotes with a heading", exact: true, head: "\ufeff" + `"Server";"1";"2";"3";"4"` + "\r\n", row: `"S%[1]d";"%[3]s"` + "\r", border: `";"`, padded: true},
	{name: "CSV in quotes without labels", exact: true, row: `"%[3]s"`, border: `","`, padded: true},
	{name: "CSV with labels in quotes", exact: true, row: `"S%[1]d",%[3]s`, border: ",", padded: true},
	{name: "Markdown", exact: true, head: "| | 1 | 2 | 3 | 4 |\n|---|---|---|---|---|\n", row: "| S%[1]d | %[3]s |", border: " | ", padded: true},
	{name: "short rule", exact: true, head: "| | 1 | 2 | 3 | 4 |\n|--|--|--|--|--|\n", row: "| S%[1]d | %[3]s |", border: " | ", padded: true},
	{name: "centred columns", exact: true, head: "|Node|1|2|3|4|\n|:-:|:-:|:-:|:-:|:-:|\n", row: "|S%[1]d|%[3]s|", border: "|", padded: true},
	{name: "boxes", exact: true, head: "+--+--+\n", foot: "+--+--+\n", row: "| S%[1]d | %[3]s |", border: " | ", padded: true},
	{name: "TERM.NUMBER", exact: true, row: "S%[1]d: %[3]s", border: " ", entry: termDotNumber},
	{name: "TERM.INDEX", exact: true, row: "S%[1]d: %[3]s", border: " ", entry: entryFormat("%d.%d")},
	{name: "full stops", exact: true, row: "S%[1]d: %[3]s.", border: ", "},
	{name: "commands in parentheses", exact: true, row: "S%[1]d: %[3]s", border: " ", entry: entryFormat("%d(x=%d)")},
	{name: "remarks", exact: true, row: "S%[1]d (follower): %[3]s", border: " "},

	{name: "pairs", row: "S%[1]d: %[3]s", border: " ", entry: entryFormat("(%[2]d,%[1]d)")},
	{name: "INDEX.TERM", row: "S%[1]d: %[3]s", border: " ", entry: entryFormat("%[2]d.%[1]d")},
	{name: "commands", row: "S%[1]d: %[3]s", border: " ", entry: entryFormat("%d:x%d")},
	{name: "digits", row: "S%[1]d: %[3]s"},
	{name: "heading without labels", head: "1 2 3 4\n", row: "%[3]s", border: " "},
	{name: "heading from 7", head: "    7 8 9 10\n", row: "S%[1]d: %[3]s", border: " "},
	{name: "log and term in quotes", row: `"S%[1]d","%[3]s,","9"`, border: ","},
	{name: "column of terms", head: "Server,Term,Log\n", row: "S%[1]d,9,%[3]s", border: " "},
}

const longestLog = 4

func (s logStyle) print(logs [][]raft.Term) string {
	text := s.head
	for k, log := range logs {
		var cells []string
		for i, term := range log {
			if s.entry == nil {
				cells = append(cells, fmt.Sprint(term))
			} else {
				cells = append(cells, s.entry(log, i))
			}
		}
		if s.padded {
			cells = append(cells, make([]string, longestLog-len(log))...)
		} else if cells == nil {
			cells = []string{"-"}
		}
		text += fmt.Sprintf(s.row, k+1, 'a'+k, strings.Join(cells, s.border)) + "\n"
	}
	return text + s.foot
}

// printableLogs returns three or five logs. The first and the last have entries, because an empty row of a
// sheet counts only between others.
func printableLogs(r *rand.Rand) (logs [][]raft.Term) {
	n := 3 + 2*r.IntN(2)
	for k := range n {
		length := r.IntN(longestLog + 1)
		if k == 0 || k == n-1 {
			length = max(length, 2)
		}
		var log []raft.Term
		for term := raft.Term(1 + r.IntN(2)); len(log) < length; term += raft.Term(r.IntN(2)) {
			log = append(log, term)
		}
		logs = append(logs, log)
	}
	return logs
}

// The rule: no style changes the logs in silence, in a file or in the editor.
func TestNoLogStyleIsSilentlyMisread(t *testing.T) {
	for seed := range uint64(slow.Count(8, 500)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			logs := printableLogs(rand.New(rand.NewPCG(seed, 47)))
			for _, s := range logStyles {
				text := s.print(logs)
				judge := func(place string, got [][]raft.Term, remarks []string, err error) {
					switch {
					case place == "ReadLogs" && strings.Contains(fmt.Sprint(err), "could "): // a guess, which only a run accepts
					case err != nil && s.exact:
						t.Fatalf("%s refuses the supported style %q: %v\n%s", place, s.name, err, text)
					case err != nil || fmt.Sprint(got) == fmt.Sprint(logs):
					case s.exact:
						t.Fatalf("%s reads the style %q as %v (remarks %q), want %v:\n%s", place, s.name, got, remarks, logs, text)
					case len(remarks) == 0:
						t.Fatalf("%s silently reads the style %q as %v, want %v, a remark or an error:\n%s", place, s.name, got, logs, text)
					}
				}
				pasted, err := script.ReadLogs(text)
				judge("ReadLogs", pasted.Given.Logs, pasted.Remarks, err)
				if sc, err := script.Parse(strings.NewReader(text), "f"); err != nil {
					judge("Parse", nil, nil, err)
				} else {
					judge("Parse", sc.Config.Given.Logs, sc.Remarks(), nil)
				}
			}
		})
	}
}

func TestLabelsAndHolesDecideWhetherLogsArePossible(t *testing.T) {
	const figure7 = `leader for term 8: 1 1 1 4 4 5 5 6 6 6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`
	for _, c := range []struct {
		name, text string
		possible   bool
		reason     string
	}{
		{"Figure 7", figure7, true, "also possible that S1 leads term 8"},
		{"leader behind one follower", "leader for term 3: 1\n(a) 1 2\n(b) 1", true, "also possible that S1 leads term 3"},
		{"leaders of two terms", "S1 (leader, term 1): 1 1\nS2 (leader, term 2): 1 2\nS3: 1", true, "S1 leads term 1 and S2 leads term 2"},
		{"followers need a later term", "leader for term 3: 1 1\n(a) 1 1\n(b) 1 2", true, "if S2 and S3 are in term 3"},
		{"leader behind a majority", "leader for term 3: 1\n(a) 1 2\n(b) 1 2", false, "S2 and S3 had a more up-to-date log"},
		{"leader's term in its own line", "S1 (leader): 1\nS2: 1 2\nS3: 1 2\nterm s1 3", false, "impossible that S1 leads term 3"},
		{"leader lacks its own entry", "S1 (leader, term 2): 1 2\nS2: 1 2 2\nS3: 1", false, "lacks the entry from that term that S2 has at index 3"},
		{"two leaders of one term", "S1 (leader, term 2): 1\nS2 (leader, term 2): 1\nS3: 1", false, "cannot both lead term 2"},
		{"no voter reached the term", "S1 (leader, term 3): 1\nS2 (term 2): 1\nS3 (term 2): 1", false, "only S1 reached term 3"},
		{"hole in a log", "servers 3\nlog s1 1,,2\nlog s2 1\nlog s3 1", false, "can't have gaps"},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := parse(t, c.text)
			o, err := sc.Origin()
			if err != nil {
				t.Fatalf("%q: Origin failed: %v", c.text, err)
			}
			expect.Equal(t, fmt.Sprintf("Origin().Possible for %q", c.text), o.Possible, c.possible)
			expect.Equal(t, fmt.Sprintf("Origin().Impossible for %q", c.text), o.Impossible, !c.possible)
			expect.Contains(t, fmt.Sprintf("Origin().Reason for %q", c.text), o.Reason, c.reason)
			pasted, err := script.ReadLogs(c.text)
			if err != nil && c.possible {
				t.Fatalf("ReadLogs(%q) failed: %v", c.text, err)
			}
			if !c.possible {
				expect.Contains(t, fmt.Sprintf("warnings of Parse(%q)", c.text), strings.Join(sc.Warnings(), " "), c.reason)
				if err == nil { // the editor keeps the labels, and asks about the table that it writes
					again, _ := parse(t, pasted.Premises.Table(pasted.Given, len(pasted.Given.Logs))).Origin()
					err = errors.New(again.Reason)
				}
				expect.Contains(t, fmt.Sprintf("the objection to ReadLogs(%q)", c.text), err.Error(), c.reason)
			}
		})
	}
}
