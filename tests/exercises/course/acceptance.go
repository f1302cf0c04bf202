//go:build !js || !viz

package course

import (
	"cmp"
	"fmt"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/internal/failure"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// rejectionReason returns why the grader would reject the exercise in dir, or "". sources lists the student's files.
func rejectionReason(dir, exercise string, sources []string) string {
	return cmp.Or(lab.Irregular(dir, exercise), lab.Refused(sources, exercise), checkMainFile(dir))
}

// graderWarning explains why the grader's score could differ from the local one, or returns "". The text is wrapped to
// fit destination.
func (c studentCode) graderWarning(destination io.Writer) string {
	if c.rejection != "" {
		return failure.Paragraph(destination, "", "The grader gives no points for this code: "+c.rejection)
	}
	if len(c.edited) > 0 {
		text := fmt.Sprintf("you have changed %s. The grader uses the course's original files instead, so your code must work with those", strings.Join(c.edited, ", "))
		return failure.Paragraph(destination, "warning: ", text)
	}
	return ""
}

// checkMainFile returns a complaint if the student has added a declaration to main.go, or "".
func checkMainFile(dir string) string {
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, "main.go"), nil, parser.SkipObjectResolution)
	if err != nil {
		return ""
	}
	// Other files can't depend on these three, so the code compiles without them.
	harmless := []string{"main", "init", "_"}
	if syllabus.Named(filepath.Base(dir)).Kind == syllabus.Bugs {
		harmless = append(harmless, "answer", "given")
	}

	for _, id := range declaredNames(file) {
		if !slices.Contains(harmless, id.Name) {
			return fmt.Sprintf("main.go declares %s, but the grader replaces main.go: move your code into another file", id.Name)
		}
	}
	return ""
}

// editedGivenFiles returns the course files covered by [lab.Checksums] that the student has changed or added. The
// grader uses its own copies. Outside a handout, the result is nil.
func editedGivenFiles(dir string) (edited []string) {
	original, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(lab.ChecksumFile)))
	if err != nil {
		return nil
	}
	for line := range strings.Lines(lab.Checksums(dir)) {
		line = strings.TrimSpace(line)
		if !strings.Contains(string(original), line) {
			_, name, _ := strings.Cut(line, " ")
			edited = append(edited, name)
		}
	}
	return edited
}
