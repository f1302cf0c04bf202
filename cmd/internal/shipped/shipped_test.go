package shipped

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

const own = exercisesDir + "/11-quorum/"

var exercises = []syllabus.Entry{{Name: "11-quorum"}}

func put(source fstest.MapFS, name, text string) { source[name] = &fstest.MapFile{Data: []byte(text)} }

// goFile returns a Go file that imports one of our packages and embeds a pattern.
func goFile(imported, pattern string) string {
	return fmt.Sprintf("package p\nimport (\n_ %q\n\"embed\"\n)\n//go:embed %s\nvar files embed.FS\n", gotool.Module()+"/"+imported, pattern)
}

// product returns a source folder without a list, in which every file has a reason to be shipped.
func product() fstest.MapFS {
	source := fstest.MapFS{}
	for name, text := range map[string]string{
		"go.mod": "", "source.go": "package raftarium",
		"cmd/raftarium/main.go": goFile("viz/draw", "page.html"), "cmd/raftarium/page.html": "",
		"viz/draw/checklist.go": "package draw",
		"viz/draw/draw_js.go":   "//go:build viz\n\n" + goFile("internal/teach/scenarios", "a.css"), "viz/draw/a.css": "",
		libraryFile: "package scenarios\nconst libraryOrder = `\n\tintro\n\tdeleted`", "docs/scenarios/intro.txt": "",

		"README.md":       "[guide](docs/guide.md#start), `run a.raft`, [outside](tests/README.md)",
		"docs/guide.md":   "![a](pictures/a.png) [book](book/lesson-1.md) [back](../README.md) <!-- [key](key.md) -->",
		"docs/book/a.txt": "", "docs/pictures/a.png": "", "docs/book/lesson-1.md": "[run](a.txt#step=1)",

		own + "README.md": "![a](<img/my shot.png>) Open `demo.raft`.", own + "img/my shot.png": "", own + "demo.raft": "",
		own + "main.go": "package main", own + "given/helper.go": "package given",
		own + "exam/exam.go": goFile("tests/mytools", "cases"), own + "exam/cases/a [1].txt": "", "tests/mytools/tools.go": "package mytools",
		own + "own_test.go": goFile("my/solution", "testdata/a.txt"), own + "testdata/a.txt": "",
		exercisesDir + "/reference/11-quorum/node.go": "package main", exercisesDir + "/reference/11-quorum/timer/timer.go": "package timer",
		finaleDir + "/main.go": "package main",
	} {
		put(source, name, text)
	}
	return source
}

// update rewrites the generated files, and returns the added paths.
func update(t *testing.T, source fstest.MapFS) []string {
	t.Helper()
	files, added, err := Update(source, exercises)
	if err != nil {
		t.Fatalf("updating the list: %v", err)
	}
	for name, text := range files {
		put(source, name, string(text))
	}
	return added
}

func TestANewListNamesEveryNeededFile(t *testing.T) {
	source := product()

	added := update(t, source)

	all := slices.Sorted(maps.Keys(source))
	expect.DeepEqual(t, "the added files", added, all)
	expect.DeepEqual(t, "the listed files", Listed(source), all)
	expect.Len(t, "the files that a second update adds", update(t, source), 0)
	expect.Contains(t, scenariosFile, string(source[scenariosFile].Data), "//\n//go:embed intro.txt\nvar Files")
}

func TestStrayFilesAreLeftOutAndStopNothing(t *testing.T) {
	clean := product()
	update(t, clean)
	names := []string{
		"grades.csv", "Ann's notes.txt", "README.md~", "desktop.ini", "key.md", "scan.png", "a.raft", "midterm.txt", "node.go.old",
		".#node.go", "_node.go", "_old/node.go", "testdata/ann/node.go", "download/ann.zip",
	}
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 2))
		source := maps.Clone(clean)
		for _, name := range slices.Sorted(maps.Keys(clean)) {
			if folder := path.Dir(name); folder != own+"exam/cases" { // which is embedded whole
				put(source, path.Join(folder, names[random.IntN(len(names))]), "private")
			}
		}
		for _, name := range []string{
			"tests/README.md", "docs/key.md", "my/solution/node.go", "viz/ann/node.go", "viz/draw/debug_test.go", "web/_dist/a.js",
			exercisesDir + "/11-quorum.csv", exercisesDir + "/solution.go", exercisesDir + "/11-submissions/ann/node.go",
			exercisesDir + "/reference/12-draft/node.go", finaleDir + "/machines.go", finaleDir + "/node/node.go",
			own + "ann/go.mod", own + "ann/raft/node.go",
		} {
			put(source, name, "package private")
		}
		source[own+"link.go"] = &fstest.MapFile{Data: []byte("main.go"), Mode: fs.ModeSymlink}

		expect.Len(t, fmt.Sprint("the missing files with seed ", seed), Missing(source, exercises), 0)
		expect.Len(t, fmt.Sprint("the added files with seed ", seed), update(t, source), 0)
		expect.DeepEqual(t, fmt.Sprint("the listed files with seed ", seed), Listed(source), Listed(clean))
	}
}

func TestAddedCodeIsMissingUntilTheUpdate(t *testing.T) {
	for _, name := range []string{
		"scratch.go", "viz/draw/my list.go", "viz/draw/key_linux.go", "tests/mytools/more.go", own + "new/new.go",
		own + "exam/cases/b.txt", exercisesDir + "/reference/11-quorum/log.go",
	} {
		source := product()
		update(t, source)
		put(source, name, "package p")

		expect.DeepEqual(t, "the missing files", Missing(source, exercises), []string{name})
		expect.DeepEqual(t, "the added files", update(t, source), []string{name})
		expect.Len(t, "the missing files after adding "+name, Missing(source, exercises), 0)
	}
}

func TestAnAddedTestIsListedButNeverMissing(t *testing.T) {
	source := product()
	update(t, source)
	put(source, own+"exam/exam_test.go", "package exam")

	expect.Len(t, "the missing files", Missing(source, exercises), 0)
	expect.DeepEqual(t, "the added files", update(t, source), []string{own + "exam/exam_test.go"})
}

func TestAUsersLinesAreKeptWhileTheirFilesExist(t *testing.T) {
	source := product()
	update(t, source)
	data := []string{own + "testdata/b.txt", own + "testdata/more/c.txt"}
	for _, name := range data {
		put(source, name, "")
	}
	list := strings.Replace(string(source[ListFile].Data), "var Source", "//go:embed "+own+"testdata\nvar Source", 1)
	put(source, ListFile, strings.ReplaceAll(list, "\n", "\r\n"))

	expect.DeepEqual(t, "the files that a folder's line adds", update(t, source), data)

	delete(source, data[0])
	update(t, source)
	list = string(source[ListFile].Data)
	expect.Equal(t, "the deleted file is listed", strings.Contains(list, data[0]), false)
	expect.Equal(t, "the other file is listed", strings.Contains(list, data[1]), true)
}

func TestANeededFileThatGoCannotEmbedIsRefused(t *testing.T) {
	source := product()
	put(source, own+"README.md", "![a](Ann%27s.png)")
	put(source, own+"Ann's.png", "")

	_, _, err := Update(source, exercises)

	expect.Contains(t, "the error", fmt.Sprint(err), "rename it", own+"Ann's.png")
}
