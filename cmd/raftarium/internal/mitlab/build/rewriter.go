package build

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// rewriter collects textual edits to one Go file. It adds lines only at the end, so the student's line numbers are
// preserved. All positions refer to the original text, and replaced ranges must not overlap.
type rewriter struct {
	tree         *Tree
	pkg          string
	file         *file
	imports      map[string]string // paths by local name
	edits        []edit
	declarations map[string]bool // appended to the file
}

// edit replaces the bytes [from, to) of a file. An insertion has from == to.
type edit struct {
	from, to int
	text     string
}

func newRewriter(t *Tree, pkg string, f *file) *rewriter {
	r := &rewriter{tree: t, pkg: pkg, file: f, imports: map[string]string{}, declarations: map[string]bool{}}
	for _, spec := range f.ast.Imports {
		full, _ := strconv.Unquote(spec.Path.Value)
		name := path.Base(strings.TrimSuffix(full, "/v2"))
		if spec.Name != nil {
			name = spec.Name.Name
		}
		r.imports[name] = full
	}
	return r
}

func (r *rewriter) offset(p token.Pos) int { return r.tree.fset.File(p).Offset(p) }
func (r *rewriter) line(p token.Pos) int   { return r.tree.fset.Position(p).Line }

// between and source return parts of the original text.
func (r *rewriter) between(from, to token.Pos) string {
	return r.file.text[r.offset(from):r.offset(to)]
}
func (r *rewriter) source(n ast.Node) string { return r.between(n.Pos(), n.End()) }

func (r *rewriter) insert(at token.Pos, text string) {
	r.edits = append(r.edits, edit{r.offset(at), r.offset(at), text})
}

func (r *rewriter) replace(n ast.Node, text string) {
	r.edits = append(r.edits, edit{r.offset(n.Pos()), r.offset(n.End()), text})
}

// overwrite replaces a range of text, preserving its line breaks.
func (r *rewriter) overwrite(from, to token.Pos, text string) {
	breaks := strings.Repeat("\n", strings.Count(r.between(from, to), "\n"))
	r.edits = append(r.edits, edit{r.offset(from), r.offset(to), text + breaks})
}

// wrapInCall turns e into function(e).
func (r *rewriter) wrapInCall(function string, e ast.Expr) {
	r.insert(e.Pos(), function+"(")
	r.insert(e.End(), ")")
}

// declare appends a declaration to the file, ignoring duplicates.
func (r *rewriter) declare(format string, args ...any) {
	r.declarations[fmt.Sprintf(format, args...)] = true
}

// atInit adds an init function with one statement.
func (r *rewriter) atInit(format string, args ...any) {
	r.declare("func init() { %s }", fmt.Sprintf(format, args...))
}

// addImport imports the tree's package pkg as name.
func (r *rewriter) addImport(name, pkg string) {
	r.insert(r.file.ast.Name.End(), fmt.Sprintf("; import %s %q", name, r.tree.importPrefix+"/"+pkg))
}

// redirectType turns a type like sync.Mutex into pkg.Mutex, and keeps the old import in use.
func (r *rewriter) redirectType(n *ast.SelectorExpr, pkg string) {
	r.replace(n.X, pkg)
	r.declare("var _ %s", r.source(n))
}

// redirectFunc does the same for a function.
func (r *rewriter) redirectFunc(n *ast.SelectorExpr, pkg string) {
	r.replace(n.X, pkg)
	r.declare("var _ = %s", r.source(n))
}

// qualifyImports rewrites imports of the tree's packages to their full module paths.
func (r *rewriter) qualifyImports() {
	for _, spec := range r.file.ast.Imports {
		if local := r.tree.resolveImport(r.pkg, spec); local != "" {
			r.replace(spec.Path, strconv.Quote(path.Join(r.tree.importPrefix, local)))
		}
	}
}

// isStudentFile reports whether the file is the student's rather than the course's.
func (r *rewriter) isStudentFile() bool {
	return !job.OfCourse(path.Join(r.pkg, filepath.Base(r.file.path)))
}

// inService reports whether the file is the student's, and outside their Raft.
func (r *rewriter) inService() bool { return r.isStudentFile() && r.pkg != r.tree.Raft }

// text returns the edited file. Insertions at the same position stay in call order, ahead of any replacement that
// starts there.
func (r *rewriter) text() string {
	slices.SortStableFunc(r.edits, func(a, b edit) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	var b strings.Builder
	copied := 0
	for _, e := range r.edits {
		b.WriteString(r.file.text[copied:e.from] + e.text)
		copied = e.to
	}
	b.WriteString(r.file.text[copied:])

	// The line directive keeps stack traces from attributing the added functions to the student.
	fmt.Fprintf(&b, "\n//line %shooks.go:1\n%s\n", job.Prefix, strings.Join(slices.Sorted(maps.Keys(r.declarations)), "\n"))
	return b.String()
}

// qualifiedName returns a name like "time.Now" if e refers to an imported package's member, or "".
func (r *rewriter) qualifiedName(e ast.Expr) string {
	if s, ok := e.(*ast.SelectorExpr); ok {
		if x, ok := s.X.(*ast.Ident); ok && x.Obj == nil && r.imports[x.Name] != "" {
			return r.imports[x.Name] + "." + s.Sel.Name
		}
	}
	return ""
}

// isSelectorChain reports whether e has the form a.b.c, which is safe to evaluate twice.
func isSelectorChain(e ast.Expr) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return isSelectorChain(s.X)
	}
	_, ok := e.(*ast.Ident)
	return ok
}

// functions returns f's functions and methods that have a body.
func (f *file) functions() (list []*ast.FuncDecl) {
	for _, d := range f.ast.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && d.Body != nil {
			list = append(list, d)
		}
	}
	return list
}
