//go:build !js || !viz

package course

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"hash/fnv"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/internal/host/outfile"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// startOptions holds the `start` command's flags.
type startOptions struct {
	from  string
	force bool
}

func startCommand(e *lab.Exercise) *cobra.Command {
	var o startOptions
	from, orReference := "the `folder` to copy from", ""
	if hasReference(e.Number) {
		from += `, or "reference"`
		orReference = "\n--from reference copies the previous exercise's reference solution."
	}
	entry := syllabus.Numbered(e.Number)
	cmd := &cobra.Command{
		// start --from works in the other exercises too, but their help doesn't advertise it.
		Hidden: entry.Continues == "" && entry.Below == "",
		Use:    "start",
		Short:  fmt.Sprintf("Begin exercise %d with your files from the previous exercise", e.Number),
		Long: `start replaces the skeleton with your Go files from the previous exercise.
Use --from to copy from another folder.` + orReference + `

start overwrites your own work only with --force.`,
		Args:              checkStartArguments,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := start(e, o, cmd.OutOrStdout()); err != nil {
				return err
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "For your first step, run\n  %s next --watch\n", e.Command())
			return err
		},
	}
	if entry.Below != "" {
		cmd.Short = "Run the service on your own Raft"
		cmd.Long = fmt.Sprintf(`start copies your Raft's Go files from %s into this exercise, and
removes raft.go, which selects the course's Raft. Use --from to copy from another
folder.

start keeps your server and your client. If they declare a name that your Raft
also declares, it lists the clashes and changes nothing.`, entry.Below)
	}
	cmd.Flags().StringVar(&o.from, "from", "", from+"; the default is your previous exercise")
	cmd.Flags().BoolVar(&o.force, "force", false, "replace files that you have written")
	return cmd
}

func checkStartArguments(_ *cobra.Command, args []string) error {
	if len(args) > 0 {
		return bare.Misuse(fmt.Errorf("found %q, but start takes no arguments", args[0]))
	}
	return nil
}

func start(e *lab.Exercise, o startOptions, w io.Writer) error {
	if err := refuseForSubmission("start", e); err != nil {
		return err
	}
	to := lab.Folder(e.Name)
	if to == "" {
		return fmt.Errorf("cannot find the folder %s: run this command in the course's folder, which contains go.mod", e.Name)
	}
	entry := syllabus.Numbered(e.Number)
	if entry.Below != "" && !hasService(o.from) {
		return addRaft(cmp.Or(o.from, filepath.Join(filepath.Dir(to), entry.Below)), to, o.force, w)
	}
	if entry.Continues == "" && o.from == "" {
		return bare.Misuse(fmt.Errorf("exercise %d doesn't need start: edit the files that are already in its folder", e.Number))
	}
	old, err := lab.StudentFiles(to)
	if err != nil {
		return err
	}
	if !o.force {
		if err := requireSkeletons(old); err != nil {
			return err
		}
	}
	var files map[string][]byte
	switch o.from {
	case "reference":
		files, err = Reference(e.Number)
	case "":
		files, err = readSolution(filepath.Join(filepath.Dir(to), entry.Continues))
	default:
		files, err = readSolution(o.from)
	}
	if errors.Is(err, errSkeleton) && hasReference(e.Number) {
		return fmt.Errorf("%w, or begin with --from reference", err)
	}
	if err != nil {
		return err
	}
	if entry.Kind == syllabus.Service && files[raftFile] == nil && !declares(files, "Node") {
		files[raftFile] = []byte(givenRaft)
	}
	for _, name := range old {
		if err := removeOrKeep(name, w); err != nil {
			return err
		}
	}
	return writeFiles(to, files, w)
}

// removeOrKeep removes a file that `start` replaces. An edited placeholder may hold a student's notes or commented-out
// code, so it's renamed instead, and its new name is reported on w.
func removeOrKeep(name string, w io.Writer) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	isEditedPlaceholder := isPlaceholder(text) && !isReleasedSkeleton(name, text)
	isEditedRaft := isGivenRaft(text) && string(syllabus.UnixText(text)) != givenRaft
	if !isEditedPlaceholder && !isEditedRaft {
		return os.Remove(name)
	}

	kept := unusedCopyName(name)
	if err := os.Rename(name, kept); err != nil {
		return err
	}
	fmt.Fprintf(w, "In case you wrote something in %s, a copy of it is in %s\n", filepath.Base(name), kept)
	return nil
}

// unusedCopyName returns a path such as node.go.old or node.go.old2, which neither Go nor the grader treats as code.
func unusedCopyName(name string) string {
	candidate := name + ".old"
	for number := 2; ; number++ {
		if _, err := os.Lstat(candidate); err != nil {
			return candidate
		}
		candidate = fmt.Sprintf("%s.old%d", name, number)
	}
}

// writeFiles writes an exercise's starting files, resets its checkpoint, and lists the files on w.
func writeFiles(to string, files map[string][]byte, w io.Writer) error {
	names := slices.Sorted(maps.Keys(files))
	for _, name := range names {
		if err := outfile.Replace(filepath.Join(to, name), files[name], outfile.Public); err != nil {
			return err
		}
	}
	rememberStart(to)
	fmt.Fprintf(w, "%s now has %s\n", to, strings.Join(names, ", "))
	return nil
}

// isSkeleton reports whether a file is a skeleton. It must either match a released skeleton's checksum, or be a
// placeholder. Teachers copy and adapt placeholders, so those are also recognised by a marker sentence.
func isSkeleton(name string, text []byte) bool {
	return isPlaceholder(text) || isReleasedSkeleton(name, text)
}

func isPlaceholder(text []byte) bool {
	return bytes.Contains(text, []byte("This file is the skeleton.")) && hasOnlyStubs(text)
}

func isReleasedSkeleton(name string, text []byte) bool {
	dir, file, _ := strings.Cut(folderAndName(name), "/")
	return slices.Contains(syllabus.Named(dir).Skeletons[file], syllabus.Checksum(text))
}

// hasOnlyStubs reports whether a file is valid Go with no struct fields, no branches and no function longer than one
// statement. Anything more is a student's work, even if they left the marker sentence in.
func hasOnlyStubs(text []byte) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		return false
	}
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.IfStmt, *ast.CaseClause, *ast.ForStmt, *ast.RangeStmt:
			return false
		case *ast.BlockStmt:
			if len(node.List) > 1 {
				return false
			}
		case *ast.StructType:
			if node.Fields.NumFields() > 0 {
				return false
			}
		}
	}
	return true
}

// folderAndName returns the last two elements of a file's path, such as "01-election/node.go".
func folderAndName(name string) string {
	if abs, err := filepath.Abs(name); err == nil {
		name = abs
	}
	return filepath.Base(filepath.Dir(name)) + "/" + filepath.Base(name)
}

func checksum(text []byte) uint64 {
	h := fnv.New64a()
	h.Write(text)
	return h.Sum64()
}

// requireSkeletons returns an error unless each file is a skeleton or the given raft.go, so that `start` doesn't
// overwrite a student's work.
func requireSkeletons(files []string) error {
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if !isSkeleton(name, text) && !isGivenRaft(text) {
			return bare.Misuse(fmt.Errorf("%s is no longer the skeleton, so it may hold your work: --force replaces it without keeping a copy", name))
		}
	}
	return nil
}

// hasReference reports whether the course provides a reference solution to start the exercise from.
func hasReference(number int) bool {
	_, err := Reference(number)
	return err == nil
}

// errSkeleton means that a file isn't a solution yet. Its message follows the file name.
var errSkeleton = errors.New("is still the skeleton: do that exercise first")

// readSolution reads the student's Go files in dir. It fails if there are none, or if any is still a skeleton.
func readSolution(dir string) (map[string][]byte, error) {
	list, err := lab.StudentFiles(dir)
	if err != nil {
		return nil, bare.Misuse(fmt.Errorf("--from: %w", err))
	}
	files := map[string][]byte{}
	for _, name := range list {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		if isSkeleton(name, text) {
			return nil, fmt.Errorf("%s %w", name, errSkeleton)
		}
		files[filepath.Base(name)] = text
	}
	if len(files) == 0 {
		return nil, errors.New("there are no Go files in " + dir)
	}
	return files, nil
}
