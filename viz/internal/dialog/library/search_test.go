package library

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/builtin"
)

func TestTheTitleOfTheResultsMarksAPoorMatch(t *testing.T) {
	const closest = "No direct answer. Closest:"
	l := New(nil, "")
	for query, poor := range map[string]bool{"what is a term": false, "leader metrics in Grafana": true} {
		switch title := l.results(query).Title; {
		case poor && title != closest:
			t.Errorf("the results of the off-topic query %q have the title %q, want %q", query, title, closest)
		case !poor && title == closest:
			t.Errorf("the results of %q have the title %q, want that of a direct answer", query, title)
		}
	}
}

// withDemonstrations returns a library of files, set up as in the page.
func withDemonstrations(files ...scenarios.Scenario) *Library {
	code := builtin.Code()
	catalog := rulelesson.Catalog{Rules: code.Rules(), Text: rulelesson.For}
	l := New(files, "")
	l.FindUnlisted = catalog.Find
	return &l
}

func namesFound(l *Library, query string) (names []string) {
	for _, file := range l.results(query).Scenarios {
		names = append(names, file.Name)
	}
	return names
}

func wantFound(t *testing.T, l *Library, query, name string) {
	t.Helper()
	found := l.results(query).Scenarios
	i := slices.IndexFunc(found, func(s scenarios.Scenario) bool { return s.Name == name })
	if i < 0 {
		t.Errorf("%q finds %q, want %s among them", query, namesFound(l, query), name)
		return
	}
	linked, err := l.Find(name)
	if err != nil {
		t.Fatalf("opening %s by name: %v", name, err)
	}
	expect.Equal(t, "the text that the result "+name+" opens", found[i].Text, linked.Text)
}

func TestTheSearchFindsADemonstrationByItsRuleAndItsDamage(t *testing.T) {
	l := withDemonstrations()
	for _, rule := range slow.OneIn(4, rulelesson.Names()) {
		wantFound(t, l, rule, rulelesson.FileName(rule))
	}
	for _, file := range slow.OneIn(4, rulelesson.Files()) {
		wantFound(t, l, file.Summary(), file.Name)
	}
}

func TestTheSearchOmitsDemonstrationsOfRulesThatTheCodeLacks(t *testing.T) {
	l := New(nil, "")
	l.FindUnlisted = (&rulelesson.Catalog{Text: rulelesson.For}).Find
	if found := namesFound(&l, "session-table"); slices.Contains(found, "without-session-table") {
		t.Errorf("for code with no rules, \"session-table\" finds %q, want no demonstration", found)
	}
}

func TestTheSearchFindsEachCaseByItsTitleAndItsReport(t *testing.T) {
	l := withDemonstrations()
	for _, file := range cases.All() {
		wantFound(t, l, file.Heading(), file.Name)
		wantFound(t, l, cases.Report(&file), file.Name)
	}
}

func TestTheLibraryRevealsOnlyACasesTitleAndReport(t *testing.T) {
	file := scenarios.New("mine", "# Apple\n# topic: "+cases.Topic+"\n# keywords: cherry\n# damson\nat 1s note banana\nat 2s note snapshot")
	l := withDemonstrations(file)
	for query, want := range map[string][]string{"apple": {"mine"}, "banana": {"mine"}, "cherry": nil, "damson": nil, "snapshot": nil} {
		expect.DeepEqual(t, "the results for "+query, namesFound(l, query), want)
	}
	l.thumbnails.view(&file)
	expect.Equal(t, "a case's thumbnail is being computed", l.ThumbnailsPending(), false)
}

func TestEachCommonQuestionStillComesFirstInThePage(t *testing.T) {
	l := withDemonstrations()
	for _, q := range scenarios.Questions() {
		found := l.results(q.Text)
		if len(found.Answers) == 0 {
			t.Errorf("%q finds no answer, want its own", q.Text)
			continue
		}
		expect.Equal(t, "the first question found for "+q.Text, found.Answers[0].Question.Text, q.Text)
		if q.Scenario != "" {
			expect.Equal(t, "the first tile for "+q.Text, found.Scenarios[0].Name, q.Scenario)
		}
	}
}

func TestAMatchingLessonComesBeforeDemonstrationsAndCases(t *testing.T) {
	l := withDemonstrations()
	expect.Equal(t, "the first result", namesFound(l, "Can a command be applied twice?")[0], "lesson-8")

	queries := []string{"Can a command be applied twice?", "Can a command be applied", "lost write"}
	for _, file := range slow.OneIn(4, slices.Concat(rulelesson.Files(), cases.All())) {
		queries = append(queries, file.Summary())
	}
	isExtra := func(name string) bool { return strings.HasPrefix(name, "without-") || strings.HasPrefix(name, "case-") }
	for _, query := range queries {
		found := namesFound(l, query)
		firstExtra := slices.IndexFunc(found, isExtra)
		for _, m := range l.index.index.Rank(query) {
			isMatchingLesson := m.Scenario != nil && m.Scenario.Lesson() && !m.Partial
			if isMatchingLesson && firstExtra >= 0 && slices.Index(found, m.Scenario.Name) > firstExtra {
				t.Errorf("%q finds %q, want %s before %s", query, found, m.Scenario.Name, found[firstExtra])
			}
		}
	}
}

func TestADemonstrationOrCaseComesFirstIfTheQueryNamesIt(t *testing.T) {
	l := withDemonstrations()
	for _, file := range slow.OneIn(4, slices.Concat(rulelesson.Files(), cases.All())) {
		expect.Equal(t, "the first result for "+file.Name, namesFound(l, file.Name)[0], file.Name)
	}
	for _, file := range cases.All() {
		expect.Equal(t, "the first result for "+file.Heading(), namesFound(l, file.Heading())[0], file.Name)
	}
}

func TestANumberFindsItsLessonPuzzleOrCase(t *testing.T) {
	l := withDemonstrations()
	for kind, series := range map[string][]scenarios.Scenario{"lesson ": l.Lessons, "Puzzle ": l.Puzzles, "case": cases.All()} {
		for i, file := range series {
			query := kind + strconv.Itoa(i+1)
			expect.DeepEqual(t, "the files found for "+query, namesFound(l, query), []string{file.Name})
			expect.Len(t, "the answers above the file found for "+query, l.results(query).Answers, 0)
		}
	}
	_, found := l.numbered("lesson 99")
	expect.Equal(t, "lesson 99 exists", found, false)
}
