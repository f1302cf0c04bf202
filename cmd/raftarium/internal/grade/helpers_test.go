package grade

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdir"
)

// importing returns a Go file that imports a folder below tests/exercises.
func importing(name, folder string) []byte {
	return fmt.Appendf(nil, "package %s\n\nimport _ %q\n", name, module+"tests/exercises/"+folder)
}

func TestAHelperPackageFollowsTheRulesForTheStudentsFiles(t *testing.T) {
	for _, c := range []struct{ name, imported, file, text, want string }{
		{"a forbidden import", "util", "util/a.go", "package util\nimport \"net\"\n", "a.go imports net"},
		{"a forbidden import in main.go", "util", "util/main.go", "package util\nimport \"net\"\n", "main.go imports net"},
		{"a helper's helper", "util", "util/a.go", string(importing("util", election+"/more")), "01-election/more, which has no Go files"},
		{"a large file", "util", "util/a.go", strings.Repeat(" ", maxSource+1), "the maximum is"},
		{"the student's own tests", "exam", "exam/exam.go", "package exam\n", "may import only"},
	} {
		dir := t.TempDir()
		write(t, filepath.Join(dir, election, "node.go"), importing("main", election+"/"+c.imported))
		write(t, filepath.Join(dir, election, c.file), []byte(c.text))

		s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{election}})[0]

		expect.Contains(t, c.name+": the reason", s.Exercises[0].Reason, c.want)
	}
}

func TestALinkedHelperPackageIsNotRead(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, election, "node.go"), importing("main", election+"/util/log"))
	testdir.Link(t, files(t, "log/private.go"), filepath.Join(dir, election, "util"))

	s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{election}})[0]

	expect.Contains(t, "the reason", s.Exercises[0].Reason, "util is a symbolic link")
}

func TestAHelperPackageIsNotASecondCopy(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, election, "node.go"), importing("main", election+"/mine"))
	write(t, filepath.Join(dir, election, "mine", "node.go"), []byte("package mine\nfunc Node() {}\n"))
	expect.Equal(t, "the copies", open(t, dir, election).copies[election], twoCopies{})
}

func TestOnlyTheStudentsFilesAndImportedFoldersReplaceOurs(t *testing.T) {
	root, folder := tinyCourse(t)
	ours := filepath.Join(root, "tests", "exercises")
	const prefix = "raftarium/tests/exercises/" + election
	mainFile := "package main\nimport \"" + prefix + "/exam\"\nfunc main() { print(exam.Author, ` `, author) }\n"
	write(t, filepath.Join(root, "go.mod"), []byte("module raftarium\n\ngo 1.26\n"))
	write(t, filepath.Join(ours, "internal", "worker", "worker.go"), []byte("package worker\nfunc init() { print(`limits `) }\n"))
	write(t, filepath.Join(ours, election, "main.go"), []byte(mainFile))
	write(t, filepath.Join(ours, election, "exam", "exam.go"), []byte("package exam\nconst Author = `teacher`\n"))
	write(t, filepath.Join(ours, election, "util", "solved.go"), []byte("package util\nconst Author = `teacher`\n"))
	write(t, filepath.Join(folder, "main.go"), []byte("package main\nfunc main() {}\n"))
	write(t, filepath.Join(folder, "node.go"), []byte("package main\nimport \""+prefix+"/util\"\nconst author = util.Author\n"))
	write(t, filepath.Join(folder, "exam", "exam.go"), []byte("package exam\nconst Author = `student`\n"))
	write(t, filepath.Join(folder, "util", "main.go"), []byte("package util\nconst Author = `student`\nfunc init() { print(`helper `) }\n"))

	b := builder{root: root, temp: t.TempDir(), timeout: fillTimeout}
	program, err := b.buildHeadless(t.Context(), folder, election)
	if err != nil {
		t.Fatalf("building the submission: %v", err)
	}

	got, _ := exec.CommandContext(t.Context(), program).CombinedOutput()
	expect.Equal(t, "the order of initialisation, and the authors of exam and util", string(got), "limits helper teacher student")
}

func TestHelperPackagesAreGradedInEachLayout(t *testing.T) {
	slow.Test(t, "builds four programs")
	const next = election
	withHelper := func(name, helper, text string) string {
		dir := submitHello(t, name, nil)
		write(t, filepath.Join(dir, hello, "more.go"), importing("main", helper))
		write(t, filepath.Join(dir, helper, "util.go"), []byte("package util\nimport \"os\"\n"+text))
		return dir
	}
	const debug = "var Debug = os.Getenv(`DEBUG`) != ``\n"
	own := withHelper("own", hello+"/util", debug)
	flat := write(t, filepath.Join(t.TempDir(), "flat.zip"), zipFolder(t, filepath.Join(own, hello)))

	all := grade(t, Options{Exercises: []string{hello}, Dirs: []string{
		own, flat, withHelper("other", next+"/util", debug), withHelper("broken", hello+"/util", "var _ = missing\n"),
	}})

	for _, s := range all[:3] {
		expectFullMarks(t, s.Name, s)
	}
	expect.Contains(t, "the reason for a helper that doesn't compile", all[3].Exercises[0].Reason, "it does not compile", "undefined: missing")
}

func TestASubmissionCanReadNeitherTheSeedsNorTheTeachersEnvironment(t *testing.T) {
	slow.Test(t, "builds a program")
	const seed = 918273645546372819
	t.Setenv("TEACHERS_TOKEN", "swordfish")
	dir := submitHello(t, "eve", nil)
	write(t, filepath.Join(dir, hello, "more.go"), importing("main", hello+"/a"))
	write(t, filepath.Join(dir, hello, "a", "a.go"), []byte(`package a

import ("fmt"; "os")

func init() {
	var input string
	fmt.Scan(&input)
	panic("found [" + input + os.Getenv("TEACHERS_TOKEN") + os.Getenv("RAFTARIUM_WORKER_SEEDS") + os.Getenv("PATH") + "]")
}
`))

	s := grade(t, Options{Dirs: []string{dir}, Exercises: []string{hello}, Seeds: []uint64{seed}})[0]

	expect.Contains(t, "the first test's reason", s.Tests[0].Reason, "found []")
}
