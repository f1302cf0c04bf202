package raftarium

import (
	"go/build"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// productFolders lists the folders that an installed program builds from.
var productFolders = []string{
	"cmd", "docs", "internal", "kv", "netsim", "raft", "viz", "web",
	"tests/bugs", "tests/builtin", "tests/exercises", "tests/internal/driver", "tests/suite",
}

// packages returns the packages in productFolders, keyed by folder.
func packages(t *testing.T) map[string]*build.Package {
	t.Helper()
	all := map[string]*build.Package{}
	for _, root := range productFolders {
		err := fs.WalkDir(os.DirFS("."), root, func(folder string, d fs.DirEntry, err error) error {
			if err != nil || !d.IsDir() {
				return err
			}
			if d.Name() == "testdata" || d.Name() == "node_modules" || strings.ContainsAny(d.Name()[:1], "._") {
				return fs.SkipDir
			}
			if pkg, _ := build.ImportDir(folder, 0); len(pkg.GoFiles)+len(pkg.IgnoredGoFiles) > 0 { // the compiler reports errors
				all[folder] = pkg
			}
			return nil
		})
		if err != nil {
			t.Fatalf("searching %s for packages: %v", root, err)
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

func TestSourceHasEveryPackageWithItsEmbeddedFiles(t *testing.T) {
	for folder, pkg := range packages(t) {
		for _, name := range matching(folder, slices.Concat(pkg.GoFiles, pkg.IgnoredGoFiles, pkg.EmbedPatterns)...) {
			if _, err := fs.Stat(Source, name); err != nil && !strings.HasSuffix(name, "_test.go") {
				t.Errorf("an installed program lacks %s: add a pattern for it to source.go", name)
			}
		}
	}
}

func TestSourceHasTheWholeManual(t *testing.T) {
	for _, name := range matching("docs", "*.md", "*/*.md", "*/*.png", "*/*.svg", "*/*.txt", "*/*/*") {
		if _, err := fs.Stat(Source, name); err != nil {
			t.Errorf("an installed program lacks %s: name it in source.go, or move it out of the source", name)
		}
	}
}

// The program, the page or a handout contains the embedded files of these folders' packages.
func TestPublishedPackagesEmbedEachOfTheirFilesByName(t *testing.T) {
	isPublished := func(folder string) bool {
		// mitlab embeds only Go packages, and only tests import wrong.
		unpublished := []string{"cmd/raftarium/internal/mitlab", "tests/exercises/wrong"}
		isTeachersExercise, _ := path.Match("tests/exercises/[0-9]*/*", folder)
		return !slices.Contains(unpublished, folder) && !isTeachersExercise
	}
	for folder, pkg := range packages(t) {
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
				t.Errorf("%s isn't embedded: add it to its package's go:embed lines, or move it out of the source", name)
			}
		}
	}
}

func TestSourceLeavesOutATeachersFilesButNotTheirExercise(t *testing.T) {
	root, err := build.ImportDir(".", 0)
	if err != nil {
		t.Fatalf("reading the patterns in source.go: %v", err)
	}
	isEmbedded := func(name string) bool {
		for ; name != "."; name = path.Dir(name) {
			matches := func(pattern string) bool { ok, _ := path.Match(pattern, name); return ok }
			if slices.ContainsFunc(root.EmbedPatterns, matches) {
				return true
			}
		}
		return false
	}

	private := []string{
		"docs/scenarios/midterm-key.txt", "tests/exercises/hidden.txt", "tests/exercises/ann/node.go",
		"tests/exercises/01-election.csv", "tests/exercises/01-election.html", "tests/exercises/01-submissions/ann/node.go",
		"tests/exercises/2026-grades/grades.csv",
	}
	err = fs.WalkDir(Source, ".", func(name string, d fs.DirEntry, err error) error {
		if isExercise, _ := path.Match("tests/exercises/[0-9]*", name); isExercise {
			return fs.SkipDir
		}
		if err == nil && d.IsDir() {
			if !strings.HasPrefix(name, "tests/exercises/") && name != "tests/bugs/catalog" { // where a teacher's files can have any name, `handout` checks them
				private = append(private, path.Join(name, "debug_test.go"))
			}
			for _, base := range []string{"grades.csv", "key.pdf", "download/ann.zip"} {
				private = append(private, path.Join(name, base))
			}
		} else if extension := path.Ext(name); extension != ".go" { // one like ours, as an editor's copy would be
			private = append(private, strings.TrimSuffix(name, extension)+"-key"+extension)
		}
		return err
	})
	if err != nil {
		t.Fatalf("listing the embedded files: %v", err)
	}
	for _, name := range private {
		if isEmbedded(name) {
			t.Errorf("the program would contain %s, want it left out", name)
		}
	}
	for _, name := range []string{
		"11-kv/README.md", "11-quorum/img/a.jpg", "11-quorum/exam/cases/a.txt", "reference/11-quorum/request.go",
		"lab/mylist.go", "syllabus/list.go", "catalog/latest.go",
	} {
		if !isEmbedded("tests/exercises/" + name) {
			t.Errorf("the program would lack the teacher's %s, want it embedded", name)
		}
	}
}
