package shell

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
)

// timedLessons returns two lessons whose tasks have no moves, as a teacher may write them. The user acts
// with the usual controls while time runs. The first task is about logs, and the second about clients.
func timedLessons(t testing.TB) (list []scenarios.Scenario) {
	t.Helper()
	for _, name := range []string{"timed-4", "timed-9"} {
		list = append(list, scenarios.New(name, readTestdata(t, name+".txt")))
	}
	return list
}

func readTestdata(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatalf("reading the test data: %v", err)
	}
	return strings.ReplaceAll(string(text), "\r", "")
}

// openTimed opens an address in a course of the timed lessons.
func openTimed(t *testing.T, size draw.Point, address string) *rig {
	t.Helper()
	r := openWith(t, size, Options{Library: timedLessons(t)})
	r.OpenAddress(address, true)
	return r
}

// openTask opens the task of a timed lesson.
func openTask(t *testing.T, size draw.Point, address string) *rig {
	t.Helper()
	r := openTimed(t, size, address)
	r.Apply(navigation.GoToStop(len(r.guide.Stops()) - 1))
	r.settle()
	return r
}

func TestATaskWithoutMovesIsSolvedByActions(t *testing.T) {
	for _, sc := range timedLessons(t) {
		t.Run(sc.Name, func(t *testing.T) {
			r := openTask(t, wide, "open="+sc.Name)
			r.solve(r.guide.Current())
			if !r.progress.Lessons[sc.Name].Done {
				t.Errorf("after playing the solution, the lesson's progress is %+v, want Done", r.progress.Lessons[sc.Name])
			}
		})
	}
}
