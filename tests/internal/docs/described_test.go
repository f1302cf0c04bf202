package docs

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// description is a table whose first column is generated from the source of the program. The second
// column is written by hand, and -update keeps it.
type description struct {
	name string
	head string   // the title of the first column
	rows []string // the first column, in order
}

// commandsDir is the folder of the commands' packages.
const commandsDir = "cmd/raftarium/internal/"

// outputs contains the JSON objects that the program prints, with the name of the table that
// explains them and their Go type.
var outputs = []struct{ table, dir, typ string }{
	{"run fields", commandsDir + "run", "report"},
	{"trace fields", commandsDir + "output", "traceLine"},
	{"hunt fields", commandsDir + "hunt", "seedLine"},
	{"summary fields", commandsDir + "hunt", "huntSummary"},
	{"rules fields", commandsDir + "listing", "ruleJSON"},
	{"bug fields", commandsDir + "bug", "bugJSON"},
	{"answer fields", "internal/teach/bug", "Report"},
	{"grade fields", commandsDir + "grade", "Submission"},
	{"lab fields", commandsDir + "mitlab", "Report"},
	{"state fields", "internal/format/state", "State"},
}

func described(t *testing.T) []description {
	t.Helper()
	s := source{t: t, packages: map[string][]*ast.File{}, seen: map[string]bool{}}
	all := []description{{"statuses", "status", s.statuses()}}
	for _, o := range outputs {
		if s.fields(o.dir, o.typ) == nil {
			t.Fatalf("%s has no struct %s, from which the reference table %q is generated: correct this test's outputs list", o.dir, o.typ, o.table)
		}
		all = append(all, description{o.table, "field", s.list(o.dir, o.typ, "")})
	}
	return all
}

// describe returns the table with the given rows. It keeps the meanings of the old table, and
// returns the rows without a meaning.
func describe(old, head string, rows []string) (table string, missing []string) {
	meanings := map[string]string{}
	for line := range strings.Lines(old) {
		if key, meaning, ok := strings.Cut(strings.TrimSpace(strings.TrimPrefix(line, "| ")), " | "); ok {
			meanings[key] = strings.TrimSuffix(meaning, " |")
		}
	}
	var b strings.Builder
	b.WriteString("| " + head + " | meaning |\n|---|---|\n")
	for _, row := range rows {
		meaning := strings.TrimSpace(strings.Trim(meanings[code(row)], "|"))
		if meaning == "" {
			missing = append(missing, row)
		}
		b.WriteString("| " + code(row) + " | " + meaning + " |\n")
	}
	return b.String(), missing
}

func TestDescribeKeepsMeaningsAndReportsMissingOnes(t *testing.T) {
	old := "| field | meaning |\n|---|---|\n| `gone` | an old field |\n| `a` | text with `code` \\| and a bar |\n| `b` |  |\n"
	table, missing := describe(old, "field", []string{"b", "a", "c"})
	want := "| field | meaning |\n|---|---|\n| `b` |  |\n| `a` | text with `code` \\| and a bar |\n| `c` |  |\n"
	expect.Equal(t, "the table after its rows change from [gone a b] to [b a c]", table, want)
	expect.DeepEqual(t, "rows without a meaning", missing, []string{"b", "c"})
}

// source reads the types of the module from its files: some are in internal packages.
type source struct {
	t        *testing.T
	module   string
	packages map[string][]*ast.File
	seen     map[string]bool // types that a table explains already
}

func (s *source) files(dir string) []*ast.File {
	s.t.Helper()
	if s.packages[dir] == nil {
		names, err := filepath.Glob(filepath.Join(root, filepath.FromSlash(dir), "*.go"))
		if err != nil || len(names) == 0 {
			s.t.Fatalf("found no Go files in %s (error: %v), want a package with JSON types", dir, err)
		}
		for _, name := range names {
			if strings.HasSuffix(name, "_test.go") {
				continue
			}
			f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			if err != nil {
				s.t.Fatalf("parsing the source for the reference tables: %v", err)
			}
			s.packages[dir] = append(s.packages[dir], f)
		}
	}
	return s.packages[dir]
}

// statuses returns the values of the constants Status... in order.
func (s *source) statuses() []string {
	var list []string
	for _, f := range s.files(commandsDir + "cli") {
		for _, d := range f.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.CONST {
				continue
			}
			for _, spec := range g.Specs {
				v := spec.(*ast.ValueSpec)
				if len(v.Values) != 1 || !strings.HasPrefix(v.Names[0].Name, "Status") {
					continue
				}
				if n, ok := v.Values[0].(*ast.BasicLit); ok {
					list = append(list, n.Value)
				}
			}
		}
	}
	if len(list) < 7 {
		s.t.Fatalf("found the exit statuses %v in the Status constants of %s, want at least 7", list, commandsDir+"cli")
	}
	slices.SortFunc(list, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return list
}

// fields returns the fields of a struct type, nil if there is no such type.
func (s *source) fields(dir, typ string) *ast.StructType {
	for _, f := range s.files(dir) {
		for _, d := range f.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.TYPE {
				continue
			}
			for _, spec := range g.Specs {
				if ts := spec.(*ast.TypeSpec); ts.Name.Name == typ {
					st, _ := ts.Type.(*ast.StructType)
					return st
				}
			}
		}
	}
	return nil
}

// list returns the paths of a type's JSON fields, each after prefix. It names the fields of
// a nested type once: where it occurs first.
func (s *source) list(dir, typ, prefix string) []string {
	st := s.fields(dir, typ)
	if st == nil || s.seen[dir+"."+typ] {
		return nil
	}
	s.seen[dir+"."+typ] = true
	var rows []string
	for _, f := range st.Fields.List {
		name := ""
		if f.Tag != nil {
			tag, err := strconv.Unquote(f.Tag.Value)
			if err != nil {
				s.t.Fatalf("reading the field tag %s of %s: %v", f.Tag.Value, typ, err)
			}
			name, _, _ = strings.Cut(reflect.StructTag(tag).Get("json"), ",")
		}
		of, list := f.Type, ""
		if p, ok := of.(*ast.StarExpr); ok {
			of = p.X
		}
		if a, ok := of.(*ast.ArrayType); ok {
			of, list = a.Elt, "[]"
		}
		in, element := s.resolve(dir, of)
		if len(f.Names) == 0 && name == "" {
			rows = append(rows, s.list(in, element, prefix)...) // embedded
			continue
		}
		if name == "" || name == "-" {
			continue
		}
		rows = append(rows, prefix+name)
		if element != "" {
			rows = append(rows, s.list(in, element, prefix+name+list+".")...)
		}
	}
	return rows
}

// resolve returns the folder and the name of a type, "" for types from outside the module.
func (s *source) resolve(dir string, of ast.Expr) (in, name string) {
	switch of := of.(type) {
	case *ast.Ident:
		return dir, of.Name
	case *ast.SelectorExpr:
		pkg := of.X.(*ast.Ident).Name
		for _, f := range s.files(dir) {
			for _, imp := range f.Imports {
				path, err := strconv.Unquote(imp.Path.Value)
				if err != nil {
					s.t.Fatalf("unquoting the import %s in %s: %v", imp.Path.Value, dir, err)
				}
				if inside, ok := strings.CutPrefix(path, s.moduleName()+"/"); ok && (path == pkg || strings.HasSuffix(path, "/"+pkg)) {
					return inside, of.Sel.Name
				}
			}
		}
	}
	return dir, ""
}

func (s *source) moduleName() string {
	if s.module == "" {
		data, err := os.ReadFile(filepath.Join(root, "go.mod"))
		if err != nil {
			s.t.Fatalf("reading the module's name: %v", err)
		}
		line, _, _ := strings.Cut(string(data), "\n")
		s.module = strings.TrimSpace(strings.TrimPrefix(line, "module "))
	}
	return s.module
}
