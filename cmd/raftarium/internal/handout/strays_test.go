package handout

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

var update = flag.Bool("update", false, "rewrite inventory.txt from the source folder")

func TestInventory(t *testing.T) {
	ours := slices.DeleteFunc(syllabus.All(), isTeacherAdded)
	shipped, _, err := selectFiles(root, handoutFolders(ours, true))
	if err != nil {
		t.Fatalf("selecting the files: %v", err)
	}
	want := slices.DeleteFunc(shipped, func(name string) bool { return path.Ext(name) != ".go" || isGenerated(name) })
	file := filepath.Join(root, inventory)
	if *update {
		put(t, root, inventory, strings.Join(want, "\n")+"\n")
	}

	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the inventory: %v", err)
	}
	listed := strings.Fields(string(text))
	const advice = "run `go test ./cmd/raftarium/internal/handout -run TestInventory -update`"
	for _, name := range want {
		if !slices.Contains(listed, name) {
			t.Errorf("inventory.txt lacks %s: if students may read that file, %s", name, advice)
		}
	}
	for _, name := range listed {
		if !slices.Contains(want, name) {
			t.Errorf("inventory.txt lists %s, which a handout doesn't have: %s", name, advice)
		}
	}
}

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

func TestAGoFileIsShippedOnceTheTeacherListsIt(t *testing.T) {
	const helper = "tests/exercises/lab/my helper.go"
	source := copyOfSource(t)
	put(t, source, helper, "package lab")
	text, err := os.ReadFile(filepath.Join(source, inventory))
	if err != nil {
		t.Fatalf("reading the inventory: %v", err)
	}
	put(t, source, inventory, string(text)+"  "+helper+"\r\n")

	shipped := mustPlan(t, source, options{last: wholeCourse}).shipped

	expect.Equal(t, helper+" is shipped", slices.Contains(shipped, helper), true)
}
