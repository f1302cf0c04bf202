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

// rewriter collects changes to one Go file. It edits the text and adds no line before the end, so that all line numbers
// stay those of the student. All positions refer to the original text, and replaced parts must not overlap.
type rewriter struct {
	tree         *Tree
	pkg          string
	file         *file
	imports      map[string]string // paths by local name
	edits        []edit
	declarations map[string]bool // to add at the end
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

func (r *rewriter) offset(p token.Pos) int { return r.tree.set.File(p).Offset(p) }
func (r *rewriter) line(p token.Pos) int   { return r.tree.set.Position(p).Line }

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

// overwrite replaces a part of the text, and keeps its line breaks.
func (r *rewriter) overwrite(from, to token.Pos, text string) {
	breaks := strings.Repeat("\n", strings.Count(r.between(from, to), "\n"))
	r.edits = append(r.edits, edit{r.offset(from), r.offset(to), text + breaks})
}

// passThrough turns an expression e into function(e).
func (r *rewriter) passThrough(function string, e ast.Expr) {
	r.insert(e.Pos(), function+"(")
	r.insert(e.End(), ")")
}

// declare adds a declaration to the end of the file, unless it has already added the same one.
func (r *rewriter) declare(format string, args ...any) {
	r.declarations[fmt.Sprintf(format, args...)] = true
}

// atInit adds an init function with one statement.
func (r *rewriter) atInit(format string, args ...any) {
	r.declare("func init() { %s }", fmt.Sprintf(format, args...))
}

// addImport imports a package of the tree under a name.
func (r *rewriter) addImport(name, pkg string) {
	r.insert(r.file.ast.Name.End(), fmt.Sprintf("; import %s %q", name, r.tree.prefix+"/"+pkg))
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

// completeImports gives the packages of the tree their paths in the module.
func (r *rewriter) completeImports() {
	for _, spec := range r.file.ast.Imports {
		if local := r.tree.local(r.pkg, spec); local != "" {
			r.replace(spec.Path, strconv.Quote(path.Join(r.tree.prefix, local)))
		}
	}
}

// own reports whether the file is the student's, and not the course's.
func (r *rewriter) own() bool { return !job.OfCourse(path.Join(r.pkg, filepath.Base(r.file.path))) }

// inService reports whether the file is the student's, and outside their Raft.
func (r *rewriter) inService() bool { return r.own() && r.pkg != r.tree.Raft }

// text returns the file with all changes. Insertions at one position keep the order of their calls, and precede
// a replacement that begins there.
func (r *rewriter) text() string {
	slices.SortStableFunc(r.edits, func(a, b edit) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	var b strings.Builder
	copied := 0
	for _, e := range r.edits {
		b.WriteString(r.file.text[copied:e.from] + e.text)
		copied = e.to
	}
	b.WriteString(r.file.text[copied:])

	// The directive keeps a stack from showing the added functions as the student's lines.
	fmt.Fprintf(&b, "\n//line %shooks.go:1\n%s\n", job.Prefix, strings.Join(slices.Sorted(maps.Keys(r.declarations)), "\n"))
	return b.String()
}

// qualified returns a name like "time.Now" if an expression is a member of an imported package.
func (r *rewriter) qualified(e ast.Expr) string {
	if s, ok := e.(*ast.SelectorExpr); ok {
		if x, ok := s.X.(*ast.Ident); ok && x.Obj == nil && r.imports[x.Name] != "" {
			return r.imports[x.Name] + "." + s.Sel.Name
		}
	}
	return ""
}

// isPath reports whether an expression is like a.b.c, so that it can be evaluated twice.
func isPath(e ast.Expr) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return isPath(s.X)
	}
	_, ok := e.(*ast.Ident)
	return ok
}

// functions returns the functions and methods of a file that have a body.
func (f *file) functions() (list []*ast.FuncDecl) {
	for _, d := range f.ast.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && d.Body != nil {
			list = append(list, d)
		}
	}
	return list
}
