package shipped

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"raftarium/internal/host/gotool"
	"raftarium/tests/exercises/syllabus"
)

const (
	exercisesDir = "tests/exercises"
	finaleDir    = exercisesDir + "/finale"
)

// productRoots lists the product's packages that nothing may import. Each includes its subfolders. Any other package is
// shipped only if a shipped package imports it.
var productRoots = []string{
	"cmd/demo", "cmd/internal", "cmd/raftarium", "internal/testutil", "tests/bugs", "tests/suite",
	exercisesDir + "/internal", exercisesDir + "/wrong",
}

// neverShipped lists Git's data, the page that a release build writes, and an animation that the manual leaves out
// because of its size.
var neverShipped = []string{".git", "web/_dist", "docs/pictures/first-minute.gif"}

// tree holds the files of a source folder that Go can embed, which excludes links and other modules.
type tree struct {
	source fs.FS
	files  map[string][]string // maps a folder to its files' paths, spelled as on the disk
}

func scan(source fs.FS) tree {
	t := tree{source: source, files: map[string][]string{}}
	t.addFolder(".")
	return t
}

func (t tree) addFolder(folder string) {
	entries, _ := fs.ReadDir(t.source, folder) // an unreadable folder has nothing to ship
	isModule := slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == "go.mod" })
	if isModule && folder != "." {
		return
	}
	for _, entry := range entries {
		switch name := path.Join(folder, entry.Name()); {
		case slices.Contains(neverShipped, name):
		case entry.IsDir():
			t.addFolder(name)
		case entry.Type().IsRegular():
			t.files[folder] = append(t.files[folder], name)
		}
	}
}

func (t tree) has(name string) bool { return slices.Contains(t.files[path.Dir(name)], name) }

// code returns the set of Go files in the product, the exercises and their solutions, without tests, and with the files
// that they embed.
func (t tree) code(exercises []syllabus.Entry) map[string]bool {
	roots := slices.Clone(productRoots)
	for _, e := range exercises {
		roots = append(roots, path.Join(exercisesDir, e.Name), path.Join(exercisesDir, "reference", e.Name))
	}
	pending := []string{".", finaleDir}
	for folder := range t.files {
		if isInAny(folder, roots...) && !IsIgnoredByGo(folder) {
			pending = append(pending, folder)
		}
	}

	code := map[string]bool{}
	seen := map[string]bool{}
	for i := 0; i < len(pending); i++ {
		folder := pending[i]
		if seen[folder] {
			continue
		}
		seen[folder] = true

		names, imports := t.readPackage(folder, isProductCode)
		for _, name := range names {
			code[name] = true
		}
		for _, imported := range imports {
			if dependency, isOurs := strings.CutPrefix(imported, gotool.Module()+"/"); isOurs {
				pending = append(pending, dependency)
			}
		}
	}
	return code
}

// isProductCode reports whether a file in a shipped package is part of it. In the finale, `start` writes all files but
// main.go, from the user's solutions. The list is no reason to list the files that it embeds.
func isProductCode(name string) bool {
	isSolution := path.Dir(name) == finaleDir && path.Base(name) != "main.go"
	return IsCode(name) && !isSolution && name != ListFile
}

// tests returns the tests of the packages in code that teachers extend, with the files that those tests embed.
func (t tree) tests(code map[string]bool) (tests []string) {
	for folder, files := range t.files {
		isExtended := isInAny(folder, exercisesDir, "tests/bugs/catalog") &&
			!isInAny(folder, exercisesDir+"/course", exercisesDir+"/wrong", finaleDir)
		isShipped := slices.ContainsFunc(files, func(name string) bool { return code[name] })
		if isExtended && isShipped {
			names, _ := t.readPackage(folder, isTest)
			tests = append(tests, names...)
		}
	}
	return tests
}

// readPackage returns the Go files in folder that include selects, followed by the files that they embed, and their
// imports.
func (t tree) readPackage(folder string, include func(name string) bool) (names, imports []string) {
	for _, name := range t.files[folder] {
		if include(name) {
			names = append(names, name)
		}
	}
	pkg := importFiles(t.source, folder, names)
	for _, file := range embeddedBy(t.source, pkg) {
		if t.has(file.Name) {
			names = append(names, file.Name)
		}
	}
	return names, pkg.Imports
}

// isInAny reports whether a path is one of the folders, or is below one.
func isInAny(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(name+"/", folder+"/") })
}
