package grade

import (
	"fmt"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// An exercise that continues another one has free points: the unchanged solution of that exercise already
// passes some of its tests. These tests depend on the seeds and on a teacher's edits, so each grading finds them
// by grading our solution like a submission: see [builder.markFreePoints].

// origin says where the points of an exercise come from.
type origin int

const (
	ownWork       origin = iota // not all of them are free
	freePoints                  // all of them are free
	unknownOrigin               // our solution could not be graded
)

// mayHaveOnlyFreePoints reports whether a task continues an exercise, and has some but not all points.
func (t *task) mayHaveOnlyFreePoints() bool {
	points, of := lab.Sum(t.results)
	return t.exercise != nil && syllabus.Named(t.name).Continues != "" && points > 0 && points < of
}

// originOf compares the results of a submission with those of the baseline, which is nil if it has none.
func originOf(results, baseline []lab.Result) origin {
	if baseline == nil {
		return unknownOrigin
	}
	for i := range results {
		if results[i].Points > baseline[i].Points {
			return ownWork
		}
	}
	return freePoints
}

// onlyFreePoints returns the submissions that have an exercise whose points are all free.
func (l secondLook) onlyFreePoints() (items []string) {
	for i := range l.all {
		lines := ""
		for _, e := range l.all[i].Exercises {
			if e.origin == freePoints {
				lines += fmt.Sprintf("\n%s: %s", e.Name, score(e.Points, e.Of, e.NotGraded))
			}
		}
		if lines != "" {
			items = append(items, l.label(i)+":"+lines)
		}
	}
	return items
}
