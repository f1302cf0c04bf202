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
		t.Fatalf("reading the course overview: %v", err)
	}
	for i, e := range catalog.All() {
		expect.Equal(t, "the number of "+e.Name, e.Number, i)
		text, err := os.ReadFile(filepath.Join("..", e.Name, "README.md"))
		if err != nil {
			t.Fatalf("reading an exercise's README: %v", err)
		}
		for _, want := range []string{
			fmt.Sprintf("# %d. %s\n", e.Number, e.Title), fmt.Sprintf("**Points:** %d.", e.Of()), "<details><summary>",
			"go run ./tests/exercises/" + e.Name + " check",
		} {
			if !strings.Contains(string(text), want) {
				t.Errorf("tests/exercises/%s/README.md lacks %q", e.Name, want)
			}
		}
		if row := fmt.Sprintf("| %d | [%s](%s) | %d |", e.Number, e.Title, e.Name, e.Of()); !strings.Contains(string(overview), row) {
			t.Errorf("tests/exercises/README.md lacks the row %q (number, title, points)", row)
		}
	}
}

func TestGradedTestsHavePointsDescriptionsAndUniqueNames(t *testing.T) {
	seen := map[string]bool{}
	for _, e := range catalog.All() {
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
		t.Fatalf("listing the exercise folders: %v", err)
	}
	var listed, examined []string
	for _, e := range syllabus.All() {
		switch {
		case e.Continues == "":
		case !slices.Contains(listed, e.Continues):
			t.Errorf("%s continues %s, want one of the earlier exercises %v", e.Name, e.Continues, listed)
		default:
			expect.Equal(t, "the kind of "+e.Name+", which continues "+e.Continues, e.Kind, syllabus.Named(e.Continues).Kind)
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
		t.Fatalf("reading exercise 10's README: %v", err)
	}
	for _, p := range check.Properties() {
		if row := "\n| `" + string(p) + "` | "; !strings.Contains(string(readme), row) {
			t.Errorf("10-find-the-bug/README.md doesn't define %s, want a table row that starts with %q", p, row)
		}
	}
}
