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

// wholeDownloadAdvice detects a folder or zip file that is a whole class's download, and explains how to pass its
// submissions instead. It returns "" unless some argument has files from at least minStudents students.
func wholeDownloadAdvice(args []string, minStudents int) string {
	var d download
	for _, arg := range args {
		if d.identify(arg).Platform != "" || countStudents(topNames(arg)) < minStudents {
			continue
		}

		problem := fmt.Sprintf("%q seems to be a whole class's download, not one submission.\n", arg)
		if isZip(arg) {
			return problem + fmt.Sprintf("Unpack it with: %s\nThen pass its submissions as download/*", unpackCommand(arg))
		}
		return problem + "Pass its submissions as " + patternFor(filepath.Clean(arg))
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

// patternFor returns a shell glob for everything in folder.
func patternFor(folder string) string {
	if runtime.GOOS == "windows" { // PowerShell would end the argument at the closing quote
		return cli.Quote(folder + "/*")
	}
	return cli.Quote(folder) + "/*"
}

// topNames returns the top-level names in a folder or zip file, or nil for anything else.
func topNames(arg string) (names []string) {
	if !isZip(arg) {
		return visibleNames(arg)
	}

	paths, _ := namesInZip(arg) // a corrupt archive is reported during grading
	for _, path := range paths {
		top, _, _ := strings.Cut(path, "/")
		names = append(names, top)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// countStudents counts the distinct students or groups in a list of platform file names.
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
