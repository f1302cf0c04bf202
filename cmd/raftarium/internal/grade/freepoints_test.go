package grade

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// expectFreePointsInManual checks the table of free points. idle has the solution of the preceding exercise
// in each folder.
func expectFreePointsInManual(t *testing.T, idle Submission) {
	t.Helper()
	manual, err := os.ReadFile("../../../../docs/grading.md")
	if err != nil {
		t.Fatalf("reading the manual: %v", err)
	}
	for _, e := range idle.Exercises {
		preceding := syllabus.Named(e.Name).Continues
		row := fmt.Sprintf("| %s | %s | %d of %d |", e.Name, preceding, e.Points, e.Of)
		if preceding != "" && !strings.Contains(string(manual), row) {
			t.Errorf("grading.md lacks the row %q: update its table of free points", row)
		}
	}
}

func TestOneTestBeyondTheBaselineIsOwnWork(t *testing.T) {
	results := func(points ...int) (list []lab.Result) {
		for _, p := range points {
			list = append(list, lab.Result{Points: p})
		}
		return list
	}
	baseline := results(5, 3, 0)
	for _, c := range []struct {
		name              string
		results, baseline []lab.Result
		want              pointsOrigin
	}{
		{"equal to the baseline", results(5, 3, 0), baseline, freePoints},
		{"below the baseline", results(0, 3, 0), baseline, freePoints},
		{"one test beyond it", results(0, 0, 1), baseline, ownWork}, // although it has fewer points
		{"no baseline", results(5, 3, 0), nil, unknownOrigin},
	} {
		names := map[pointsOrigin]string{ownWork: "own work", freePoints: "free points", unknownOrigin: "unknown"}
		expect.Equal(t, "origin of the points ("+c.name+")", names[originOf(c.results, c.baseline)], names[c.want])
	}
}

// Two students have only copied the published solution of exercise 6, and one has handed in ours of exercise 7.
func TestFreePointsAndEqualCodeAreReportedOnlyToTheTeacher(t *testing.T) {
	slow.Test(t, "builds four programs")
	const exercise = "07-exactly-once"
	pages := t.TempDir()
	var out, diag strings.Builder
	cmd := Command()
	cmd.SetOut(&out)
	cmd.SetErr(&diag)
	cmd.SetArgs([]string{
		"--exercise", exercise, "--scenarios", t.TempDir(), "--json", "--feedback", pages,
		submit(t, "ann", map[string]int{exercise: 6}, nil),
		submit(t, "bo", map[string]int{exercise: 6}, nil),
		submit(t, "cy", map[string]int{exercise: 7}, nil),
	})
	runErr := cmd.ExecuteContext(t.Context()) // it reports the lost points

	expectParts(t, "the teacher's notes (ann and bo copied exercise 6, and cy our solution to 7)", oneLine(diag.String()), []string{
		`copying: 07-exactly-once: "cy" our solution to 07-exactly-once only free points`,
		`points count: "ann": 07-exactly-once: `, `points "bo": 07-exactly-once: `,
	}, []string{`"cy":`, "note:"})
	for _, name := range []string{"ann", "cy"} {
		page, err := os.ReadFile(filepath.Join(pages, name+".html"))
		if err != nil {
			t.Fatalf("reading %s's page: %v (grade returned %v)", name, err, runErr)
		}
		expectParts(t, name+"'s page and the JSON report", string(page)+out.String(), nil, []string{"our solution", "free points", "equal code"})
	}
}
