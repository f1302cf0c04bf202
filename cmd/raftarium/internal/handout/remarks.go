package handout

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/checkout"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// missingBookNote is the remark for a handout without --url.
const missingBookNote = "note: the exercises refer to the book, and the README tells students to ask you for its address.\n" +
	"To link to it instead, publish the site from `raftarium web --out`, and give handout its address with --url.\n"

// writeRemarks warns the teacher about anything in the handout that they may not have intended, with the most urgent
// remark last. root, dir and solutions are as for [Write], and outdated is the result of [checkout.CheckProgram].
func writeRemarks(w io.Writer, root, dir string, solutions []int, outdated error) {
	fmt.Fprint(w, "note: use the same version of raftarium for all of a course's handouts, solutions and updates.\n"+
		"Files from another version may not compile in your students' copies.\n")
	if len(solutions) > 0 {
		fmt.Fprint(w, "note: if your students already have a handout, this one would replace their work.\n"+
			"Give them only reference, course and README.md from its tests/exercises folder.\n")
	}
	for _, number := range solutions {
		if e := syllabus.Numbered(number); e.Continues != "" && e.Part == "" {
			fmt.Fprintf(w, "note: raftarium has no solution to %s, so reference/%[1]s holds only the\n"+
				"solution to %s. Replace these files with your own solution.\n", e.Name, e.Continues)
		}
	}
	for _, e := range syllabus.All() {
		if isTeacherAdded(e) {
			fmt.Fprintf(w, "note: students get these files from %s unchanged, so keep your solution elsewhere: %s\n",
				e.Name, strings.Join(copiedFiles(filepath.Join(dir, "tests", "exercises", e.Name)), ", "))
		}
	}

	if outdated != nil {
		fmt.Fprintf(w, "warning: %v\n", outdated)
	}
	if outdated != nil && len(solutions) > 0 {
		fmt.Fprintln(w, "warning: the solutions for --with are built into this program, so they don't include your edits.")
	}
	for _, name := range checkout.Unlisted(root) {
		fmt.Fprintf(w, "warning: the handout lacks %s, because this program was built without it.\n"+
			"Add the exercise to the syllabus and catalog packages, build raftarium again,\n"+
			"and write a new handout. See docs/own-exercises.md.\n", name)
	}
	warnAboutSolutions(w, dir)
}

// warnAboutSolutions names the files in the handout in dir that may give a solution away. It skips a teacher's own
// exercises, because writeRemarks lists all their files.
func warnAboutSolutions(w io.Writer, dir string) {
	var list strings.Builder
	for _, e := range slices.DeleteFunc(syllabus.All(), isTeacherAdded) {
		for _, name := range possibleSolutions(filepath.Join(dir, "tests", "exercises", e.Name), e) {
			fmt.Fprintf(&list, "  tests/exercises/%s/%s\n", e.Name, name)
		}
	}
	if list.Len() > 0 {
		fmt.Fprintf(w, "warning: the handout includes these files, which aren't raftarium's skeletons and may hold a solution:\n%s"+
			"Unless your students should get them, restore or remove them in the source folder, and write a new handout.\n", &list)
	}
}

// isTeacherAdded reports whether e is a coding exercise that a teacher added. raftarium knows neither its skeleton nor
// its solution, so it can't tell which of them is in the folder.
func isTeacherAdded(e syllabus.Entry) bool {
	return e.HasReference() && e.Part == "" && e.Skeletons == nil
}

// copiedFiles lists the files in a handout's exercise folder, except the generated ones.
func copiedFiles(folder string) (names []string) {
	generated := []string{"exercise_test.go", lab.ChecksumFile}
	// Write has just created the folder, so it's readable.
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !slices.Contains(generated, name) {
			names = append(names, name)
		}
		return err
	})
	return names
}
