package catalog_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/syllabus"
)

// The READMEs must match the exercises.
func TestReadmesMatchTheExercises(t *testing.T) {
	overview, err := os.ReadFile("../README.md")
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for i, e := range catalog.All() {
		expect.Equal(t, "the number of "+e.Name, e.Number, i)
		text, err := os.ReadFile(filepath.Join("..", e.Name, "README.md"))
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{
			fmt.Sprintf("# %d. %s\n", e.Number, e.Title), fmt.Sprintf("**Points:** %d.", e.Of()), "<details><summary>",
			"go run ./tests/exercises/" + e.Name + " check",
		} {
			if !strings.Contains(string(text), want) {
				t.Errorf("the README of %s does not say %q", e.Name, want)
			}
		}
		if row := fmt.Sprintf("| %d | [%s](%s) | %d |", e.Number, e.Title, e.Name, e.Of()); !strings.Contains(string(overview), row) {
			t.Errorf("the overview lacks %q", row)
		}
		for _, test := range e.Tests {
			if test.Points <= 0 {
				t.Errorf("%s: the test %q is worth %d points, want at least 1", e.Name, test.Name, test.Points)
			}
			expect.Equal(t, e.Name+"/"+test.Name+" has a description", test.What != "", true)
			expect.Equal(t, e.Name+"/"+test.Name+" is listed twice", seen[e.Name+test.Name], false)
			seen[e.Name+test.Name] = true
		}
	}
}

func TestFoldersSyllabusAndCatalogAgree(t *testing.T) {
	folders, err := fs.Glob(os.DirFS(".."), "[0-9]*-*")
	if err != nil {
		t.Fatal(err)
	}
	var listed, examined []string
	for _, e := range syllabus.All() {
		if e.Continues != "" && (!slices.Contains(listed, e.Continues) || syllabus.Named(e.Continues).Kind != e.Kind) {
			t.Errorf("%s continues %s, which is not an earlier exercise of the same kind", e.Name, e.Continues)
		}
		listed = append(listed, e.Name)
	}
	for _, e := range catalog.All() {
		examined = append(examined, e.Name)
	}
	expect.DeepEqual(t, "exercises in the syllabus, against the folders", listed, folders)
	expect.DeepEqual(t, "exercises in the catalog, against the folders", examined, folders)
}

func TestExerciseTenDefinesEachProperty(t *testing.T) {
	readme, err := os.ReadFile(filepath.Join("..", "10-find-the-bug", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range check.Properties() {
		if row := "\n| `" + string(p) + "` | "; !strings.Contains(string(readme), row) {
			t.Errorf("the README has no row %q", row)
		}
	}
}
