package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// hook is the name under which rewritten files import the probe.
const hook = job.Prefix + "probe"

// The types and functions that the probe replaces, under the same names.
var (
	replacedTypes = []string{"sync.Mutex", "sync.RWMutex", "sync.Once"}
	replacedFuncs = []string{
		"time.Now", "time.Sleep", "time.AfterFunc", "runtime.GOMAXPROCS", "os.Exit",
		"fmt.Print", "fmt.Printf", "fmt.Println", "log.Fatal", "log.Fatalf", "log.Fatalln",
	}
	// randomSources has the beginning of the statement that sets the source of a package.
	randomSources = map[string]string{"crypto/rand": "Reader = ", "github.com/google/uuid": "SetRand"}
	// printers and loggers take an io.Writer first.
	printers = []string{"fmt.Fprint", "fmt.Fprintf", "fmt.Fprintln"}
	loggers  = []string{"log.New", "log.SetOutput", "log/slog.NewTextHandler", "log/slog.NewJSONHandler"}
)

// rewriter inserts the hooks into one file. It edits the text and adds no line before the end, so
// that all line numbers stay those of the student.
type rewriter struct {
	tree    *Tree
	pkg     string
	file    *file
	imports map[string]string // paths by local name
	edits   []edit
	tail    map[string]bool // declarations to add
}

type edit struct {
	from, to int
	text     string
}

func (r *rewriter) offset(p token.Pos) int { return r.tree.set.File(p).Offset(p) }
func (r *rewriter) source(n ast.Node) string {
	return r.file.text[r.offset(n.Pos()):r.offset(n.End())]
}

func (r *rewriter) insert(at token.Pos, text string) {
	r.edits = append(r.edits, edit{r.offset(at), r.offset(at), text})
}

func (r *rewriter) replace(n ast.Node, text string) {
	r.edits = append(r.edits, edit{r.offset(n.Pos()), r.offset(n.End()), text})
}

func (t *Tree) newRewriter(pkg string, f *file) *rewriter {
	r := &rewriter{tree: t, pkg: pkg, file: f, imports: map[string]string{}, tail: map[string]bool{}}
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

// observedCode describes the layers above Raft in a test program.
type observedCode struct {
	service string // the package of the service under test, or ""
	rsm     bool   // the program has the package rsm
}

// rewrite returns the text of a file with its hooks.
func (t *Tree) rewrite(pkg string, observed observedCode, f *file) string {
	r := t.newRewriter(pkg, f)
	r.insert(f.ast.Name.End(), fmt.Sprintf("; import %s %q", hook, t.prefix+"/labrpc"))
	r.tail["var _ "+hook+".Loop"] = true
	r.completeImports()
	for name, full := range r.imports {
		if set := randomSources[full]; set != "" && name != "_" && name != "." {
			r.tail[fmt.Sprintf("func init() { %s.%s(%s.Random) }", name, set, hook)] = true
		}
	}
	// These packages only compute, and they do it often.
	if pkg != "labgob" && pkg != "porcupine" && pkg != "linearizability" {
		ast.Inspect(f.ast, r.visit)
	}
	// The course's Persister has a field raftstate, which is not the role.
	if r.own() && pkg == t.Raft {
		ast.Inspect(f.ast, r.visitRaft)
	} else if r.own() {
		r.markServices()
	}
	if d := t.function(pkg, startsProgram); d != nil && slices.Contains(f.ast.Decls, ast.Decl(d)) {
		r.tail[fmt.Sprintf("func init() { %s.Programs[%q] = %s }", hook, strings.TrimSuffix(path.Base(pkg), "1"), d.Name.Name)] = true
	}
	for _, d := range f.ast.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && d.Recv.NumFields() == 1 && d.Body != nil {
			r.observeMethod(d, observed)
		}
	}
	if observed.service != "" {
		r.observeService(observed.service)
	}
	return r.text()
}

// observeMethod wraps a method whose calls the probe follows even without a service.
func (r *rewriter) observeMethod(d *ast.FuncDecl, observed observedCode) {
	name := d.Name.Name
	owner := types.ExprString(d.Recv.List[0].Type)
	parameters := fieldTypes(d.Type.Params)
	results := d.Type.Results.NumFields()

	savesSnapshot := (name == "Save" || name == "SaveStateAndSnapshot") && slices.Equal(parameters, []string{"[]byte", "[]byte"})
	isStart := r.pkg == r.tree.Raft && owner == "*Raft" && name == "Start" && len(parameters) == 1 && results == 3
	isSubmit := isRSM(r.pkg) && r.own() && name == "Submit" && len(parameters) == 1 && results == 2
	switch {
	case r.pkg == "tester1" && name == "MakeGroup":
		r.wrapMethod(d, "MakeGroup")
	case owner == "*Persister" && savesSnapshot:
		r.wrapMethod(d, "Save")
	case isStart && (observed.service != "" || observed.rsm):
		r.wrapMethod(d, "Propose")
	case isSubmit && owner == "*RSM":
		r.wrapMethod(d, "Submit")
	}
}

// isRSM reports whether a package is the replicated state machine of the labs since 2025.
func isRSM(pkg string) bool { return path.Base(pkg) == "rsm" }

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

// text returns the file with all edits.
func (r *rewriter) text() string {
	slices.SortStableFunc(r.edits, func(a, b edit) int { return (a.from + a.to) - (b.from + b.to) })
	var b strings.Builder
	at := 0
	for _, e := range r.edits {
		b.WriteString(r.file.text[at:e.from] + e.text)
		at = e.to
	}
	fmt.Fprintf(&b, "%s\n//line %shooks.go:1\n%s\n", r.file.text[at:], job.Prefix, strings.Join(slices.Sorted(maps.Keys(r.tail)), "\n"))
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

func (r *rewriter) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		// The declarations keep the imports in use.
		if name := r.qualified(n); slices.Contains(replacedTypes, name) {
			r.replace(n.X, hook)
			r.tail["var _ "+r.source(n)] = true
		} else if slices.Contains(replacedFuncs, name) {
			r.replace(n.X, hook)
			r.tail["var _ = "+r.source(n)] = true
		}
	case *ast.CallExpr:
		if name := r.qualified(n.Fun); strings.Contains(name, "porcupine.Check") || strings.Contains(name, "linearizability.Check") {
			r.insert(n.Fun.Pos(), hook+".RealTime(")
			r.insert(n.Fun.End(), ")")
		}
		if now := r.nanosecondClock(n); now != nil && r.own() && r.pkg != r.tree.Raft {
			r.insert(now.Pos(), "Distinct")
		}
		r.followOutput(n)
	case *ast.ForStmt:
		if head := r.file.text[r.offset(n.For):r.offset(n.Body.Lbrace)]; n.Init == nil && n.Post == nil && !strings.Contains(head, ";") {
			r.insert(n.For+token.Pos(len("for")), fmt.Sprintf(" %sloop := (%s.Loop{});", job.Prefix, hook))
			r.insert(n.Body.Lbrace, "; "+job.Prefix+"loop.Turn() ")
		}
	case *ast.FuncDecl:
		if n.Recv == nil && n.Name.Name == "TestMain" { // it would run in real time
			r.insert(n.Name.Pos(), job.Prefix)
		}
	}
	return true
}

// followOutput gives the probe the prints of a call that writes to the terminal, and shows it any
// other destination of a logger.
func (r *rewriter) followOutput(c *ast.CallExpr) {
	name := r.qualified(c.Fun)
	isLogger := slices.Contains(loggers, name)
	prints := isLogger || slices.Contains(printers, name)
	if len(c.Args) == 0 || !prints {
		return
	}
	destination := c.Args[0]
	if to := r.qualified(destination); to == "os.Stdout" || to == "os.Stderr" {
		r.replace(destination, hook+".Output")
		r.tail["var _ = "+r.source(destination)] = true
	} else if isLogger {
		r.insert(destination.Pos(), hook+".LogTo(")
		r.insert(destination.End(), ")")
	}
}

// nanosecondClock returns the name Now in a call like time.Now().UTC().UnixNano(), or nil.
func (r *rewriter) nanosecondClock(c *ast.CallExpr) *ast.Ident {
	s, ok := c.Fun.(*ast.SelectorExpr)
	if !ok || s.Sel.Name != "UnixNano" && s.Sel.Name != "Nanosecond" {
		return nil
	}
	for ok && r.qualified(s) != "time.Now" {
		if c, ok = s.X.(*ast.CallExpr); ok {
			s, ok = c.Fun.(*ast.SelectorExpr)
		}
	}
	if !ok {
		return nil
	}
	return s.Sel
}

// visitRaft inserts the hooks that only the package of the Raft gets.
func (r *rewriter) visitRaft(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		if isMake(n) {
			r.wrapMake(n)
		} else if name := receiver(n); name != "" && n.Body != nil &&
			slices.Contains([]string{"Start", "GetState", "Snapshot", "CondInstallSnapshot"}, n.Name.Name) {
			if n.Name.Name == "Start" {
				r.insert(n.Body.Lbrace+1, "defer "+hook+".Pace();")
			}
			r.insert(n.Body.Lbrace+1, fmt.Sprintf("defer %s.Enter(%s, %q)();", hook, name, n.Name.Name))
		}
	case *ast.SendStmt:
		if isPath(n.Chan) {
			r.insert(n.Value.Pos(), fmt.Sprintf("%s.Offer(%s)(", hook, types.ExprString(n.Chan)))
			r.insert(n.Value.End(), ")")
		}
	case *ast.BlockStmt:
		r.markWrites(n.List)
	case *ast.CaseClause:
		r.markWrites(n.Body)
	case *ast.CommClause:
		r.markWrites(n.Body)
	}
	return true
}

// markServices inserts a hook into each function of another package that calls Make.
func (r *rewriter) markServices() {
	for _, d := range r.file.ast.Decls {
		d, ok := d.(*ast.FuncDecl)
		if !ok || d.Body == nil {
			continue
		}
		for n := range ast.Preorder(d.Body) {
			if c, ok := n.(*ast.CallExpr); ok && len(c.Args) == 4 && strings.HasSuffix(types.ExprString(c.Fun), ".Make") {
				r.insert(d.Body.Lbrace+1, "defer "+hook+".StartService()();")
				break
			}
		}
	}
}

// isPath reports whether an expression is like a.b.c, so that it can be evaluated twice.
func isPath(e ast.Expr) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		return isPath(s.X)
	}
	_, ok := e.(*ast.Ident)
	return ok
}

// wrapMake renames Make and adds a Make that tells the probe about each new server. So the probe
// sees the servers of any tester and any service.
func (r *rewriter) wrapMake(d *ast.FuncDecl) {
	r.insert(d.Name.Pos(), job.Prefix)
	param := func(i int) string { return r.source(d.Type.Params.List[i].Type) }
	persister := "MakePersister"
	if pkg, _, ok := strings.Cut(strings.TrimPrefix(param(2), "*"), "."); ok {
		persister = pkg + "." + persister
	}
	r.tail[fmt.Sprintf(`func Make(a %s, b %s, c %s, d %s) %s {
	made := %[6]s.Boot(a, b, c, d)
	result := %[7]sMake(a, b, c, d)
	made(result)
	return result
}
func init() { %[6]s.Register(Make, %[8]s, map[string]interface{}{%[9]s}) }`,
		param(0), param(1), param(2), param(3), r.source(d.Type.Results.List[0].Type), hook, job.Prefix, persister, r.tree.roles())] = true
}

// roles returns the constants for roles as the elements of a map literal.
func (t *Tree) roles() string {
	var b strings.Builder
	for _, f := range t.files(t.Raft) {
		for _, d := range f.ast.Decls {
			if d, ok := d.(*ast.GenDecl); ok && d.Tok == token.CONST && !f.isTest() {
				for _, spec := range d.Specs {
					for _, name := range spec.(*ast.ValueSpec).Names {
						if _, ok := job.RoleOf(name.Name); ok {
							fmt.Fprintf(&b, "%q: %[1]s,", name.Name)
						}
					}
				}
			}
		}
	}
	return b.String()
}
