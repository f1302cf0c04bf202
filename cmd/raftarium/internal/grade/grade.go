// Package grade grades submissions. A submission is a folder with the layout of tests/exercises, of
// which only the student's files are used.
//
// Each exercise of a submission is built in the place of the same exercise in this checkout. It
// runs in its own process with limits for time and memory. The points of a submission do not
// depend on the other submissions.
package grade

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
	"raftarium/web"
	"raftarium/web/gotool"
)

// Options configure a grading run.
type Options struct {
	Dirs []string // the submissions
	// Exercises are the names of the exercises to grade. Empty means all.
	Exercises []string
	// Seeds are the seeds for each test. nil selects the default seeds of the tests.
	Seeds []uint64
	// Jobs is the number of exercises that run in parallel. 0 is the number of cores.
	Jobs   int
	Limits lab.Limits
	// Scenarios is the folder for the scenarios of failures.
	Scenarios string
	// Pictures adds the pictures of each violation to the results.
	Pictures bool
	// Told is called after each exercise. done is the number of finished exercises, and of the
	// number of all. It may be nil.
	Told func(submission, exercise string, done, of int)
	// Noted is called for a problem with an exercise that is not the submission's fault and did not
	// affect others: its scenarios were not saved, or it could not be graded, which its results
	// state too. It may be nil.
	Noted func(submission, exercise string, err error)
	// Ended is called with each process that ran the tests of an exercise, from several goroutines.
	// It may be nil.
	Ended func(submission, exercise string, p *os.ProcessState)
}

// Submission is the result of one submission.
type Submission struct {
	Name   string `json:"submission"`
	Points int    `json:"points"`
	Of     int    `json:"of"`
	// Exercises contains the points of each exercise, in the order of Tests.
	Exercises []Exercise `json:"exercises"`
	Tests     []Test     `json:"tests"`
	// Warnings are findings about a lab that cost no points.
	Warnings []string `json:"warnings,omitempty"`
}

// Exercise is the result of one exercise.
type Exercise struct {
	Name   string `json:"exercise"`
	Points int    `json:"points"`
	Of     int    `json:"of"`
	// Reason is the common reason if all tests failed for the same one, such as a compile error.
	Reason string `json:"reason,omitempty"`
}

// summed returns the sum of an exercise's tests.
func summed(name string, tests []lab.Result) Exercise {
	e := Exercise{Name: name}
	same := len(tests) > 0
	for i := range tests {
		t := &tests[i]
		e.Points, e.Of = e.Points+t.Points, e.Of+t.Of
		same = same && t.Reason == tests[0].Reason && t.Seed == 0 && !t.Passed
	}
	if same {
		e.Reason = tests[0].Reason
	}
	return e
}

// Test is the result of one test.
type Test struct {
	Exercise string `json:"exercise"`
	lab.Result
}

// builder builds the programs of submissions.
type builder struct {
	root string // the root folder of the source
	temp string
	// program is the command that starts raftarium.
	program string
	// patience is the time limit of the go command for one program.
	patience time.Duration
	// tags has further build tags of a headless program, each after a comma.
	tags string
}

// newBuilder returns a builder that reads a source and writes to a folder.
func newBuilder(source web.Source, temp string) builder {
	b := builder{root: source.Dir, temp: temp, patience: buildTime, program: "go run ./cmd/raftarium"}
	if source.Unpacked {
		b.program = "raftarium"
	}
	return b
}

// Run grades submissions. The results are in the order of the folders, each with all tests in the
// order of the exercises. An error means that nothing could be graded.
func Run(ctx context.Context, o Options) ([]Submission, error) {
	source, err := web.FindSource()
	if err != nil {
		return nil, fmt.Errorf("grading needs the source of raftarium: %w", err)
	}
	temp, err := os.MkdirTemp("", "raftarium-grade")
	if err != nil {
		return nil, fmt.Errorf("cannot create a build folder: %w", err)
	}
	defer os.RemoveAll(temp)
	exercises := catalog.All()
	if len(o.Exercises) > 0 {
		exercises = slices.DeleteFunc(exercises, func(e lab.Exercise) bool { return !slices.Contains(o.Exercises, e.Name) })
	}
	b := newBuilder(source, temp)
	names, err := Names(o.Dirs)
	if err != nil {
		return nil, err
	}

	type task struct {
		dir      int
		name     string
		exercise *lab.Exercise // nil for a tree of the MIT labs
	}
	var tasks []task
	for d := range o.Dirs {
		if isLab(o.Dirs[d]) {
			for _, name := range labExercises(o.Dirs[d], o.Exercises) {
				tasks = append(tasks, task{d, name, nil})
			}
			continue
		}
		for e := range exercises {
			tasks = append(tasks, task{d, exercises[e].Name, &exercises[e]})
		}
	}
	results := make([][]lab.Result, len(tasks))
	failures := make([]error, len(tasks))
	warnings := make([][]string, len(tasks))
	jobs := o.Jobs
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	var wg sync.WaitGroup
	var mu sync.Mutex
	next, done := 0, 0
	for range min(jobs, len(tasks)) {
		wg.Go(func() {
			for {
				mu.Lock()
				i := next
				next++
				mu.Unlock()
				if i >= len(tasks) || ctx.Err() != nil {
					return
				}
				t := tasks[i]
				var res []lab.Result
				var err error
				unplayed := func(reason string) []lab.Result { return labResults(t.name, reason) }
				if t.exercise == nil {
					res, err = b.courseLab(ctx, o, o.Dirs[t.dir], names[t.dir], t.name, &warnings[i])
				} else {
					res, err = b.exercise(ctx, o, o.Dirs[t.dir], names[t.dir], t.exercise)
					unplayed = t.exercise.Unplayed
				}
				if res == nil && err != nil {
					err = fmt.Errorf("it could not be graded: %w", err)
					res, failures[i] = unplayed(err.Error()), err
				}
				results[i] = res
				mu.Lock()
				done++
				if err != nil && o.Noted != nil && ctx.Err() == nil {
					o.Noted(names[t.dir], t.name, err)
				}
				if o.Told != nil {
					o.Told(names[t.dir], t.name, done, len(tasks))
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	// A failure of one exercise does not affect the other grades. If all exercises fail, or if
	// nothing can be built, there are no useful grades.
	for _, err := range failures {
		if errors.Is(err, gotool.ErrMissing) || err != nil && !slices.Contains(failures, nil) {
			return nil, errors.Unwrap(err)
		}
	}
	all := make([]Submission, len(o.Dirs))
	for d := range all {
		all[d] = Submission{Name: names[d], Exercises: []Exercise{}, Tests: []Test{}}
	}
	for i, t := range tasks {
		s := &all[t.dir]
		for _, w := range warnings[i] {
			if !slices.Contains(s.Warnings, w) {
				s.Warnings = append(s.Warnings, w)
			}
		}
		s.Exercises = append(s.Exercises, summed(t.name, results[i]))
		for _, res := range results[i] {
			s.Points, s.Of = s.Points+res.Points, s.Of+res.Of
			s.Tests = append(s.Tests, Test{Exercise: t.name, Result: res})
		}
	}
	return all, nil
}

// Names returns the names of submissions. A name is the name of the folder. If several are equal,
// it includes as many parent folders as necessary to distinguish them. Each name is a valid
// relative path, because the scenarios are saved under it.
func Names(dirs []string) ([]string, error) {
	paths, names := make([][]string, len(dirs)), make([]string, len(dirs))
	for i, d := range dirs {
		abs, err := filepath.Abs(d)
		if err != nil {
			return nil, err
		}
		paths[i] = strings.Split(strings.Trim(filepath.ToSlash(abs[len(filepath.VolumeName(abs)):]), "/"), "/")
	}
	for left, length := len(dirs), 1; left > 0; length++ {
		count := map[string]int{}
		for _, p := range paths {
			count[last(p, length)]++
		}
		for i, p := range paths {
			name := last(p, length)
			if names[i] != "" || count[name] > 1 && length < len(p) {
				continue
			}
			if !filepath.IsLocal(filepath.FromSlash(name)) {
				return nil, fmt.Errorf("the submission %q has no name: it has no parent folder", dirs[i])
			}
			if slices.Contains(names, name) {
				return nil, fmt.Errorf("the submission %q is given twice", dirs[i])
			}
			names[i] = name
			left--
		}
	}
	return names, nil
}

// last returns the last n elements of a path, joined with slashes.
func last(path []string, n int) string {
	return strings.Join(path[max(0, len(path)-n):], "/")
}

// exercise grades one exercise of a submission. The results contain the faults of the submission.
// An error together with results is the reason why their scenarios or pictures were not saved.
func (b *builder) exercise(ctx context.Context, o Options, dir, name string, e *lab.Exercise) ([]lab.Result, error) {
	program, why, err := b.build(ctx, filepath.Join(dir, e.Name), e.Name, true)
	if err != nil {
		return nil, err
	}
	if why != "" {
		return e.Unplayed(why), nil
	}
	defer os.Remove(program)
	sources, err := lab.StudentFiles(filepath.Join(dir, e.Name))
	if err != nil { // the files existed during the build
		return e.Unplayed(err.Error()), nil
	}
	// The program runs in its own folder, so that its files do no harm.
	work, err := os.MkdirTemp(b.temp, "work")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(work)
	for i := range sources {
		if sources[i], err = filepath.Abs(sources[i]); err != nil {
			return nil, err
		}
	}
	results, err := lab.Supervise(ctx, e, lab.Process{
		Program: program, Args: []string{"check"}, Dir: work, Limits: o.Limits,
		Ended: func(p *os.ProcessState) {
			if o.Ended != nil {
				o.Ended(name, e.Name, p)
			}
		},
	}, lab.Options{Seeds: o.Seeds, Sources: sources})
	if err != nil {
		return nil, err
	}
	abs, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	show := func(file string) string {
		return fmt.Sprintf("%s try %s %s %s", b.program, cli.Quote(abs), e.Name, cli.Quote(file))
	}
	if o.Pictures {
		p := lab.Process{Args: []string{"check"}, Dir: work, Limits: o.Limits}
		err = b.illustrate(ctx, filepath.Join(dir, e.Name), e, p, lab.Options{Seeds: o.Seeds}, results)
	}
	return results, errors.Join(err, lab.Keep(filepath.Join(o.Scenarios, filepath.FromSlash(name), e.Name), show, results))
}

// buildTime is the time limit of the go command for one program.
const buildTime = 5 * time.Minute
