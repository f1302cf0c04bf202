package grade

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim/cluster/script/plain"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
	"raftarium/web"
)

// commandOptions contains the options of `raftarium grade`.
type commandOptions struct {
	Options
	json        bool
	junit, html string
	seedsFrom   string
	memory      uint64 // in MB
}

// Command returns the command `raftarium grade`.
func Command() *cobra.Command {
	o := commandOptions{Options: Options{Limits: lab.DefaultLimits}}
	cmd := &cobra.Command{
		Use:   "grade DIR...",
		Short: "Grade submissions",
		Long: `grade takes the student's files of each submission, builds each exercise with them,
and runs its tests in a process of its own, bounded in time and memory, several at
once. A submission is a copy of the handout, or a folder laid out like tests/exercises.
One that does not compile, hangs, panics, exits, prints without end or eats memory
loses the points of the tests concerned, and hurts nobody else. One without exercises
gets a row that says "could not be graded", if another one can be graded.

A submission may also be a tree of the MIT 6.5840 labs, which gets the tests of
'raftarium lab': the exercise lab, and lab-service if it has a key-value service.
Submissions run with your permissions.

For each test that failed it says what was wrong in a sentence, with which seed, and
the command that shows it in the visualizer.

It ends with status 0 if all submissions have all points, 1 if not, 2 for misuse.
It is also misuse if no submission has exercises or a lab: grade then prints only an
error, and neither JSON nor files.`,
		Example: `  raftarium grade submissions/*
  raftarium grade --exercise 01-election,02-replication alice
  raftarium grade --seeds-from hidden.txt --json submissions/* > grades.json
  raftarium grade --html grades.html --junit grades.xml submissions/*`,
		Args: func(_ *cobra.Command, args []string) error {
			if err := checkDirs(args); err != nil {
				return bare.Misuse(err)
			}
			if _, err := Names(args); err != nil {
				return bare.Misuse(err)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Dirs = args
			return o.run(cmd.Context(), cmd.OutOrStdout(), cmd.ErrOrStderr())
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.StringSliceVar(&o.Exercises, "exercise", nil, "grade only the exercises of these `names`")
	f.StringVar(&o.seedsFrom, "seeds-from", "", "play every test on the seeds of this `file`, one a line, instead of those that students know")
	f.IntVar(&o.Jobs, "jobs", 0, "how many exercises to run at once; 0 is one for each core")
	f.DurationVar(&o.Limits.Time, "time", o.Limits.Time, "how long the tests of an exercise may take in all")
	f.DurationVar(&o.Limits.Patience, "patience", o.Limits.Patience, "how long one test may take on one seed")
	f.Uint64Var(&o.memory, "memory", o.Limits.Memory>>20, "how many `MB` of memory an exercise may take")
	f.StringVar(&o.Scenarios, "scenarios", lab.Scratch("raftarium-grade", ""), "write the scenarios of failures into this `folder`")
	f.BoolVar(&o.json, "json", false, "print a JSON array, an object for each submission, instead of text")
	f.StringVar(&o.junit, "junit", "", "write the results to this `file`, as JUnit XML")
	f.StringVar(&o.html, "html", "", "write the results to this `file`, as a page")
	if err := cmd.RegisterFlagCompletionFunc("exercise", func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return exerciseNames(), cobra.ShellCompDirectiveNoFileComp
	}); err != nil {
		panic(err) // the flag is one of the above
	}
	return cmd
}

func exerciseNames() (names []string) {
	for _, e := range catalog.All() {
		names = append(names, e.Name)
	}
	return names
}

// checkDirs checks that all arguments exist, and that at least one has something to grade. The
// others get a row in the grades, so that one student cannot stop the grading of a class.
func checkDirs(args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("grade needs the folders of submissions, each a copy of the handout or laid out like tests/exercises")
	}
	for _, dir := range args {
		if _, err := os.Lstat(dir); err != nil {
			return fmt.Errorf("the submission %q: %w", dir, err)
		}
	}
	if slices.ContainsFunc(args, func(dir string) bool { return findLayout(dir).unusable == "" }) {
		return nil
	}
	return fmt.Errorf("the submission %q %s", args[0], findLayout(args[0]).unusable)
}

func (o *commandOptions) run(ctx context.Context, out, diag io.Writer) error {
	for _, name := range o.Exercises {
		if names := append(exerciseNames(), labExercise, serviceExercise); !slices.Contains(names, name) {
			return bare.Misuse(fmt.Errorf("--exercise: there is no %q; there are %s", name, strings.Join(names, ", ")))
		}
	}
	o.Limits.Memory = o.memory << 20
	if o.Limits.Memory == 0 || o.Limits.Time <= 0 || o.Limits.Patience <= 0 {
		return bare.Misuse(fmt.Errorf("--memory, --time and --patience must be more than 0"))
	}
	if o.Jobs < 0 {
		return bare.Misuse(fmt.Errorf("--jobs: found %d, but expected 1 or more, or 0 for one job per core", o.Jobs))
	}
	if o.seedsFrom != "" {
		var err error
		if o.Seeds, err = readSeeds(o.seedsFrom); err != nil {
			return bare.Misuse(err)
		}
	}
	if err := o.checkOutputs(); err != nil {
		return bare.Misuse(err)
	}
	shown := cli.IsTerminal(diag)
	o.Told = func(submission, exercise string, done, of int) {
		if shown {
			cli.ShowProgress(diag, fmt.Sprintf("%d of %d: %s %s", done, of, submission, exercise))
		}
	}
	var notes []string
	o.Noted = func(submission, exercise string, err error) {
		notes = append(notes, fmt.Sprintf("note: %s, %s: %v", submission, exercise, err))
	}
	o.Pictures = o.html != ""
	all, err := Run(ctx, o.Options)
	if shown {
		cli.ClearProgress(diag)
	}
	if err != nil {
		return err
	}
	// If the disk is full, the notes are all alike, and there are as many as exercises in the
	// class.
	for i, note := range notes {
		if i == mostNotes {
			fmt.Fprintf(diag, "note: the same applies to %d more\n", len(notes)-i)
			break
		}
		fmt.Fprintln(diag, note)
	}
	if note := differentExercises(all); note != "" {
		fmt.Fprintln(diag, "note:", note)
	}
	// An error in one file must not prevent the others, because the grading is already done.
	unwritten := []error{o.print(out, all)}
	for _, file := range o.files() {
		if file.name == "" {
			continue
		}
		if err := writeFile(file.name, func(w io.Writer) error { return file.write(w, all) }); err != nil {
			unwritten = append(unwritten, fmt.Errorf("%s: %w", file.flag, err))
		}
	}
	if err := errors.Join(unwritten...); err != nil {
		return err
	}
	if slices.ContainsFunc(all, func(s Submission) bool { return s.Points < s.Of || s.Unusable != "" }) {
		return bare.Status(1)
	}
	return nil
}

// mostNotes is the maximum number of notes that are printed.
const mostNotes = 5

// outputFile is a file for the grades, in addition to standard output.
type outputFile struct {
	flag, name string
	write      func(io.Writer, []Submission) error
}

func (o *commandOptions) files() []outputFile {
	return []outputFile{{"--junit", o.junit, WriteJUnit}, {"--html", o.html, WriteHTML}}
}

// checkOutputs checks, before the grading, whether the grades can be written.
func (o *commandOptions) checkOutputs() error {
	var wrong []error
	for _, file := range o.files() {
		wrong = append(wrong, cli.CheckOut(file.flag, file.name, "the grades"))
	}
	if cli.SameFile(o.junit, o.html) {
		wrong = append(wrong, fmt.Errorf("--html: found %q, but --junit writes that file: name another one", o.html))
	}
	if err := errors.Join(wrong...); err != nil {
		return err
	}
	// This is the last check, because it creates the folder.
	if err := os.MkdirAll(o.Scenarios, 0o777); err != nil {
		return fmt.Errorf("--scenarios: cannot create the folder for the scenarios of failures: %w", err)
	}
	return nil
}

// print writes the grades in one piece, so that a full disk causes an error.
func (o *commandOptions) print(out io.Writer, all []Submission) error {
	var text bytes.Buffer
	if o.json {
		enc := json.NewEncoder(&text)
		enc.SetIndent("", "  ")
		if err := enc.Encode(all); err != nil {
			return err
		}
	} else {
		WriteText(&text, all)
	}
	_, err := out.Write(text.Bytes())
	return err
}

// readSeeds reads a file with one seed per line. A # starts a comment.
func readSeeds(name string) ([]uint64, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("--seeds-from: %w", err)
	}
	defer f.Close()
	var seeds []uint64
	lines := bufio.NewScanner(plain.NewReader(f))
	for n := 1; lines.Scan(); n++ {
		text, _, _ := strings.Cut(strings.TrimPrefix(lines.Text(), "\ufeff"), "#")
		if text = strings.TrimSpace(text); text == "" {
			continue
		}
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil || seed == 0 {
			return nil, fmt.Errorf("--seeds-from: %s:%d: found %q, but a line is a number from 1 to %d, or a comment after #", name, n, text, uint64(math.MaxUint64))
		}
		seeds = append(seeds, seed)
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return nil, fmt.Errorf("--seeds-from: %s has a line of more than %d bytes, but a line is a number, or a comment after #", name, bufio.MaxScanTokenSize)
	} else if err != nil {
		return nil, fmt.Errorf("--seeds-from: %w", err)
	}
	if len(seeds) == 0 {
		return nil, fmt.Errorf("--seeds-from: %s has no seeds", name)
	}
	return seeds, nil
}

func writeFile(name string, write func(io.Writer) error) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	b := bufio.NewWriter(f)
	if err := write(b); err != nil {
		f.Close()
		return err
	}
	if err := b.Flush(); err != nil {
		f.Close()
		return err
	}
	return f.Close()
}

// TryCommand returns the command `raftarium try`.
func TryCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "try DIR EXERCISE [ARGS...]",
		Short: "Run one submission as its student would",
		Long: `try builds the program of an exercise with the files of a submission and runs it
with the arguments that follow, as the student's own 'go run ./tests/exercises/...'
does: a scenario to look at in the window, run, hunt, or check.`,
		Example: `  raftarium try submissions/alice 01-election
  raftarium try submissions/alice 02-replication failure.raft --at 1.2s
  raftarium try submissions/alice 02-replication check`,
		DisableFlagParsing: true,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 && (args[0] == "--help" || args[0] == "-h") {
				return cmd.Help()
			}
			if len(args) < 2 || !slices.Contains(exerciseNames(), args[1]) {
				return bare.Misuse(fmt.Errorf("try needs the folder of a submission and an exercise, one of %s", strings.Join(exerciseNames(), ", ")))
			}
			if err := checkDirs(args[:1]); err != nil {
				return bare.Misuse(err)
			}
			dir := cmp.Or(findLayout(args[0]).exercises, args[0])
			return try(cmd.Context(), dir, args[1], args[2:])
		},
	}
}

func try(ctx context.Context, dir, exercise string, args []string) error {
	source, err := web.FindSource()
	if err != nil {
		return err
	}
	temp, err := os.MkdirTemp("", "raftarium-try")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	b := newBuilder(source, temp)
	program, why, err := b.build(ctx, filepath.Join(dir, exercise), exercise, false)
	if err != nil {
		return err
	}
	if why != "" {
		return fmt.Errorf("%s of %s: %s", exercise, dir, why)
	}
	if err := b.share(dir, exercise); err != nil {
		return err
	}
	return bare.Instead(ctx, os.Stdin, program, args...)
}

// share sets the environment of a submission's program: the command that started it, and the files
// for its page, which are the same as its own.
func (b *builder) share(dir, exercise string) error {
	files, err := lab.StudentFiles(filepath.Join(dir, exercise))
	if err != nil {
		return err
	}
	overlay, err := b.overlay(files, exercise)
	if err != nil {
		return err
	}
	return errors.Join(
		os.Setenv(web.SourceVariable, b.root), os.Setenv(web.OverlayVariable, overlay),
		os.Setenv(lab.CommandVariable, fmt.Sprintf("%s try %s %s", b.program, cli.Quote(dir), exercise)))
}
