package grade

import (
	"fmt"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// When an exercise builds on an earlier one, the earlier solution already passes some of its tests. Those are its free
// points. They depend on the seeds and on the teacher's edits, so [builder.markFreePoints] finds them each time by
// grading our earlier solution.

// pointsOrigin says whether an exercise's points are all free.
type pointsOrigin int

const (
	ownWork       pointsOrigin = iota // some were earned
	freePoints                        // all are free
	unknownOrigin                     // our solution could not be graded
)

// mayHaveOnlyFreePoints reports whether the exercise builds on another and has a partial score.
func (t *task) mayHaveOnlyFreePoints() bool {
	points, of := lab.Sum(t.results)
	return t.exercise != nil && syllabus.Named(t.name).Continues != "" && points > 0 && points < of
}

// originOf compares a submission's results with the baseline, which is nil if unavailable.
func originOf(results, baseline []lab.Result) pointsOrigin {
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

// onlyFreePoints lists the submissions that scored only free points in some exercise.
func (r review) onlyFreePoints() (items []string) {
	for i := range r.all {
		lines := ""
		for _, e := range r.all[i].Exercises {
			if e.origin == freePoints {
				lines += fmt.Sprintf("\n%s: %s", e.Name, score(e.Points, e.Of, e.NotGraded))
			}
		}
		if lines != "" {
			items = append(items, r.label(i)+":"+lines)
		}
	}
	return items
}
