package grade

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
)

// The first graded test of exercise 5 belongs to step 7.
func TestAPageNamesTheFirstUnfinishedStep(t *testing.T) {
	slow.Test(t, "builds two programs")
	const exercise = "05-snapshots"
	const compacted = "if p.next < n.firstIndex() {"
	all := grade(t, Options{Exercises: []string{exercise}, Feedback: true, Dirs: []string{
		submit(t, "idle", map[string]int{exercise: 4}, nil),
		submit(t, "never-sends", map[string]int{exercise: 5}, replace(t, "replication.go", compacted, "if false {")),
	}})
	for i, step := range []int{1, 5} {
		want := []string{fmt.Sprintf("belongs to step %d ", step), "<pre>go run ./tests/exercises/05-snapshots next</pre>", "<pre>In the test "}
		expect.Contains(t, "the feedback page for the submission "+all[i].Name, pageOf(t, &all[i]), want...)
	}
}

const otherStep = "the cause may be in another step"

// The first test that fails is one of a cluster, in step 5 of exercise 3.
func TestAPageNamesTheStepOfAnEarlierExercise(t *testing.T) {
	slow.Test(t, "builds a program")
	const exercise = "03-persistence"
	const comparesLogs = "m.LastTerm > lastTerm || (m.LastTerm == lastTerm && m.LastIndex >= n.lastIndex())"
	comparesWithCommit := replace(t, "election.go", comparesLogs, "m.LastTerm > lastTerm || m.LastTerm == lastTerm && m.LastIndex >= n.commit")
	all := grade(t, Options{Exercises: []string{exercise}, Feedback: true, Dirs: []string{
		submit(t, "ann", map[string]int{exercise: 3}, comparesWithCommit),
	}})
	want := []string{"belongs to step 10 of exercise 2's README, “Do not elect", "costs points there too", "<span>step 10 of exercise 2</span>"}
	expectParts(t, "exercise 3's page for a voter that compares logs by its commit index", pageOf(t, &all[0]), want, []string{"belongs to step 5", otherStep})
}

func TestOnlyADirectFailureBlamesItsStep(t *testing.T) {
	exam := &catalog.All()[3]
	for _, c := range []struct {
		name   string
		undone *course.Undone
		blames bool
	}{
		{"only a secret seed fails", nil, false},
		{"a graded test fails", &course.Undone{Result: lab.Result{Name: "torn"}, Exercise: 3, Step: 4}, false},
		{"an indirect test fails", &course.Undone{Result: lab.Result{Name: "restores-log", Reason: "lost"}, Exercise: 3, Step: 4}, false},
		{"a direct test fails", &course.Undone{Result: lab.Result{Name: "restores-vote", Reason: "twice"}, Exercise: 3, Step: 4, Direct: true}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			k := task{name: exam.Name, exercise: exam}
			k.results = []lab.Result{{Name: "torn", Of: 3, Seed: 1, Reason: "lost"}, {Name: "alone", Of: 1, Points: 1, Passed: true}}
			k.undone = c.undone
			s := &Submission{Name: "ann"}
			s.add(&k)
			page := readable(pageOf(t, s))

			want, unwanted := otherStep, "may cause the failures below"
			if c.blames {
				want, unwanted = unwanted, want
			}
			expectParts(t, "the feedback page", page, []string{"belongs to step 4 ", want}, []string{unwanted})

			var terminal, class strings.Builder
			WriteText(&terminal, []Submission{*s})
			expect.Equal(t, "the terminal says that "+otherStep, strings.Contains(terminal.String(), otherStep), !c.blames)
			if err := writeClassReport(&class, review{all: []Submission{*s}}); err != nil {
				t.Fatalf("writing the class report: %v", err)
			}
			namesStep := c.undone != nil
			expect.Equal(t, "the class report says that "+otherStep, strings.Contains(class.String(), otherStep), namesStep && !c.blames)
		})
	}
}
