package handout

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

func TestAGoFileInAnyFolderIsLeftOutOrNamed(t *testing.T) {
	source := copyOfSource(t)
	clean := mustPlan(t, source, options{last: wholeCourse})
	expect.Len(t, "files added to a clean source folder", clean.added, 0)

	names := []string{"solution.go", "key_linux.go", "my notes.go", "ann/node.go", "old/v2/main.go"}
	random := rand.New(rand.NewPCG(1, 2))
	var strays, inExercises []string
	planted := map[string]bool{}
	for _, name := range clean.shipped {
		folder := path.Dir(name)
		if planted[folder] {
			continue
		}
		planted[folder] = true
		name = path.Join(folder, names[random.IntN(len(names))])
		put(t, source, name, "package "+path.Base(folder))
		if isExercise, _ := path.Match("[0-9][0-9]-*", strings.Split(name+"//", "/")[2]); isExercise {
			inExercises = append(inExercises, name)
		} else {
			strays = append(strays, name)
		}
	}

	o := options{last: wholeCourse, ownSkeletons: true}
	_, refusal := newPlan(source, o)
	if refusal == nil {
		t.Fatalf("got no error, want one that names the %d stray files", len(strays))
	}

	// Follow the advice, and move away only the files that the error names.
	for _, name := range strays {
		if strings.Contains(refusal.Error(), "  "+name+"\n") {
			expect.Equal(t, "the error of removing "+name, os.Remove(filepath.Join(source, name)), nil)
		}
	}
	p := mustPlan(t, source, o)
	slices.Sort(inExercises)
	added := slices.DeleteFunc(slices.Clone(p.shipped), func(name string) bool { return slices.Contains(clean.shipped, name) })
	expect.DeepEqual(t, "the additional files in the handout", added, inExercises)

	var remarks strings.Builder
	writeRemarks(&remarks, p)
	for _, e := range syllabus.All() {
		expect.Contains(t, "the remarks", remarks.String(),
			fmt.Sprintf("from %s unchanged, so keep your solution elsewhere: %s\n", e.Name, strings.Join(filesIn(inExercises, e), ", ")))
	}
}

// The patterns in source.go skip some names, but the compiler doesn't.
func TestAHandoutNamesAGoFileThatOnlyTheProgramContains(t *testing.T) {
	source := copyOfSource(t)
	strays := []string{"cmd/raftarium/internal/grade/classlist.go", "raft/core/classlist.go", "scratch.go"}
	for _, name := range strays {
		put(t, source, name, "")
	}

	_, err := newPlan(source, options{last: wholeCourse})

	expect.DeepEqual(t, "the named files", namedFiles(err), strays)
}

func TestAGoFileIsShippedOnceTheTeacherListsIt(t *testing.T) {
	const helper = "tests/exercises/lab/my helper.go"
	source := copyOfSource(t)
	put(t, source, helper, "package lab")
	text, err := os.ReadFile(filepath.Join(source, inventoryFile))
	if err != nil {
		t.Fatalf("reading the inventory: %v", err)
	}
	put(t, source, inventoryFile, string(text)+"  "+helper+"\r\n")

	shipped := mustPlan(t, source, options{last: wholeCourse}).shipped

	expect.Equal(t, helper+" is shipped", slices.Contains(shipped, helper), true)
}

// namedFiles returns the files that a refusal lists. err may be nil.
func namedFiles(err error) (names []string) {
	list, _, _ := strings.Cut(fmt.Sprint(err), "They may be private")
	for line := range strings.Lines(list) {
		if name, ok := strings.CutPrefix(line, "  "); ok {
			names = append(names, strings.TrimSpace(name))
		}
	}
	slices.Sort(names)
	return names
}

// sourceFolders returns the folders of the embedded source, apart from its root.
func sourceFolders(t *testing.T) (folders []string) {
	t.Helper()
	err := fs.WalkDir(raftarium.Source, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && name != "." {
			folders = append(folders, name)
		}
		return err
	})
	if err != nil {
		t.Fatalf("listing the embedded source: %v", err)
	}
	return folders
}

func TestAProgramNamesExactlyItsStrayFiles(t *testing.T) {
	const own = exercisesDir + "/11-quorum/"
	source := copyOfSource(t)
	put(t, source, exercisesDir+"/00-hello/README.md", "This text doesn't mention our scenario.")
	put(t, source, own+"README.md", "![a](a.png) ![b](img/b.JPG) Open `demo.raft`.")
	put(t, source, own+"main.go", "package main\nimport _ \"embed\"\n//go:embed table.csv\nvar table string\n")
	put(t, source, own+"exam/exam.go", "package exam\nimport \"embed\"\n//go:embed cases\nvar cases embed.FS\n")
	put(t, source, own+judgeFile, "package judge\nimport _ \"embed\"\n//go:embed key.txt\nvar key string\n")
	put(t, source, own+"own_test.go", "package main\nconst input = \"testdata/a.txt\"\n")
	put(t, source, own+"exam/exam_test.go", "package exam\nvar input = filepath.Join(`../testdata`, `data.txt`)\n")
	for _, name := range []string{
		"a.png", "img/b.JPG", "demo.raft", "table.csv", "exam/cases/a.txt", "exam/helper/helper.go", "judge/key.txt",
		"testdata/a.txt", "testdata/data.txt", "../reference/11-quorum/node.go", "../reference/11-quorum/node_test.go",
		"../01-election/exam/more.go",
	} {
		put(t, source, path.Join(own, name), "")
	}
	expect.Equal(t, "the error for a teacher's own exercise", checkBuiltIn(os.DirFS(source)), nil)

	names := []string{"grades.csv", "SOLUTION.md", "seeds", "node.go.old", "scan.png", "midterm.raft", "downloads/ann.zip", "testdata/key.txt"}
	random := rand.New(rand.NewPCG(1, 2))
	strays := []string{
		own + "grades.csv", own + "exam/seeds.txt", own + "judge/notes.txt", own + "testdata/grades.csv", own + "testdata/ann/node.go",
		own + "testdata/ata.txt", own + "testdata/ann/a.txt", referenceDir + "/2026-ann/node.go", referenceDir + "/12-draft/node.go",
		exercisesDir + "/11-submissions/ann/node.go", exercisesDir + "/11-quorum.csv", referenceDir + "/node/debug_test.go",
		exercisesDir + "/lab/debug_test.go",
	}
	for _, folder := range sourceFolders(t) {
		name := "mine.go" // the patterns take nothing else from the other folders
		if isInExercise(folder) {
			name = names[random.IntN(len(names))]
		}
		strays = append(strays, path.Join(folder, name))
	}
	for _, name := range strays {
		put(t, source, name, "")
	}

	slices.Sort(strays)
	expect.DeepEqual(t, "the named files", namedFiles(checkBuiltIn(os.DirFS(source))), strays)
}

func TestASiteNamesAGoFileInAnyOfOurPackages(t *testing.T) {
	source := copyOfSource(t)
	for _, name := range []string{
		"viz/app/mine_test.go", "viz/app/_old.go", "viz/app/notes.txt", "cmd/myraft/main.go", "my/raft/raft.go",
		exercisesDir + "/01-election/helper.go", finaleDir + "/node.go",
	} {
		put(t, source, name, "")
	}
	expect.Equal(t, "the error for files that the page can't contain", checkPackages(os.DirFS(source)), nil)

	var strays []string
	for _, folder := range sourceFolders(t) {
		code, _ := fs.Glob(raftarium.Source, folder+"/*.go")
		if slices.ContainsFunc(code, isProgramCode) && !strings.HasPrefix(folder, exercisesDir) {
			strays = append(strays, folder+"/debug_js.go")
			put(t, source, folder+"/debug_js.go", "")
		}
	}

	slices.Sort(strays)
	expect.DeepEqual(t, "the named files", namedFiles(checkPackages(os.DirFS(source))), strays)
}
