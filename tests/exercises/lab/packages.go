package lab

import (
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Package is one folder of a student's code.
type Package struct {
	Path  string // relative to tests/exercises and with slashes, such as 01-election/util
	Dir   string
	Files []string // those that the go command would compile

	link string // the first folder on the way to Dir that is a symbolic link, or ""; such a package has no Files
}

// Packages holds an exercise's own package, followed by the student's helper packages that it imports, directly or not.
// A helper package is a subfolder of any exercise, because `start` copies code along with its imports.
type Packages []Package

// helperImport matches the import path of an exercise's subfolder, in any copy of this module. It captures the path
// below tests/exercises, and the first subfolder.
var helperImport = regexp.MustCompile(`/tests/exercises/(\d+-[\w-]+/([\w-]+)(?:/[\w-]+)*)$`)

// helperPath returns the [Package.Path] for an import of a helper package, or "" for any other import. The tests'
// folders aren't the student's, in any letter case, because some file systems ignore it.
func helperPath(imported string) string {
	m := helperImport.FindStringSubmatch(imported)
	if m == nil || strings.EqualFold(m[2], "exam") || strings.EqualFold(m[2], "judge") {
		return ""
	}
	return m[1]
}

// FindPackages returns the student's code for the exercise in dir. The other exercises are looked up beside dir.
func FindPackages(dir, exercise string) (Packages, error) {
	files, err := StudentFiles(dir)
	if err != nil {
		return nil, err
	}

	found := Packages{{Path: exercise, Dir: dir, Files: onlyBuilt(files)}}
	seen := map[string]bool{}
	for i := 0; i < len(found); i++ {
		for _, path := range importedHelpers(found[i].Files) {
			if !seen[path] {
				seen[path] = true
				found = append(found, readHelper(dir, exercise, path))
			}
		}
	}
	return found, nil
}

// Files returns the files of all the packages, starting with the exercise's own.
func (all Packages) Files() (files []string) {
	for _, p := range all {
		files = append(files, p.Files...)
	}
	return files
}

// importedHelpers returns the paths of the helper packages that files import. It skips files that the grader refuses or
// the compiler reports.
func importedHelpers(files []string) (paths []string) {
	for _, name := range files {
		if info, err := os.Stat(name); err != nil || info.Size() > MaxFileSize {
			continue
		}
		f, _ := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if f == nil {
			continue
		}
		for _, imp := range f.Imports {
			if path := helperPath(importPath(imp)); path != "" {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// readHelper lists the files of a helper package of the exercise in dir, without following links.
func readHelper(dir, exercise, path string) Package {
	p := Package{Path: path, Dir: dir}
	below, isOwn := strings.CutPrefix(path, exercise+"/")
	if !isOwn {
		p.Dir = filepath.Join(dir, "..")
	}
	for folder := range strings.SplitSeq(below, "/") {
		p.Dir = filepath.Join(p.Dir, folder)
		if info, err := os.Lstat(p.Dir); err == nil && info.Mode()&os.ModeSymlink != 0 {
			p.link = folder
			return p
		}
	}

	files, _ := StudentFiles(p.Dir)         // Irregular reports a folder without files
	main := filepath.Join(p.Dir, "main.go") // only the exercise's own main.go is given
	if info, err := os.Lstat(main); err == nil && info.Mode().IsRegular() {
		files = append(files, main)
	}
	p.Files = onlyBuilt(files)
	return p
}

func onlyBuilt(files []string) []string {
	return slices.DeleteFunc(files, func(name string) bool { return !isBuilt(name) })
}

// irregular is like [Irregular], for a helper package.
func (p Package) irregular() string {
	if p.link != "" {
		return linkedFolder(p.link)
	}
	if why := irregularFiles(p.Dir); why != "" {
		return why
	}
	if len(p.Files) == 0 {
		return fmt.Sprintf("the code imports the folder %s, which has no Go files: hand it in too", p.Path)
	}
	return ""
}
