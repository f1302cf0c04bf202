// Package grade grades submissions. A submission is a folder with the layout of tests/exercises, or
// one that contains such a folder. Zip files and loose Go files get this layout in a temporary
// folder. Only the student's files are used.
//
// Each exercise of a submission is built in the place of the same exercise in this checkout. It
// runs in its own process with limits for time and memory. The points of a submission do not
// depend on the other submissions.
//
// The build lays the student's files over ours with -overlay. A submission that could mean two sets of
// files is not graded, because a guess could give a wrong grade. Likewise, a name that could mean two
// students matches nobody. secondlook.go lists each such case at the end of the output. Only
// its lists compare submissions, with each other and with our solutions, and they change no points.
//
// # Rare cases
//
//   - Tests that have no result after ten times --time by the clock, and at least five minutes, could not
//     be graded. In JUnit, such a test is an error.
//   - Hidden files are ignored, and so are files that Go does not build. A zip file with a path that leads
//     out of its folder is refused.
//   - A submission that has only the Go files of a service runs on the reference Raft.
//   - If an exercise has a second copy and the first passes no test, the exercise could not be graded.
//   - With --seeds-from, the test hunt uses eight seeds in a row, from the largest one on.
//   - For a page of feedback, the grader looks for a public failure with the default seeds, and then with
//     the seeds up to 20. It skips a secret seed among them.
//   - The table of --gradebook has grades with two decimals, in UTF-8 with commas. A worksheet of Moodle
//     with a grade such as 1,500 is refused, unless its maximum shows whether that is 1.5 or 1500.
//   - In a CSV file, a name that starts like a formula gets an apostrophe.
package grade

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/rogpeppe/go-internal/robustio"

	"raftarium/cmd/raftarium/internal/checkout"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
	"raftarium/web/gotool"
)

// Options configure a grading run.
type Options struct {
	Dirs []string // the submissions: folders, zip files or Go files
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
	// Feedback prepares the results for [WriteFeedback]. It runs the steps of an exercise as `next` does, and
	// with Seeds, it runs the failed tests again.
	Feedback bool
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

	book            *gradebook.Book // decides whose name a file of Canvas has; it may be nil
	findsFreePoints bool            // see [builder.markFreePoints]
}

// Run grades submissions. The results are in the order of the arguments, each with all tests in the
// order of the exercises. An error means that nothing could be graded.
func Run(ctx context.Context, o Options) ([]Submission, error) {
	source, err := checkout.Find()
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
	d := &download{book: o.book}
	paths, names, err := d.submissions(o.Dirs)
	if err != nil {
		return nil, err
	}

	all := make([]Submission, len(paths))
	opener := b.newOpener(o.Exercises, d)
	var tasks []task
	for i, path := range paths {
		all[i] = Submission{Name: names[i], Exercises: []Exercise{}, Tests: []Test{}, student: d.identify(path)}
		all[i].redactor = newRedactor(path, o.Seeds, b.root, temp, o.Scenarios)
		all[i].hasOnlineText = hasOnlineText(path, o.Dirs)
		found := opener.open(ctx, path)
		all[i].archive = found.archive
		switch {
		case found.unusable != "":
			all[i].Unusable = "it " + found.unusable
			if found.forStudent != "" {
				all[i].unusableForStudent = "it " + found.forStudent
			}
		case found.lab != "":
			for _, name := range labExercises(found.lab, o.Exercises) {
				tasks = append(tasks, task{submission: &all[i], path: path, dir: found.lab, name: name})
			}
		default:
			t := task{submission: &all[i], path: path, dir: found.exercises, stray: found.stray, otherUpload: d.otherUpload(path)}
			t.hasUncertainFiles = isGoFile(path) && all[i].student.Doubt != ""
			for e := range exercises {
				t.name = exercises[e].Name
				t.exercise = &exercises[e]
				t.copies = found.copies[t.name]
				tasks = append(tasks, t)
			}
		}
	}
	b.gradeAll(ctx, o, tasks)
	if o.findsFreePoints {
		b.markFreePoints(ctx, o, tasks)
	}
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	// A failure of one exercise does not affect the other grades. If all exercises fail, or if
	// nothing can be built, there are no useful grades.
	anyGraded := slices.ContainsFunc(tasks, func(t task) bool { return t.failure == nil })
	for i := range tasks {
		t := &tasks[i]
		if t.failure != nil && (!anyGraded || errors.Is(t.failure, gotool.ErrMissing)) {
			return nil, t.failure
		}
		t.submission.add(t)
	}
	for i := range all {
		all[i].warnOfArchive()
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
			if names[i] != "" || (count[name] > 1 && length < len(p)) {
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

// task is one exercise of one submission.
type task struct {
	submission *Submission
	path       string // the submission as the user has named it
	dir        string // the folder that contains the exercises, or the lab; it may be temporary
	stray      string // see layout
	copies     twoCopies
	name       string
	exercise   *lab.Exercise // nil for a tree of the MIT labs

	otherUpload       string // see [download.otherUpload]
	hasUncertainFiles bool   // the submission is loose Go files whose names do not show their owner

	results    []lab.Result
	failure    error    // the fault of this machine that has prevented all tests, or nil
	notJudged  []string // the tests of misplaced files, and those of a lab at a limit or with unsupported code
	warnings   []string
	repeats    map[string]*repeat // by the name of the test
	forStudent string             // replaces the reason of all results in the feedback, or is ""

	findings
}

// gradeAll grades the tasks, several at once.
func (b *builder) gradeAll(ctx context.Context, o Options, tasks []task) {
	jobs := o.Jobs
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	queue := make(chan *task, len(tasks))
	for i := range tasks {
		queue <- &tasks[i]
	}
	close(queue)
	var wg sync.WaitGroup
	var mu sync.Mutex
	done := 0
	for range min(jobs, len(tasks)) {
		wg.Go(func() {
			for t := range queue {
				if ctx.Err() != nil {
					return
				}
				err := b.grade(ctx, o, t)
				mu.Lock()
				done++
				if err != nil && o.Noted != nil && ctx.Err() == nil {
					o.Noted(t.submission.Name, t.name, err)
				}
				if o.Told != nil {
					o.Told(t.submission.Name, t.name, done, len(tasks))
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
}

// grade sets the results of a task. The error is a problem that is not the submission's fault.
func (b *builder) grade(ctx context.Context, o Options, t *task) (err error) {
	if t.exercise == nil {
		t.results, err = b.courseLab(ctx, o, t)
	} else {
		t.results, err = b.exercise(ctx, o, t)
	}
	if t.results != nil || err == nil {
		return err
	}
	t.failure = err
	err = fmt.Errorf("it %s: %w", notGraded, err)
	if t.exercise == nil {
		t.results = labResults(t.name, err.Error())
	} else {
		t.results = t.exercise.Unplayed(err.Error())
	}
	return err
}

// exercise grades one exercise of a submission. The results contain the faults of the submission.
// An error together with results is the reason why their scenarios or pictures were not saved.
func (b *builder) exercise(ctx context.Context, o Options, t *task) ([]lab.Result, error) {
	dir, name, e := t.dir, t.submission.Name, t.exercise
	if advice := misplaced(dir, e.Name); advice != "" {
		return t.notGradedFor(advice), nil
	}
	program, why, err := b.build(ctx, filepath.Join(dir, e.Name), e.Name, true)
	if err != nil {
		return nil, err
	}
	if why != "" {
		return b.notBuilt(t, why, o.Exercises), nil
	}
	defer os.Remove(program)
	sources, err := lab.BuiltFiles(filepath.Join(dir, e.Name))
	if err == nil {
		t.code, err = readFingerprint(sources)
	}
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
	process := lab.Process{
		Program: program, Args: []string{"check"}, Dir: work, Limits: o.Limits,
		Rebuild: func(ctx context.Context, folder string) (string, error) {
			quiet, err := b.buildHeadless(ctx, folder, e.Name)
			if err != nil {
				return "", err
			}
			return program, robustio.Rename(quiet, program) // Windows locks a program for a moment after its end
		},
		Ended: func(p *os.ProcessState) {
			if o.Ended != nil {
				o.Ended(name, e.Name, p)
			}
		},
	}
	results, err := lab.Supervise(ctx, e, process, lab.Options{Seeds: o.Seeds, Sources: sources})
	if err != nil {
		return nil, err
	}
	results = t.besideOtherCopy(results)
	if t.credit, err = award(ctx, e, process, sources, results); err != nil {
		return nil, err
	}
	abs, err := filepath.Abs(t.path)
	if err != nil {
		return nil, err
	}
	show := func(file string) string {
		return fmt.Sprintf("%s try %s %s %s", b.program, cli.Quote(abs), e.Name, cli.Quote(file))
	}

	draw := &illustrator{builder: *b, folder: filepath.Join(dir, e.Name), exercise: e, work: work, limits: o.Limits}
	defer draw.close()
	var noPictures, noRepeats, noStep error
	if o.Pictures {
		noPictures = draw.addPictures(ctx, o.Seeds, results)
	}
	// A handout cannot mark the answers about seeded bugs, so no command repeats their failures.
	if o.Feedback && !hasKind(e.Name, syllabus.Bugs) {
		t.repeats, noRepeats = findRepeats(exerciseRepeats(e, results), o.Seeds, func(tests []string, seeds []uint64) ([]repeat, error) {
			again, err := lab.Supervise(ctx, e, process, lab.Options{Seeds: seeds, Only: tests, Sources: sources})
			if o.Pictures && noPictures == nil {
				noPictures = draw.addPictures(ctx, seeds, again)
			}
			return exerciseRepeats(e, again), err
		})
	}
	if points, of := lab.Sum(results); o.Feedback && points < of && len(e.Steps) > 0 {
		if t.undone, err = course.FirstUndone(ctx, e, process, sources); err != nil {
			noStep = fmt.Errorf("the feedback may name another step than next does: %w", err)
		}
	}
	unsaved := lab.Keep(filepath.Join(o.Scenarios, filepath.FromSlash(name), e.Name), show, results)
	return results, errors.Join(noPictures, noRepeats, noStep, unsaved)
}

// award applies the exercise's rule for points to the results of all its tests.
func award(ctx context.Context, e *lab.Exercise, process lab.Process, sources []string, results []lab.Result) (lab.Credit, error) {
	return e.Award(results, lab.Options{Sources: sources}, func(checks *lab.Exercise, o lab.Options) ([]lab.Result, error) {
		return lab.Supervise(ctx, checks, process, o)
	})
}

// notBuilt returns the results of an exercise whose files have the fault why. requested has the exercises
// of --exercise.
func (b *builder) notBuilt(t *task, why string, requested []string) []lab.Result {
	if advice := t.doubt(why); advice != "" {
		return t.notGradedFor(advice)
	}
	if reason := b.editedSkeleton(why, t.name); reason != "" {
		t.forStudent = "your files are the same as those in your teacher's copy of the exercise"
		return t.exercise.Unplayed(reason)
	}

	t.isUntouched = why == unchanged || why == nothingIn(t.name)
	if other := ungradedExercise(t.dir, requested); other != "" && why == nothingIn(t.name) {
		why = fmt.Sprintf("nothing was handed in for %s, but there are Go files in %s", t.name, other)
	}
	return t.exercise.Unplayed(why)
}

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
