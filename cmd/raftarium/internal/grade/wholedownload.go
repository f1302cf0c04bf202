package grade

import (
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/grade/gradebook"
)

// wholeDownloadAdvice says how to name the submissions in the first argument that is the whole download of a course
// platform, as a folder or as a zip file. It returns "" if no argument has the files of at least so many students.
func wholeDownloadAdvice(args []string, leastStudents int) string {
	var d download
	for _, arg := range args {
		if d.identify(arg).Platform != "" || countStudents(topNames(arg)) < leastStudents {
			continue
		}

		problem := fmt.Sprintf("%q seems to be the download of a whole class, not one submission.\n", arg)
		if isZip(arg) {
			return problem + fmt.Sprintf("Unpack it with: %s\nThen name its submissions as download/*", unpackCommand(arg))
		}
		return problem + "Name its submissions as " + patternFor(filepath.Clean(arg))
	}
	return ""
}

// unpackCommand returns the command that unpacks a zip file into the folder "download".
func unpackCommand(archive string) string {
	if runtime.GOOS == "windows" {
		return "Expand-Archive -LiteralPath " + cli.Quote(archive) + " -DestinationPath download"
	}
	return "unzip " + cli.Quote(archive) + " -d download"
}

// patternFor returns the argument that names everything in a folder.
func patternFor(folder string) string {
	if runtime.GOOS == "windows" { // PowerShell would end the argument at the closing quote
		return cli.Quote(folder + "/*")
	}
	return cli.Quote(folder) + "/*"
}

// topNames returns the names at the top of a folder or a zip file. Anything else has none.
func topNames(arg string) (names []string) {
	if !isZip(arg) {
		return visibleNames(arg)
	}

	paths, _ := namesInZip(arg) // the grading reports a damaged archive
	for _, path := range paths {
		top, _, _ := strings.Cut(path, "/")
		names = append(names, top)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// countStudents returns the number of students or groups to whom a course platform would give some names.
func countStudents(names []string) int {
	students := map[string]bool{}
	canvas := gradebook.CanvasOwners(names, nil)
	for _, name := range names {
		if owner := gradebook.MoodleOwner(name); owner.Platform != "" {
			students[owner.ID] = true
		} else if owner := canvas[name]; owner.Platform != "" {
			students[owner.Prefix] = true
		}
	}
	return len(students)
}
