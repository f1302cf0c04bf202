// Package grade grades students' submissions. A submission is a folder that is laid out like tests/exercises, or
// contains such a folder. Zip files and loose Go files are first arranged that way in a temporary folder. Only the
// student's own files are used.
//
// Each exercise is built with -overlay, which substitutes the student's files for this checkout's, and then runs in its
// own process with time and memory limits. A submission's score never depends on other submissions.
//
// Start with [Run]. An opener finds each submission's files, a builder builds and tests one task per exercise, and the
// results are collected in a [Submission]. A "lab" is a solution to the MIT 6.5840 labs, and a "platform" is Moodle or
// Canvas.
//
// Guessing could produce a wrong grade, so a submission that could mean two sets of files is left ungraded: its points
// are neither awarded nor lost. Likewise, a name that fits two students matches neither. review.go lists such cases at
// the end of the output. Only these lists compare submissions with each other and with our solutions, and they never
// change a score.
//
// # Edge cases
//
//   - Tests are left ungraded if they have no result after ten times --time of wall-clock time (at least five minutes).
//     JUnit reports them as errors.
//   - Hidden files are ignored, as are files that Go doesn't build. A zip file is rejected if a path escapes its
//     folder.
//   - A submission containing only a service's Go files runs on the reference Raft.
//   - An exercise is left ungraded if it loses points and may have a second copy, or if it contains the handout's server.
//   - With --seeds-from, the "hunt" test uses eight consecutive seeds, starting at the largest.
//   - For a feedback page, the grader tries to reproduce each failure with the default seeds, and then with seeds up to
//     20, skipping any that are secret.
//   - The --gradebook output is comma-separated UTF-8, with grades rounded to two decimals. Canvas gets them as
//     percentages.
//   - In the --csv output, text that looks like a formula is prefixed with an apostrophe. --gradebook copies its cells
//     unchanged, even if they look like formulas.
package grade

import (
	"cmp"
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
	"raftarium/internal/host/gotool"
	"raftarium/internal/host/studentcode"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// Options configure a grading run.
type Options struct {
	Dirs []string // the submissions: folders, zip files or Go files
	// Exercises names the exercises to grade. Empty means all.
	Exercises []string
	// Seeds lists the seeds that each test runs with. nil selects the defaults.
	Seeds []uint64
	// Jobs is how many exercises run in parallel. 0 means one per core.
	Jobs   int
	Limits lab.Limits
	// Scenarios is the folder where failing scenarios are saved.
	Scenarios string
	// Pictures adds figures of each violation to the results.
	Pictures bool
	// Feedback prepares the results for [WriteFeedback]. It runs an exercise's steps as `next` does and, if Seeds is
	// set, reruns the failed tests with public seeds.
	Feedback bool
	// OnProgress, if set, is called after each exercise with the finished and total exercise counts.
	OnProgress func(submission, exercise string, done, of int)
	// OnProblem, if set, is called for a problem that affects only one exercise and isn't the submission's fault, such
	// as a failure to save its scenarios or to grade it at all.
	OnProblem func(submission, exercise string, err error)
	// OnExit, if set, is called when an exercise's test process exits. Calls may be concurrent.
	OnExit func(submission, exercise string, p *os.ProcessState)

	book            *gradebook.Book // resolves ambiguous Canvas file names; may be nil
	findsFreePoints bool            // see [builder.markFreePoints]
	findsSteps      bool            // finds the step at which `next` stops, even without Feedback; see firstfailure.go
}

// hasSecretSeeds reports whether the teacher's outputs must be private. The students' outputs are redacted instead.
func (o *Options) hasSecretSeeds() bool { return o.Seeds != nil }

// runsFolder returns the folder for a task's failing runs.
func (o *Options) runsFolder(t *task) string {
	return filepath.Join(o.Scenarios, filepath.FromSlash(t.submission.Name), t.name)
}

// Run grades the submissions. The results are in argument order, with each submission's tests in exercise order. An
// error means that nothing could be graded.
func Run(ctx context.Context, o Options) ([]Submission, error) {
	ctx = studentcode.Graded(ctx)
	source, err := checkout.Find()
	if err != nil {
		return nil, fmt.Errorf("grading needs raftarium's source code: %w", err)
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
			t := task{submission: &all[i], path: path, dir: found.exercises, stray: found.stray, archive: found.archive}
			t.otherUpload = d.otherUpload(path)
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
	// An error in one exercise doesn't affect the other grades. Give up only if every exercise had an error, or nothing
	// can be built.
	anyGraded := slices.ContainsFunc(tasks, func(t task) bool { return t.graderErr == nil })
	for i := range tasks {
		t := &tasks[i]
		if t.graderErr != nil && (!anyGraded || errors.Is(t.graderErr, gotool.ErrMissing)) {
			return nil, t.graderErr
		}
		t.submission.add(t)
	}
	return all, nil
}

// Names returns a unique name for each submission: its base name, plus as many parent folders as it takes to
// distinguish it. Scenarios are saved under these names, so each is a valid relative path.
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
			count[pathSuffix(p, length)]++
		}
		for i, p := range paths {
			name := pathSuffix(p, length)
			if names[i] != "" || (count[name] > 1 && length < len(p)) {
				continue
			}
			if !filepath.IsLocal(filepath.FromSlash(name)) {
				return nil, fmt.Errorf("the submission %q has no name: it has no parent folder", dirs[i])
			}
			if slices.Contains(names, name) {
				return nil, fmt.Errorf("the submission %q is listed twice", dirs[i])
			}
			names[i] = name
			left--
		}
	}
	return names, nil
}

// pathSuffix returns the last n elements of a path, joined with slashes.
func pathSuffix(path []string, n int) string {
	return strings.Join(path[max(0, len(path)-n):], "/")
}

// task is one exercise of one submission.
type task struct {
	submission *Submission
	path       string // as given by the user
	dir        string // contains the exercises or the lab; may be temporary
	stray      string // see layout
	archive    string // see layout
	copies     twoCopies
	name       string
	exercise   *lab.Exercise // nil for an MIT lab

	otherUpload       string // see [download.otherUpload]
	hasUncertainFiles bool   // the submission is loose Go files with an ambiguous owner

	results       []lab.Result
	graderErr     error    // a problem on the grading computer that prevented all tests, or nil
	ungradedTests []string // tests left ungraded: misplaced files, or a lab that hit a limit or uses unsupported code
	warnings      []string
	repros        map[string]*repro // keyed by test name
	forStudent    string            // if set, replaces every result's reason in the feedback

	findings
}

// gradeAll grades the tasks in parallel.
func (b *builder) gradeAll(ctx context.Context, o Options, tasks []task) {
	jobs := cmp.Or(o.Jobs, runtime.GOMAXPROCS(0))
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
				if err != nil && o.OnProblem != nil && ctx.Err() == nil {
					o.OnProblem(t.submission.Name, t.name, err)
				}
				if o.OnProgress != nil {
					o.OnProgress(t.submission.Name, t.name, done, len(tasks))
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
}

// grade fills in t.results. It returns an error only for problems that aren't the submission's fault.
func (b *builder) grade(ctx context.Context, o Options, t *task) (err error) {
	if t.exercise == nil {
		t.results, err = b.gradeLab(ctx, o, t)
	} else {
		t.results, err = b.gradeExercise(ctx, o, t)
	}
	if t.results != nil || err == nil {
		t.allowForUnreadable()
		return err
	}
	t.graderErr = err
	err = fmt.Errorf("it %s: %w", notGraded, err)
	t.results = t.unplayed(err.Error())
	return err
}

// gradeExercise builds and tests one exercise. Problems with the submission are reported in the results. If it returns
// both results and an error, the grade stands, but extras such as scenarios or figures are missing.
func (b *builder) gradeExercise(ctx context.Context, o Options, t *task) ([]lab.Result, error) {
	dir, name, e := t.dir, t.submission.Name, t.exercise
	if advice := misplacedAdvice(dir, e.Name); advice != "" {
		return t.leaveUngraded(advice), nil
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
	var files [][]byte
	if err == nil {
		files, err = readFiles(sources)
	}
	if err != nil { // unexpected, since the files were just compiled
		return e.Unplayed(err.Error()), nil
	}
	t.code = fingerprintOf(files)

	// Run the program in a scratch folder, where any files it writes are harmless.
	work, err := os.MkdirTemp(b.temp, "work")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(work)
	for i := range sources {
		sources[i] = absolute(sources[i])
	}
	process := workerProcess(program, work, o.Limits)
	process.Rebuild = func(ctx context.Context, folder string) (string, error) {
		quiet, err := b.buildHeadless(ctx, folder, e.Name)
		if err != nil {
			return "", err
		}
		return program, robustio.Rename(quiet, program) // Windows briefly locks an executable after it exits
	}
	process.Ended = func(p *os.ProcessState) {
		if o.OnExit != nil {
			o.OnExit(name, e.Name, p)
		}
	}
	results, err := lab.Supervise(ctx, e, process, lab.Options{Seeds: o.Seeds, Sources: sources})
	if err != nil {
		return nil, err
	}
	credit, err := award(ctx, e, process, sources, results)
	if err != nil {
		return nil, err
	}
	if doubt := t.whyScoreIsDoubtful(results, containsPlainServer(b.root, files)); doubt != "" {
		return t.leaveUngraded(doubt), nil
	}
	t.credit = credit

	show := func(file string) string {
		return fmt.Sprintf("%s try %s %s %s", b.program, cli.Quote(absolute(t.path)), e.Name, cli.Quote(file))
	}

	draw := &illustrator{builder: *b, folder: filepath.Join(dir, e.Name), exercise: e, work: work, limits: o.Limits}
	defer draw.close()
	var picturesErr, reprosErr, stepErr error
	if o.Pictures {
		picturesErr = draw.addPictures(ctx, o.Seeds, results)
	}
	// The handout lacks the answer key for the seeded bugs, so students can't reproduce those failures.
	if o.Feedback && !hasKind(e.Name, syllabus.Bugs) {
		t.repros, reprosErr = findRepros(exerciseRepros(e, results), o.Seeds, func(tests []string, seeds []uint64) ([]repro, error) {
			again, err := lab.Supervise(ctx, e, process, lab.Options{Seeds: seeds, Only: tests, Sources: sources})
			if o.Pictures && picturesErr == nil {
				picturesErr = draw.addPictures(ctx, seeds, again)
			}
			return exerciseRepros(e, again), err
		})
	}
	needsStep := o.Feedback || o.findsSteps
	if points, of := lab.Sum(results); needsStep && points < of && len(e.Steps) > 0 {
		if t.undone, err = course.FirstUndone(ctx, e, process, sources); err != nil {
			stepErr = fmt.Errorf("the report and the student's `next` command may name different steps: %w", err)
		}
	}
	saveErr := keepRuns(o, t, show, results)
	return results, errors.Join(picturesErr, reprosErr, stepErr, saveErr)
}

// workerProcess describes the process that runs the tests of a built exercise in the folder dir.
func workerProcess(program, dir string, limits lab.Limits) lab.Process {
	return lab.Process{Program: program, Args: []string{"check"}, Dir: dir, Limits: limits}
}

// award applies the exercise's scoring rule to its complete test results.
func award(ctx context.Context, e *lab.Exercise, process lab.Process, sources []string, results []lab.Result) (lab.Credit, error) {
	return e.Award(results, lab.Options{Sources: sources}, func(checks *lab.Exercise, o lab.Options) ([]lab.Result, error) {
		return lab.Supervise(ctx, checks, process, o)
	})
}

// notBuilt returns the results for an exercise that wasn't built, given the reason. requested holds the --exercise
// values.
func (b *builder) notBuilt(t *task, reason string, requested []string) []lab.Result {
	if advice := t.whyUncertain(reason); advice != "" {
		return t.leaveUngraded(advice)
	}
	if editedReason := b.editedSkeleton(reason, t.name); editedReason != "" {
		t.forStudent = "your files are the same as those in your teacher's copy of the exercise"
		return t.leaveUngraded(editedReason)
	}

	t.isUntouched = reason == unchanged || reason == nothingIn(t.name)
	if other := unrequestedExercise(t.dir, requested); other != "" && reason == nothingIn(t.name) {
		reason = fmt.Sprintf("nothing was handed in for %s, but there are Go files in %s", t.name, other)
	}
	return t.exercise.Unplayed(reason)
}

// markFreePoints sets origin for each task that might have earned only free points. See freepoints.go.
func (b *builder) markFreePoints(ctx context.Context, o Options, tasks []task) {
	byExercise := map[string][]*task{}
	for i := range tasks {
		if t := &tasks[i]; t.mayHaveOnlyFreePoints() {
			byExercise[t.name] = append(byExercise[t.name], t)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(byExercise)) {
		baseline, err := b.baseline(ctx, byExercise[name][0].exercise, o.Seeds)
		if err != nil && o.OnProblem != nil && ctx.Err() == nil {
			o.OnProblem("our solution to "+syllabus.Named(name).Continues, name,
				fmt.Errorf("it %s, so the lists of free points and of equal code may be incomplete: %w", notGraded, err))
		}
		for _, t := range byExercise[name] {
			t.origin = originOf(t.results, baseline)
		}
	}
}

// baseline runs e's tests on our solution to the preceding exercise.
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

	// Use the default limits, because the teacher's may be too low for a complete run.
	process := workerProcess(program, folder, lab.Limits{})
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

// writePrecedingSolution writes the starting files that `start --from reference` provides for an exercise.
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
