package shipped_test

import (
	"bytes"
	"go/build"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/cmd/internal/shipped"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

const root = "../../.."

// packages returns the shipped packages below the root, keyed by folder.
func packages() map[string]*build.Package {
	all := map[string]*build.Package{}
	for _, name := range shipped.Listed(os.DirFS(".")) {
		if folder := path.Dir(name); shipped.IsCode(name) && folder != "." && all[folder] == nil {
			all[folder], _ = build.ImportDir(folder, 0) // the compiler reports errors
		}
	}
	return all
}

// matching returns the paths that any of the patterns match in folder.
func matching(folder string, patterns ...string) (names []string) {
	for _, pattern := range patterns {
		found, _ := fs.Glob(os.DirFS("."), path.Join(folder, pattern)) // the compiler has checked the patterns
		names = append(names, found...)
	}
	return names
}

func TestTheGeneratedFilesAreUpToDate(t *testing.T) {
	t.Chdir(root)
	files, added, err := shipped.Update(os.DirFS("."), syllabus.All())
	if err != nil {
		t.Fatalf("computing the list of shipped files: %v", err)
	}

	for _, name := range added {
		t.Errorf("%s lacks %s", shipped.ListFile, name)
	}
	for name, want := range files {
		if got, _ := os.ReadFile(name); !bytes.Equal(syllabus.UnixText(got), want) { // a missing file differs too
			t.Errorf("%s is out of date: run `go generate` in the module's root", name)
		}
	}
}

func TestSourceHasExactlyTheListedFiles(t *testing.T) {
	var embedded []string
	err := fs.WalkDir(raftarium.Source, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			embedded = append(embedded, name)
		}
		return err
	})

	expect.Equal(t, "the error from listing the embedded files", err, nil)
	slices.Sort(embedded)
	expect.DeepEqual(t, "the embedded files", embedded, shipped.Listed(os.DirFS(root)))
}

// The program, the page or a handout contains the embedded files of these folders' packages.
func TestPublishedPackagesEmbedEachOfTheirFilesByName(t *testing.T) {
	t.Chdir(root)
	isPublished := func(folder string) bool {
		// mitlab embeds only Go packages, and only tests import wrong.
		unpublished := []string{"cmd/raftarium/internal/mitlab", "tests/exercises/wrong"}
		isTeachersExercise, _ := path.Match("tests/exercises/[0-9]*/*", folder)
		return !slices.Contains(unpublished, folder) && !isTeachersExercise
	}
	for folder, pkg := range packages() {
		if !isPublished(folder) || len(pkg.EmbedPatterns) == 0 {
			continue
		}
		for _, pattern := range pkg.EmbedPatterns {
			info, err := os.Stat(path.Join(folder, pattern))
			if isFolder := err == nil && info.IsDir(); isFolder || strings.Contains(pattern, "*") {
				t.Errorf("%s embeds %s, which would publish a stray file: name each file", folder, pattern)
			}
		}
		embedded := matching(folder, pkg.EmbedPatterns...)
		for _, name := range matching(folder, "*.txt") {
			if !slices.Contains(embedded, name) {
				t.Errorf("%s isn't embedded: add it to its package's go:embed lines (a scenario to library.go), or move it out of the source", name)
			}
		}
	}
}
