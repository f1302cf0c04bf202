package grade

import (
	"fmt"
	"html"
	"io"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
)

func classReportOf(t *testing.T, r review) string {
	t.Helper()
	var page strings.Builder
	if err := writeClassReport(&page, r); err != nil {
		t.Fatalf("writing the class report: %v", err)
	}
	return page.String()
}

func TestALargeClassReportOpensWithItsOverview(t *testing.T) {
	exam := &catalog.All()[1]
	all := make([]Submission, 200)
	for i := range all {
		all[i].Name = fmt.Sprint("student", i)
		results := []lab.Result{{Name: "hunt", Of: 1, Seed: 1}, {Name: "stays", Of: 1, Seed: 1}, {Name: "timer", Of: 1, Seed: 1}}
		if i%4 > 0 {
			results[2] = lab.Result{Name: "timer", Points: 1, Of: 1, Passed: true}
		}
		all[i].add(&task{name: election, exercise: exam, results: results})
	}

	overview, details, _ := strings.Cut(classReportOf(t, review{all: all}), "<h2>Details")

	expect.Contains(t, "the overview", overview, "200 graded · median 1 of 3 points · 0 with full marks", "Needs a second look (50)")
	expect.Equal(t, "rows in the class's table", strings.Count(overview, `<tr><td class="text">`), 200)
	_, common, _ := strings.Cut(overview, "<h2>Most common")
	common, _, _ = strings.Cut(common, "All grades</h2>")
	expect.DeepEqual(t, "the common failures", captures(regexp.MustCompile(`<b>(\w+)</b>`), common), []string{"150", "stays", "50", "timer"})
	expect.Equal(t, "folded students", len(captures(regexp.MustCompile(`<details class="student" id="(\w+)">`), details)), 200)
}

func TestStudentsWhoFailTheSameTestAreCountedByTheirStep(t *testing.T) {
	asks := &course.Undone{Exercise: 1, Step: 3, StepTitle: "Ask", Result: lab.Result{Name: "asks"}}
	appends := &course.Undone{Exercise: 2, Step: 2, StepTitle: "Append", Result: lab.Result{Name: "appends"}}
	exam := &catalog.All()[2]
	var all []Submission
	for i, undone := range []*course.Undone{asks, appends, appends} {
		s := Submission{Name: fmt.Sprint("student", i)}
		s.add(&task{name: exam.Name, exercise: exam, findings: findings{undone: undone}, results: []lab.Result{{Name: "hunt", Of: 1, Seed: 1}}})
		all = append(all, s)
	}

	overview, _, _ := strings.Cut(classReportOf(t, review{all: all}), "<h2>Details")

	_, common, _ := strings.Cut(overview, "<h2>Most common")
	want := []string{"2", "Step 2, “Append”", "1", "Step 3 of exercise 1, “Ask”"}
	expect.DeepEqual(t, "the common failures", captures(regexp.MustCompile(`<b>(.+?)</b>`), common), want)
}

func TestTheDetailsGiveAnExercisesReasonOnce(t *testing.T) {
	s := Submission{Name: "ann"}
	s.add(&task{name: election, results: catalog.All()[1].Unplayed(unchanged)})

	_, details, _ := strings.Cut(classReportOf(t, review{all: []Submission{s}}), "<h2>Details")

	expect.Equal(t, "mentions of the unchanged skeleton", strings.Count(details, unchanged), 1)
}

func TestOnlyTheClassReportHasSecretSeeds(t *testing.T) {
	const seed = 987654
	s := Submission{Name: "ann", redactor: newRedactor("ann", []uint64{seed})}
	s.add(&task{name: election, results: []lab.Result{{Name: "stays", Of: 1, Seed: seed, Replay: "try seed987654.raft", Scenario: "seed 987654"}}})

	expect.Contains(t, "the class report", classReportOf(t, review{all: []Submission{s}}), "used seed 987654.", "try seed987654.raft", "<pre>seed 987654")
	expectParts(t, "the feedback page", pageOf(t, &s), nil, []string{"987654"})
}

func TestTheClassReportEscapesStudentsText(t *testing.T) {
	const text = `"><blink>`
	all := []Submission{{Name: text, student: gradebook.Owner{Name: text + "!"}}, {Name: text + "2", Unusable: text}, {Name: text + "3"}}
	all[0].add(&task{name: election, warnings: []string{text}, results: []lab.Result{
		{Name: text, What: text, Of: 1, Seed: 1, Reason: text, Replay: text, Scenario: text, Link: "javascript:" + text},
	}})
	all[2].add(&task{name: election, results: []lab.Result{{Of: 1, Reason: text}}})

	expectParts(t, "the class report", classReportOf(t, review{all: all}), []string{"&lt;blink&gt;"}, []string{"<blink", "javascript:"})
}

func TestTheClassReportHasTheTerminalsReview(t *testing.T) {
	const table = "Identifier,Full name,Grade,Maximum grade,Last modified (grade)\n" +
		"Participant 1,Ann,50,100,-\nParticipant 2,Bo,,100,-\nParticipant 3,Cy,,100,-\nParticipant 4,Di,,100,-\nParticipant 5,Ed,,100,-\n"
	all := []Submission{
		copyOf("Ann_1_assignsubmission_file", election, 30, ownWork), copyOf("Bo_2_assignsubmission_file", election, 30, ownWork),
		scored("Cy_3_assignsubmission_file", 0), scored("Di_4_assignsubmission_file", 20), scored("Flo_9_assignsubmission_file", 20),
	}
	r := review{all: all, roster: rosterOf(t, table, gradebook.Columns{}, all...)}
	if err := r.roster.save(filepath.Join(t.TempDir(), "graded.csv"), all, nil, io.Discard); err != nil {
		t.Fatalf("saving the gradebook: %v", err)
	}
	var terminal strings.Builder
	r.write(&terminal)

	page := strings.ToLower(html.UnescapeString(classReportOf(t, r)))

	for line := range strings.Lines(strings.ToLower(terminal.String())) {
		expect.Contains(t, "the class report", page, strings.Trim(strings.TrimPrefix(line, "warning:"), " .:\n"))
	}
	expect.DeepEqual(t, "the tags", reviewTags(r), [][]reviewTag{{tagEqualCode}, {tagEqualCode}, {tagCheck}, nil, {tagUncertain}})
}

func TestAReportHasItsDateButALaterDateNeedsNoCopy(t *testing.T) {
	all := classWith([]string{"ann"}, []string{election}, 1)

	earlier := classReportOf(t, review{all: all, date: "1 March 2027"})
	later := classReportOf(t, review{all: all, date: "2 March 2027"})

	expect.Contains(t, "the report", earlier, "Graded on 1 March 2027")
	expect.Equal(t, "the loss from grading again a day later", lostCoverage(reportCoverage)([]byte(earlier), []byte(later)), noLoss)
}
