package catalog_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/syllabus"
)

// headStart describes what a student gets from `start --from reference`.
type headStart struct {
	file    string   // holds the empty methods that the student fills in
	skipped string   // the steps that need no code
	partly  string   // a step that is largely written
	code    []string // the lines, outside file, that do those steps
}

var headStarts = map[string]headStart{
	"02-replication": {file: "replication.go", skipped: "steps 10 and 11", code: []string{
		"LastIndex: n.lastIndex(), LastTerm: n.termAt(n.lastIndex())",
		"m.LastTerm > lastTerm || (m.LastTerm == lastTerm && m.LastIndex >= n.lastIndex())",
	}},
	"03-persistence": {file: "persistence.go", skipped: "step 5", code: []string{"n.term, n.vote = term, raft.None n.stateChanged()"}},
	"04-backup":      {file: "backup.go"},
	"05-snapshots": {file: "snapshots.go", skipped: "step 4", partly: "step 1", code: []string{
		"m.PrevIndex < n.firstIndex()-1", "e.Index < n.firstIndex() ||", "n.log[i-n.firstIndex()]",
	}},
	"07-exactly-once": {file: "sessions.go", partly: "step 3", code: []string{"State: s.sessions.appendState("}},
	"08-reads":        {file: "reads.go", partly: "step 4", code: []string{"Round: n.currentRound()", "= m.PrevIndex, m.Round"}},
	"09-membership":   {file: "membership.go", partly: "step 10", code: []string{"Config: n.configAt(ev.Index)", "Config: s.Config", "Config: m.Config"}},
}

// column returns the entry in the last column of the manual's table of free points.
func (h headStart) column() string {
	var parts []string
	if h.skipped != "" {
		parts = append(parts, h.skipped)
	}
	if h.partly != "" {
		parts = append(parts, "part of "+h.partly)
	}
	return strings.Join(parts, ", and ")
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

var quotedName = regexp.MustCompile("`(\\w+)`")

func TestTheTextsSayWhatTheReferenceHasAlreadyDone(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/grading.md")
	if err != nil {
		t.Fatalf("reading the manual: %v", err)
	}
	for _, e := range syllabus.All() {
		if e.Continues == "" {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			want := headStarts[e.Name]
			files, err := course.Reference(e.Number())
			if err != nil {
				t.Fatalf("reading the starting files: %v", err)
			}
			expect.Contains(t, "the starting file "+want.file, string(files[want.file]), fmt.Sprintf("exercise %d", e.Number()))
			otherFiles := ""
			for name, text := range files {
				if name != want.file {
					otherFiles += oneLine(string(text))
				}
			}
			expect.Contains(t, "the other starting files", otherFiles, want.code...)

			_, note, _ := strings.Cut(readme(t, e.Name), "`start --from reference`")
			note, _, _ = strings.Cut(note, "\n\n")
			note = oneLine(note)
			phrases := []string{"`" + want.file + "`", "You still need every step"}
			if want.skipped != "" {
				phrases[1] = "You can skip " + want.skipped
			}
			if want.partly != "" {
				phrases = append(phrases, "part of "+want.partly+" is done")
			}
			expect.Contains(t, "the README's note on the reference", note, phrases...)
			for _, name := range quotedName.FindAllStringSubmatch(note, -1) {
				expect.Contains(t, "the code that the note describes", otherFiles, name[1])
			}

			row := regexp.MustCompile(`(?m)^\| ` + e.Name + ` \|.*\|(.*)\|$`).FindStringSubmatch(string(manual))
			if row == nil {
				t.Fatal("the table of free points in grading.md has no row for this exercise")
			}
			expect.Equal(t, "the last column of the table of free points", strings.TrimSpace(row[1]), want.column())
		})
	}
}

// messageExample matches a literal of a Raft message, or code that sets the outcome of a reply.
var messageExample = regexp.MustCompile("(?m)raft\\.(RequestVote|AppendEntries|InstallSnapshot)(Reply)?\\{.*$|`[^`\n]*(Success|Granted): [^`\n]*`")

// A student who copies a message without its term sends term 0, which every server ignores or refuses.
func TestEachExampleOfAMessageHasItsTerm(t *testing.T) {
	for _, e := range slices.DeleteFunc(syllabus.All(), func(e syllabus.Entry) bool { return e.Kind != syllabus.Raft }) {
		for _, example := range messageExample.FindAllString(readme(t, e.Name), -1) {
			expect.Contains(t, "an example in the README of "+e.Name, example, "{Term: ")
		}
	}
}
