package handout

import (
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/cmd/internal/shipped"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

const root = "../../../.."

// put writes a file into a source folder.
func put(t *testing.T, source, name, text string) {
	t.Helper()
	w := writer{dir: source}
	w.write(name, []byte(text))
	if w.errs != nil {
		t.Fatalf("writing %s: %v", name, w.errs)
	}
}

// copyOfSource returns a source folder that the test may change.
func copyOfSource(t *testing.T) string {
	t.Helper()
	source := t.TempDir()
	if err := os.CopyFS(source, raftarium.Source); err != nil {
		t.Fatalf("copying the source: %v", err)
	}
	return source
}

// generate does what `go generate` does in a source folder.
func generate(t *testing.T, source string) {
	t.Helper()
	files, _, err := shipped.Update(os.DirFS(source), syllabus.All())
	if err != nil {
		t.Fatalf("updating the list of shipped files: %v", err)
	}
	for name, text := range files {
		put(t, source, name, string(text))
	}
}

// handOut runs `raftarium handout` in a source folder, and returns its error and the files at the handout's top level.
func handOut(t *testing.T, source string) (written []string, err error) {
	t.Chdir(source)
	dir := filepath.Join(t.TempDir(), "course")
	cmd := Command()
	cmd.SetArgs([]string{"--last", "1", dir})
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	err = cmd.ExecuteContext(t.Context())
	written, _ = fs.Glob(os.DirFS(dir), "*") // the pattern is valid
	return written, err
}

func mustPlan(t *testing.T, source string, o options) *plan {
	t.Helper()
	p, err := newPlan(source, o)
	if err != nil {
		t.Fatalf("planning a handout with %+v: %v", o, err)
	}
	return p
}

func TestAPrivateFileInAnyFolderIsNotShipped(t *testing.T) {
	source := copyOfSource(t)
	clean := mustPlan(t, source, options{last: wholeCourse})
	expect.Len(t, "files left out of a clean source folder", clean.leftOut, 0)

	names := []string{"grades.csv", ".env", "notes.md", "node.go.old", "_node.go", ".node.go", "key.pdf", "scan.png", "seeds", "#node.go#", "key.txt",
		"Ann's notes.txt", "README.md~"}
	random := rand.New(rand.NewPCG(1, 2))
	private := []string{"tests/exercises/hidden.txt", "tests/exercises/solution.go", "tests/exercises/01-election/exam/hidden.txt"}
	for _, folder := range []string{"docs/scenarios", "internal/teach/cases", "internal/teach/rulelesson", "viz", exercisesDir + "/01-election/notes"} {
		private = append(private, folder+"/midterm.txt", folder+"/midterm.raft", folder+"/README.md")
	}
	private = append(private, exercisesDir+"/01-election/midterm.raft")
	planted := map[string]bool{}
	for _, name := range clean.shipped {
		if folder := path.Dir(name); !planted[folder] {
			planted[folder] = true
			private = append(private, path.Join(folder, names[random.IntN(len(names))]))
		}
	}
	for _, name := range private {
		put(t, source, name, "private")
	}
	generate(t, source)

	p := mustPlan(t, source, options{last: wholeCourse})
	expect.DeepEqual(t, "the shipped files", p.shipped, clean.shipped)
	named := slices.DeleteFunc(private, func(name string) bool {
		isInExercise := strings.HasPrefix(name, exercisesDir+"/0") || strings.HasPrefix(name, exercisesDir+"/1")
		return !isInExercise || strings.ContainsAny(path.Base(name)[:1], "._")
	})
	slices.Sort(named)
	expect.DeepEqual(t, "the files that the teacher is told about", slices.Sorted(slices.Values(p.leftOut)), named)
	var remarks strings.Builder
	writeRemarks(&remarks, p)
	expect.Contains(t, "the remarks", remarks.String(), named...)
}

func TestAFileIsShippedOnlyForAReason(t *testing.T) {
	const e = exercisesDir + "/11-quorum"
	for _, c := range []struct {
		name, readme, embed, file string
		want                      bool
	}{
		{"scenario", "Open `a.raft`.", "", e + "/a.raft", true},
		{"scenario in a command", "go run ./" + e + " ./" + e + "/runs/a.raft", "", e + "/runs/a.raft", true},
		{"scenario in a link", "[a](runs/a.raft)", "", e + "/runs/a.raft", true},
		{"scenario with a similar name", "Open midterm.raft.", "", e + "/term.raft", false},
		{"scenario in a comment", "<!-- key.raft -->", "", e + "/key.raft", false},
		{"scenario outside the exercise", "Write one like docs/key.raft.", "", "docs/key.raft", false},
		{"image", "![a](a.png)", "", e + "/a.png", true},
		{"image with a title", `![a](./img/A.JPG "a")`, "", e + "/img/A.JPG", true},
		{"image with an escaped space", "![a](my%20a.png)", "", e + "/my a.png", true},
		{"image in angle brackets", "![a](<shot (1).png>)", "", e + "/shot (1).png", true},
		{"image after a link", "[b](b.md), then ![a](a.svg?raw=true)", "", e + "/a.svg", true},
		{"image in a definition", "[a]: a.gif", "", e + "/a.gif", true},
		{"image in HTML", `<img alt="a" src='a.webp'>`, "", e + "/a.webp", true},
		{"image in a srcset", `<source srcset="a.png 1x, b.png 2x">`, "", e + "/b.png", true},
		{"image from the root", "![a](/docs/a.png)", "", "docs/a.png", true},
		{"image in a comment", "<!--\n![a](key.png)\n-->", "", e + "/key.png", false},
		{"image with a similar name", "![a](monkey.png)", "", e + "/key.png", false},
		{"image that is only mentioned", "Draw it, as in key.png.", "", e + "/key.png", false},
		{"link to a table", "[grades](grades.csv)", "", e + "/grades.csv", false},
		{"embedded file", "", `"a b.txt"`, e + "/a b.txt", true},
		{"embedded by a pattern", "", "*.txt", e + "/a.txt", true},
		{"beside an embedded file", "", "*.txt", e + "/a.csv", false},
		{"in an embedded folder", "", "testdata", e + "/testdata/x/a.txt", true},
		{"hidden in an embedded folder", "", "data", e + "/data/.env", false},
		{"hidden, but embedded with all", "", "all:data", e + "/data/.keep", true},
		{"Go file", "", "", e + "/given/checklist.go", true},
		{"test", "", "", e + "/e_test.go", false},
		{"test data", "", "", e + "/testdata/ann/node.go", false},
		{"Go file in a folder that Go ignores", "", "", e + "/_solution/node.go", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			source := t.TempDir()
			put(t, source, e+"/README.md", c.readme)
			put(t, source, e+"/e.go", "package e\nimport \"embed\"\n//go:embed e.go "+c.embed+"\nvar files embed.FS\n")
			put(t, source, c.file, "")
			listed := []string{e + "/README.md", e + "/e.go"}

			unlisted := selectFiles(os.DirFS(source), listed, []string{e})
			selected := selectFiles(os.DirFS(source), append(listed, c.file), []string{e})

			expect.DeepEqual(t, "the selected files before "+c.file+" is listed", unlisted, listed)
			expect.Equal(t, c.file+" is selected once it's listed", slices.Contains(selected, c.file), c.want)
		})
	}
}

func TestAFileThatOnlyTheAnswerKeyEmbedsIsLeftOut(t *testing.T) {
	const folder = exercisesDir + "/10-find-the-bug"
	source := t.TempDir()
	put(t, source, path.Join(folder, judgeFile), "package judge\nimport _ \"embed\"\n//go:embed key.txt\nvar key string\n")
	put(t, source, folder+"/judge/key.txt", "private")
	listed := []string{path.Join(folder, judgeFile), folder + "/judge/key.txt"}

	selected := selectFiles(os.DirFS(source), listed, []string{folder})

	expect.DeepEqual(t, "the selected files", selected, listed[:1])
}

func TestAHandoutOmitsTheTeachersSolutionToTheFinale(t *testing.T) {
	source := copyOfSource(t)
	for _, name := range []string{"machines.go", "node/node.go", "service/server.go"} {
		put(t, source, path.Join(finaleDir, name), "package main")
	}
	generate(t, source)

	got := mustPlan(t, source, options{last: wholeCourse}).shipped

	expect.DeepEqual(t, "the shipped files", got, mustPlan(t, root, options{last: wholeCourse}).shipped)
	expect.Equal(t, "the finale's program is shipped", slices.Contains(got, finaleDir+"/main.go"), true)
}

func TestAnExerciseThatTheProgramLacksIsRefused(t *testing.T) {
	source := copyOfSource(t)
	put(t, source, "tests/exercises/11-quorum/exam/exam.go", "package exam")

	_, err := newPlan(source, options{last: wholeCourse})

	if err == nil || !strings.Contains(err.Error(), "would lack 11-quorum") {
		t.Errorf("got the error %v, want one that names 11-quorum", err)
	}
	mustPlan(t, source, options{last: 3})
}

func TestAnOutdatedProgramWritesNothing(t *testing.T) {
	source := copyOfSource(t)
	put(t, source, "tests/exercises/01-election/exam/more.go", "package exam")

	written, err := handOut(t, source)

	expect.Contains(t, "the error", fmt.Sprint(err), "exam/more.go", "go generate", "go install")
	expect.Len(t, "the written files", written, 0)
}

func TestAnAddedGoFileStopsAHandoutUntilItIsListed(t *testing.T) {
	const added = "viz/draw/checklist.go"
	source := copyOfSource(t)
	put(t, source, added, "package draw")

	written, err := handOut(t, source)
	expect.Contains(t, "the error", fmt.Sprint(err), added, "go generate")
	expect.Len(t, "the written files", written, 0)

	generate(t, source)
	_, err = handOut(t, source)
	expect.Equal(t, "the error after go generate", err, nil)
	expect.Equal(t, added+" is shipped", slices.Contains(mustPlan(t, source, options{last: 1}).shipped, added), true)
}
