package docs

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func scenarioLink(name string) string {
	return fmt.Sprintf("[%s](../scenarios/%[1]s.txt)", name)
}

// invitation returns the sentence that leads from an answer to its scenario. A run without a rule of
// safety seems to contradict the answer, so the sentence names that rule.
func invitation(name string) string {
	file, _ := scenarios.Find(name)
	sc, err := script.Parse(strings.NewReader(file.Text), name)
	if err != nil {
		panic(fmt.Sprintf("parsing the scenario %q that an answer links to: %v", name, err))
	}
	code := builtin.Code()
	for _, rule := range code.Rules() {
		broken := rule.Kind == raft.Safety && slices.Contains(sc.Config.Without, rule.Name)
		if broken && !file.Lesson() {
			return fmt.Sprintf("Watch what goes wrong without the rule `%s` in %s.\n", rule.Name, scenarioLink(name))
		}
	}
	return "Watch it in " + scenarioLink(name) + ".\n"
}

// questionSections returns a section for each subject, in the order of their first questions.
func questionSections() (text string) {
	var subjects []string
	sections := map[string]string{}
	for _, q := range scenarios.Questions() {
		if sections[q.Subject] == "" {
			subjects = append(subjects, q.Subject)
		}
		sections[q.Subject] += fmt.Sprintf("### %s\n\n%s\n", q.Text, q.Answer)
		if q.Scenario != "" {
			sections[q.Subject] += invitation(q.Scenario)
		}
		sections[q.Subject] += "\n"
	}
	for _, subject := range subjects {
		text += "## " + subject + "\n\n" + sections[subject]
	}
	return text
}

func lessonTable(t *testing.T) string {
	table := "| lesson | subject | it teaches |\n|---|---|---|\n"
	for _, s := range scenarios.Library() {
		if !s.Lesson() {
			continue
		}
		if s.Teaches() == "" {
			t.Errorf("%s lacks a line like `# teaches: A commit needs a majority.`", s.File())
		}
		table += fmt.Sprintf("| %s | %s | %s |\n", scenarioLink(s.Name), cell(s.Heading()), cell(s.Teaches()))
	}
	return table
}

func TestTheQuestionsPageIsUpToDate(t *testing.T) {
	const page = root + "/docs/reference/questions.md"
	data, err := os.ReadFile(page)
	if err != nil {
		t.Fatalf("reading the questions page: %v", err)
	}
	text := string(data)
	for name, table := range map[string]string{"questions": questionSections(), "lessons": lessonTable(t)} {
		begin, end := "<!-- begin "+name+" -->\n", "<!-- end "+name+" -->"
		before, rest, _ := strings.Cut(text, begin)
		_, after, found := strings.Cut(rest, end)
		if !found {
			t.Fatalf("%s has no place for generated text, want the marker %q followed by %q", page, begin, end)
		}
		text = before + begin + table + end + after
	}
	if text == string(data) {
		return
	}
	if !*update {
		t.Fatalf("docs/reference/questions.md differs from the program; regenerate it: go test ./tests/internal/docs -update\n%s",
			firstDifference(string(data), text))
	}
	if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
		t.Fatalf("updating the page: %v", err)
	}
}
