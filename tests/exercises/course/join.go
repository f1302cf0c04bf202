//go:build !js || !viz

package course

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/internal/host/studentcode"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// joinCommand returns the finale's `start` command.
func joinCommand(e *lab.Exercise) *cobra.Command {
	var o startOptions
	cmd := &cobra.Command{
		Use:   "start",
		Short: "Copy your Raft and your service into the finale",
		Long: `start copies your service from exercise 7. It also copies your Raft from exercise
9, 8, 7 or 5, choosing the first of these that gets full points. If none does,
and your service runs on the course's Raft, start copies that Raft instead.

Use --from to copy from another folder. If that folder has only a Raft or only a
service, start chooses the other part as usual. --from reference copies the
solutions that your course provides.

start replaces its earlier copies only with --force.`,
		Args:              checkStartArguments,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir := lab.Folder(finaleFolder)
			if dir == "" {
				return fmt.Errorf("cannot find the folder %s: run this command in the course's folder, which contains go.mod", finaleFolder)
			}
			j := joiner{dir: dir, out: cmd.OutOrStdout(), grade: gradeFolder}
			if err := j.join(cmd.Context(), o); err != nil {
				return err
			}
			_, err := fmt.Fprintf(j.out, "To start the first server, run\n  %s server 1\n", e.Command())
			return err
		},
	}
	cmd.Flags().StringVar(&o.from, "from", "", "the `folder` to copy a Raft, a service or both from, or \"reference\"")
	cmd.Flags().BoolVar(&o.force, "force", false, "replace the earlier copies, discarding any changes that you made to them")
	return cmd
}

// joiner chooses a Raft and a service, and copies them into the finale.
type joiner struct {
	dir   string // the finale's folder
	out   io.Writer
	grade func(ctx context.Context, dir string) (points, of int, err error)

	node, service *origin // nil until chosen
}

// origin is a set of files that declares a Raft, a service or both.
type origin struct {
	name  string // shown to the student
	files map[string][]byte
}

func (j *joiner) join(ctx context.Context, o startOptions) error {
	if !o.force && hasCopies(j.dir) {
		return bare.Misuse(errors.New("the finale already has a Raft and a service: --force replaces them"))
	}
	if err := j.chooseFrom(o.from); err != nil {
		return err
	}
	if j.service == nil {
		if err := j.chooseOwnService(); err != nil {
			return withReferenceAdvice(err, o.from, finaleService)
		}
	}
	if j.node == nil {
		if err := j.chooseOwnRaft(ctx); err != nil {
			return withReferenceAdvice(err, o.from, referenceRaft())
		}
	}

	if err := writeCopies(j.dir, j.node.files, j.service.files); err != nil {
		return err
	}
	fmt.Fprintf(j.out, "%s/%s now has the Raft from %s.\n", finaleFolder, nodePackage, j.node.name)
	fmt.Fprintf(j.out, "%s/%s now has the service from %s.\n", finaleFolder, servicePackage, j.service.name)
	return nil
}

// chooseFrom takes whichever parts the --from source provides.
func (j *joiner) chooseFrom(from string) error {
	switch from {
	case "":
		return nil
	case "reference":
		j.node = referenceOf(referenceRaft())
		j.service = referenceOf(finaleService)
		if j.node == nil && j.service == nil {
			return errors.New("your course provides no reference solution for the finale: leave out --from to copy your own solutions")
		}
		return nil
	}

	files, err := readSolution(from)
	if err != nil {
		return err
	}
	if hasOwnRaft(files) {
		j.node = &origin{name: from, files: files}
	}
	if hasWholeService(files) {
		j.service = &origin{name: from, files: files}
	}
	if j.node == nil && j.service == nil {
		return bare.Misuse(fmt.Errorf("--from: %s has neither a Raft nor a service: its files must declare Node, or Server and Client", from))
	}
	return nil
}

func (j *joiner) chooseOwnService() error {
	files, err := readSolution(j.exerciseDir(finaleService))
	if err != nil {
		return err
	}
	if !hasWholeService(files) {
		return fmt.Errorf("%s has no service: its files must declare Server and Client", finaleService)
	}
	j.service = &origin{name: finaleService, files: files}
	return nil
}

// chooseOwnRaft picks the student's latest Raft with full marks, because later exercises may be half finished.
func (j *joiner) chooseOwnRaft(ctx context.Context) error {
	for _, name := range finaleRafts {
		files, err := readSolution(j.exerciseDir(name))
		if err != nil || !hasOwnRaft(files) {
			continue // not started
		}
		fmt.Fprintf(j.out, "Checking %s: ", name)
		points, of, err := j.grade(ctx, j.exerciseDir(name))
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err != nil {
			fmt.Fprintln(j.out, err)
			continue
		}
		fmt.Fprintf(j.out, "%d of %d points\n", points, of)
		if points == of {
			j.node = &origin{name: name, files: files}
			return nil
		}
	}

	// A student may have skipped the Raft, and written only the service.
	if j.usesGivenRaft() {
		j.node = referenceOf(referenceRaft())
	}
	if j.node != nil {
		return nil
	}
	return errors.New("none of your Rafts from exercises 5, 7, 8 and 9 gets full points: finish one of them first")
}

// usesGivenRaft reports whether the exercise 7 service runs on the course's Raft.
func (j *joiner) usesGivenRaft() bool {
	files, err := readSolution(j.exerciseDir(finaleService))
	return err == nil && isGivenRaft(files[raftFile])
}

func (j *joiner) exerciseDir(name string) string { return filepath.Join(filepath.Dir(j.dir), name) }

func hasOwnRaft(files map[string][]byte) bool {
	return declares(files, "Node") && !isGivenRaft(files[raftFile])
}

func hasWholeService(files map[string][]byte) bool {
	return declares(files, "Server") && declares(files, "Client")
}

// referenceOf returns an exercise's reference solution, or nil if the course doesn't provide it.
func referenceOf(exercise string) *origin {
	if exercise == "" {
		return nil
	}
	files, err := solution(exercise)
	if err != nil {
		return nil
	}
	return &origin{name: "the reference solution of " + exercise, files: files}
}

// referenceRaft returns the latest exercise whose reference solution is a Raft for the finale, or "".
func referenceRaft() string {
	for _, name := range finaleRafts {
		if syllabus.Named(name).Kind == syllabus.Raft && referenceOf(name) != nil {
			return name
		}
	}
	return ""
}

// withReferenceAdvice appends a suggestion to use --from reference, if --from wasn't given and exercise has a reference
// solution.
func withReferenceAdvice(err error, from, exercise string) error {
	if from != "" || referenceOf(exercise) == nil {
		return err
	}
	return fmt.Errorf("%w, or begin with --from reference", err)
}

// gradeFolder builds the exercise in dir and runs its graded tests.
func gradeFolder(ctx context.Context, dir string) (points, of int, err error) {
	temp, err := os.MkdirTemp("", "raftarium-start")
	if err != nil {
		return 0, 0, err
	}
	defer os.RemoveAll(temp)
	program := filepath.Join(temp, "program.exe")
	build, err := buildCommand(ctx, dir, "-o", program)
	if err != nil {
		return 0, 0, err
	}
	if build.Run() != nil {
		return 0, 0, errors.New("it does not compile")
	}

	check := studentcode.Command(ctx, nil, program, "check", "--json")
	check.Dir = dir
	output, checkErr := check.Output() // check also exits non-zero when points are lost
	var results []lab.Result
	if err := json.Unmarshal(output, &results); err != nil {
		return 0, 0, fmt.Errorf("its tests could not be run: %w", cmp.Or(checkErr, err))
	}
	points, of = lab.Sum(results)
	return points, of, nil
}
