package grade

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// An exercise that continues another one has free points: the unchanged solution of that exercise already
// passes some of its tests. These tests depend on the seeds and on a teacher's edits, so each grading finds them
// by grading our solution like a submission.

// origin says where the points of an exercise come from.
type origin int

const (
	ownWork       origin = iota // not all of them are free
	freePoints                  // all of them are free
	unknownOrigin               // our solution could not be graded
)

// markFreePoints sets the origin of each graded task whose points may all be free.
func (b *builder) markFreePoints(ctx context.Context, o Options, tasks []task) {
	byExercise := map[string][]*task{}
	for i := range tasks {
		if t := &tasks[i]; t.mayHaveOnlyFreePoints() {
			byExercise[t.name] = append(byExercise[t.name], t)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(byExercise)) {
		baseline, err := b.baseline(ctx, byExercise[name][0].exercise, o.Seeds)
		if err != nil && o.Noted != nil && ctx.Err() == nil {
			o.Noted("our solution of "+syllabus.Named(name).Continues, name,
				fmt.Errorf("it %s, so the lists of free points and of equal code may be incomplete: %w", notGraded, err))
		}
		for _, t := range byExercise[name] {
			t.origin = originOf(t.results, baseline)
		}
	}
}

// mayHaveOnlyFreePoints reports whether a task continues an exercise, and has some but not all points.
func (t *task) mayHaveOnlyFreePoints() bool {
	points, of := lab.Sum(t.results)
	return t.exercise != nil && syllabus.Named(t.name).Continues != "" && points > 0 && points < of
}

// baseline returns the results of our solution of the preceding exercise in the tests of e.
func (b *builder) baseline(ctx context.Context, e *lab.Exercise, seeds []uint64) ([]lab.Result, error) {
	folder := filepath.Join(b.temp, "baseline", e.Name)
	if err := b.writePrecedingSolution(folder, e.Name); err != nil {
		return nil, err
	}
	program, err := b.buildHeadless(ctx, folder, e.Name)
	if err != nil {
		return nil, err
	}
	defer os.Remove(program)

	// The default limits apply, because those of the teacher may be too low for a complete run.
	process := lab.Process{Program: program, Args: []string{"check"}, Dir: folder}
	results, err := lab.Supervise(ctx, e, process, lab.Options{Seeds: seeds})
	if err != nil {
		return nil, err
	}
	for _, res := range results {
		if res.NotGraded > 0 {
			return nil, errors.New(res.Reason)
		}
	}
	if _, err := award(ctx, e, process, nil, results); err != nil {
		return nil, err
	}
	return results, nil
}

// writePrecedingSolution writes the files with which `start --from reference` begins an exercise.
func (b *builder) writePrecedingSolution(folder, exercise string) error {
	preceding := syllabus.Named(syllabus.Named(exercise).Continues)
	files, err := reference.Files(preceding.Number(), "main")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return err
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(folder, name), text, 0o666); err != nil {
			return err
		}
	}
	return b.newOpener([]string{exercise}, new(download)).addRaftChoice(folder)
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
