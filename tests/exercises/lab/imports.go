package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// module is the path of the module that contains the exercises.
var module = strings.TrimSuffix(reflect.TypeFor[Exercise]().PkgPath(), "/tests/exercises/lab")

// coursePackage provides the underlying Raft for the service exercises.
var coursePackage = module + "/tests/exercises/course"

// systemPackages lists standard packages that access the system or bypass the compiler's checks. Students may not
// import them or their subpackages, except net/url.
var systemPackages = []string{"os", "syscall", "unsafe", "plugin", "net", "testing", "flag", "io/ioutil", "log/syslog", "runtime/debug", "runtime/pprof", "runtime/trace", "C"}

// MayNotImport checks the imports of a student's file. It describes the first forbidden import in a phrase meant to
// follow the file name, or returns "" if all are allowed. The grader rejects files with forbidden imports.
func MayNotImport(f *ast.File, exercise string) string {
	for _, imp := range f.Imports {
		name, _ := strconv.Unquote(imp.Path.Value)
		switch name {
		case module + "/raft", module + "/kv":
			continue
		case "net/url": // it only parses and escapes text, which can help to encode a snapshot
			continue
		case coursePackage:
			if why := checkCourseImport(f, imp, exercise); why != "" {
				return why
			}
			continue
		}
		for _, o := range systemPackages {
			if name == o || strings.HasPrefix(name, o+"/") {
				return "imports " + name + ", but your code may not use files, processes or the network, or bypass the compiler's checks"
			}
		}
		if first, _, _ := strings.Cut(name, "/"); name == module || strings.HasPrefix(name, module+"/") || strings.Contains(first, ".") {
			return fmt.Sprintf("imports %s, but your code may import only %[2]s/raft, %[2]s/kv and the standard library", name, module)
		}
	}
	return ""
}

// Refused applies [MayNotImport] to files and returns the first complaint, prefixed with the file name, or "". It
// ignores read and syntax errors.
func Refused(files []string, exercise string) string {
	for _, name := range files {
		f, _ := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if f == nil {
			continue
		}
		if why := MayNotImport(f, exercise); why != "" {
			return filepath.Base(name) + " " + why
		}
	}
	return ""
}

// checkCourseImport returns a complaint unless exercise is a service exercise and f uses nothing but course.Raft. The
// package also exposes the parts that the student must write.
func checkCourseImport(f *ast.File, imp *ast.ImportSpec, exercise string) string {
	if syllabus.Named(exercise).Kind != syllabus.Service {
		return fmt.Sprintf("imports %s, which contains the solution of %s", coursePackage, exercise)
	}
	name := path.Base(coursePackage)
	if imp.Name != nil {
		name = imp.Name.Name
	}
	other := ""
	if name == "." {
		other = "a dot import"
	}
	ast.Inspect(f, func(n ast.Node) bool {
		if s, ok := n.(*ast.SelectorExpr); ok && s.Sel.Name != "Raft" {
			if x, ok := s.X.(*ast.Ident); ok && x.Name == name {
				other = name + "." + s.Sel.Name
			}
		}
		return true
	})
	if other != "" {
		return "uses " + other + ", but a service exercise may use only course.Raft from the course package"
	}
	return ""
}
