package handout

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"raftarium"
	"raftarium/web"
)

// A stray file belongs neither to raftarium nor to an exercise, so it may be private. Most strays simply stay out of a
// handout, a site and the program. This file finds those that can't, so that the commands can stop and name them.

// CheckSite returns an error if a stray file could be compiled into the page of a site.
func CheckSite() error {
	if root := web.FindCheckout(); root != "" {
		return checkPackages(os.DirFS(root))
	}
	return checkPackages(raftarium.Source)
}

// checkBuiltIn checks the source that a program has embedded, because teachers pass the program on to other graders.
// No go:embed pattern can tell an exercise's images and data from a table of grades beside them.
func checkBuiltIn(source fs.FS) error {
	listed, err := readInventory(source)
	if err != nil {
		return err
	}
	isUsed, err := exerciseFiles(source)
	if err != nil {
		return err
	}

	var strays []string
	err = fs.WalkDir(source, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		isExplained := !isGoFile(name) || isTeachersSolution(source, name) // source.go names the other files
		if isInExercise(name) {
			isExplained = isUsed[name] || belongsToTests(source, name)
		}
		if !listed[name] && !isExplained {
			strays = append(strays, name)
		}
		return nil
	})
	if err != nil || len(strays) == 0 {
		return err
	}
	return strayError("this program contains files that raftarium and the exercises don't use, so don't share it", strays,
		"Then run this command in the source folder:\n  go install ./cmd/raftarium")
}

// exerciseFiles returns the set of files that students get from the exercises in source, or that their Go code embeds.
func exerciseFiles(source fs.FS) (isUsed map[string]bool, err error) {
	var folders []string
	exams, _ := fs.Glob(source, exercisesDir+"/[0-9]*/exam") // the pattern is valid
	for _, exam := range exams {
		folders = append(folders, path.Dir(exam))
	}
	shipped, _, err := selectFiles(source, folders)

	isUsed = map[string]bool{}
	for _, name := range shipped {
		isUsed[name] = true
		if isGenerated(name) {
			for _, file := range embeddedFiles(source, path.Dir(name)) {
				isUsed[file.name] = true
			}
		}
	}
	return isUsed, err
}

// belongsToTests reports whether a file in an exercise's folder is a Go test, or test data whose path within testdata one
// of the exercise's Go tests mentions.
func belongsToTests(source fs.FS, name string) (belongs bool) {
	_, dataPath, isData := strings.Cut(name, "/testdata/")
	if !isData {
		return isTest(name)
	}
	mention := regexp.MustCompile("[\"`/]" + regexp.QuoteMeta(dataPath) + "[\"`]")
	folder := path.Join(exercisesDir, numberedFolder(exercisesDir, name))
	_ = fs.WalkDir(source, folder, func(test string, _ fs.DirEntry, _ error) error { // an unreadable test mentions nothing
		if isTest(test) {
			code, _ := fs.ReadFile(source, test)
			belongs = belongs || mention.Match(code)
		}
		return nil
	})
	return belongs
}

// checkPackages checks the packages of a source folder.
func checkPackages(source fs.FS) error {
	listed, err := readInventory(source)
	if err != nil {
		return err
	}
	return checkAddedCode(addedToPackages(source, listed))
}

// addedToPackages returns the Go files that someone has added to our packages. It skips the exercises, which the page
// doesn't import.
func addedToPackages(source fs.FS, listed inventory) []string {
	var names []string
	for _, folder := range listed.folders() {
		if !strings.HasPrefix(folder, exercisesDir+"/") {
			inFolder, _ := fs.Glob(source, path.Join(folder, "[^._]*.go")) // an invalid pattern matches nothing
			names = append(names, inFolder...)
		}
	}
	return listed.added(names)
}

// checkAddedCode returns an error if any of the added Go files is outside the exercises' folders, which teachers may
// extend. Leaving such a file out isn't safe, because the rest might not compile without it.
func checkAddedCode(added []string) error {
	strays := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(added))), isInExercise)
	if len(strays) == 0 {
		return nil
	}
	return strayError("these Go files aren't part of raftarium", strays, "Then run this command again in the source folder.")
}

func strayError(problem string, strays []string, nextStep string) error {
	advice := "They may be private, so move them out of raftarium's source folder, if you haven't yet.\n" +
		"Delete any folder that this leaves empty."
	if slices.ContainsFunc(strays, isGoFile) {
		advice += "\nIf a Go file is meant to be public, add its path to " + inventoryFile + "."
	}
	if slices.ContainsFunc(strays, func(name string) bool { return !isGoFile(name) }) {
		advice += "\nIf students or your own tests need such a file, see \"What students get\" in docs/own-exercises.md."
	}
	return fmt.Errorf("%s:\n  %s\n%s\n%s", problem, strings.Join(strays, "\n  "), advice, nextStep)
}

func isGoFile(name string) bool { return path.Ext(name) == ".go" }

func isTest(name string) bool { return strings.HasSuffix(name, "_test.go") }

// isInExercise reports whether a path is in a numbered exercise's folder.
func isInExercise(name string) bool { return numberedFolder(exercisesDir, name) != "" }

// isTeachersSolution reports whether a path is part of the solution to an exercise that source contains.
func isTeachersSolution(source fs.FS, name string) bool {
	exercise := numberedFolder(referenceDir, name)
	_, err := fs.Stat(source, path.Join(exercisesDir, exercise, "exam"))
	return exercise != "" && err == nil
}

// numberedFolder returns the element of a path that follows parent, if it starts with a digit. Otherwise it returns "".
func numberedFolder(parent, name string) string {
	rest, ok := strings.CutPrefix(name, parent+"/")
	if !ok || rest[0] < '0' || rest[0] > '9' {
		return ""
	}
	folder, _, _ := strings.Cut(rest, "/")
	return folder
}
