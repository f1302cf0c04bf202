//go:build !js || !viz

package course

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/failure"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

// refusal returns the reason why the grader would give no points for the folder of an exercise, or "".
// sources are the student's files in it.
func refusal(dir, exercise string, sources []string) string {
	return cmp.Or(lab.Irregular(dir, exercise), lab.Refused(sources, exercise), codeInMain(dir), embedded(sources))
}

// graderWarning says why the grader would give other points than the tests here, or returns "". It formats the
// text for a destination.
func (c studentCode) graderWarning(destination io.Writer) string {
	if c.refused != "" {
		return failure.Paragraph(destination, "", "The grader gives no points for this code: "+c.refused)
	}
	if len(c.edited) > 0 {
		text := fmt.Sprintf("you have changed %s. The grader uses the course's files instead, so your code must work with those", strings.Join(c.edited, ", "))
		return failure.Paragraph(destination, "warning: ", text)
	}
	return ""
}

// codeInMain names a declaration in main.go that is not part of the given file, or returns "".
func codeInMain(dir string) string {
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(dir, "main.go"), nil, parser.SkipObjectResolution)
	if err != nil {
		return ""
	}
	// No other file can depend on the first three, so the code compiles without them.
	harmless := []string{"main", "init", "_"}
	if syllabus.Named(filepath.Base(dir)).Kind == syllabus.Bugs {
		harmless = append(harmless, "answer", "given")
	}

	for _, name := range declaredNames(file) {
		if !slices.Contains(harmless, name) {
			return fmt.Sprintf("main.go declares %s, but the grader replaces main.go: move your code into another file", name)
		}
	}
	return ""
}

func declaredNames(file *ast.File) (names []string) {
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			names = append(names, node.Name.Name)
		case *ast.TypeSpec:
			names = append(names, node.Name.Name)
		case *ast.ValueSpec:
			for _, name := range node.Names {
				names = append(names, name.Name)
			}
		default:
			return true
		}
		return false
	})
	return names
}

// embedded names a file that needs other files for its build, or returns "".
func embedded(sources []string) string {
	for _, name := range sources {
		if text, err := os.ReadFile(name); err == nil && strings.Contains(string(text), "\n//go:embed ") {
			return filepath.Base(name) + " embeds a file, but the grader takes only your Go files"
		}
	}
	return ""
}

// editedGivenFiles returns the given files of a handout that the student has changed or added, as far as
// they concern the exercise in dir. The grader has its own copies. Outside a handout there are none.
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
