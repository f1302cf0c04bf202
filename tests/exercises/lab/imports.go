package lab

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// module is the path of the module that contains the exercises.
var module = strings.TrimSuffix(reflect.TypeFor[Exercise]().PkgPath(), "/tests/exercises/lab")

// coursePackage provides the underlying Raft for the service exercises.
var coursePackage = module + "/tests/exercises/course"

// systemPackages lists standard packages that access the system or bypass the compiler's checks. Students may not
// import them or their subpackages, except for those that checkImport names.
var systemPackages = []string{
	"os", "syscall", "unsafe", "plugin", "net", "testing", "flag", "io/ioutil", "log/syslog", "C",
	"runtime/coverage", "runtime/debug", "runtime/pprof", "runtime/trace",
	// These can open a file by name, such as the teacher's seeds, open a connection, or show the program's arguments.
	"archive/zip", "crypto/tls", "debug", "expvar", "go", "html/template", "mime/multipart", "text/template",
}

// memberRule allows only some of a standard package's names.
type memberRule struct {
	allowed []string
	text    string // the rule, worded to follow "but"
}

// The rest of os must stay out of reach, because os.Args holds the token for the worker's report and leads to the
// secret seeds. The rest of filepath lists files, and the failing runs have the seeds in their names.
var memberRules = map[string]memberRule{
	"os": {
		strings.Fields("Stdout Stderr Getenv LookupEnv"),
		"your code may use only os.Stdout, os.Stderr, os.Getenv and os.LookupEnv from package os",
	},
	"path/filepath": {
		strings.Fields("Base Clean Dir Ext FromSlash IsAbs IsLocal Join ListSeparator Match Rel Separator Split SplitList ToSlash VolumeName"),
		"your code may not use files",
	},
}

// MayNotImport checks the imports of a student's file. It describes the first forbidden import in a phrase meant to
// follow the file name, or returns "" if all are allowed. The grader rejects files with forbidden imports.
func MayNotImport(f *ast.File, exercise string) string {
	for _, imp := range f.Imports {
		if why := checkImport(f, imp, exercise); why != "" {
			return why
		}
	}
	return ""
}

// checkImport returns a complaint about one of f's imports, with its remedy, or "".
func checkImport(f *ast.File, imp *ast.ImportSpec, exercise string) string {
	name := importPath(imp)
	switch name {
	case module + "/raft", module + "/kv":
		return ""
	case "net/url": // it only parses and escapes text, which can help to encode a snapshot
		return ""
	case "embed":
		return "imports embed, but the grader takes only your Go files: put the file's contents into a constant"
	case coursePackage:
		return checkCourseImport(f, imp, exercise)
	}
	if helper := helperPath(name); helper != "" && name == module+"/tests/exercises/"+helper {
		return ""
	}
	if rule, ok := memberRules[name]; ok {
		return rule.check(f, imp)
	}
	for _, o := range systemPackages {
		if name == o || strings.HasPrefix(name, o+"/") {
			return "imports " + name + ", but your code may not use files, processes or the network, or bypass the compiler's checks: " + removeImport
		}
	}
	if first, _, _ := strings.Cut(name, "/"); name == module || strings.HasPrefix(name, module+"/") || strings.Contains(first, ".") {
		return fmt.Sprintf("imports %s, but your code may import only %[2]s/raft, %[2]s/kv, your own subfolders and the standard library: %s", name, module, removeImport)
	}
	return ""
}

// Remedies that several complaints share.
const (
	removeImport = "remove the import and the code that uses it"
	removeDot    = "import the package without the dot"
)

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
		return fmt.Sprintf("imports %s, which contains the solution of %s: %s", coursePackage, exercise, removeImport)
	}
	const rule = "a service exercise may use only course.Raft from the course package"
	name := localName(imp)
	if name == "." {
		return fmt.Sprintf("uses a dot import, but %s: %s", rule, removeDot)
	}
	if member := otherMember(f, name, "Raft"); member != "" {
		return fmt.Sprintf("uses %s.%s, but %s: write that part yourself", name, member, rule)
	}
	return ""
}

// osRemedies maps the members of package os that students use for debugging to their alternatives.
var osRemedies = map[string]string{
	"Exit":     "call panic instead",
	"Create":   "print to os.Stderr instead",
	"OpenFile": "print to os.Stderr instead",
	"File":     "use io.Writer instead",
}

// check returns a complaint unless f uses only the allowed names from the package that imp imports.
func (r memberRule) check(f *ast.File, imp *ast.ImportSpec) string {
	name := localName(imp)
	if name == "." { // only a type checker could tell which names belong to the package
		return fmt.Sprintf("imports %s with a dot, but %s: %s", importPath(imp), r.text, removeDot)
	}
	if member := otherMember(f, name, r.allowed...); member != "" {
		return fmt.Sprintf("uses %s.%s, but %s: %s", name, member, r.text, cmp.Or(osRemedies[member], "remove the code that uses it"))
	}
	return ""
}

func importPath(imp *ast.ImportSpec) string {
	name, _ := strconv.Unquote(imp.Path.Value) // the compiler reports a malformed path
	return name
}

// localName returns the name by which a file refers to an imported package.
func localName(imp *ast.ImportSpec) string {
	if imp.Name != nil {
		return imp.Name.Name
	}
	return path.Base(importPath(imp))
}

// otherMember returns the first exported name that f selects from pkg and that isn't allowed, or "".
func otherMember(f *ast.File, pkg string, allowed ...string) string {
	for node := range ast.Preorder(f) {
		s, ok := node.(*ast.SelectorExpr)
		if !ok || !s.Sel.IsExported() || slices.Contains(allowed, s.Sel.Name) {
			continue
		}
		if x, ok := s.X.(*ast.Ident); ok && x.Name == pkg {
			return s.Sel.Name
		}
	}
	return ""
}
