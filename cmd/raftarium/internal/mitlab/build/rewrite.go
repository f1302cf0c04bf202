package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file inserts calls of package probe, the hooks, into a file of the student or of the course. All added names
// begin with job.Prefix, which the examples leave out.

// hook is the name under which rewritten files import the probe.
const hook = job.Prefix + "probe"

// The types and functions that the probe replaces, under the same names.
var (
	replacedTypes = []string{"sync.Mutex", "sync.RWMutex", "sync.Once"}
	replacedFuncs = []string{
		"time.Now", "time.Sleep", "time.AfterFunc", "runtime.GOMAXPROCS", "os.Exit",
		"fmt.Print", "fmt.Printf", "fmt.Println", "log.Fatal", "log.Fatalf", "log.Fatalln",
	}
)

var (
	// randomSources has the statement that seeds a package. Its arguments are the package's name and a seeded reader.
	randomSources = map[string]string{"crypto/rand": "%s.Reader = %s", "github.com/google/uuid": "%s.SetRand(%s)"}
	// computeOnly has the course's packages that never block or print. Hooks would only slow them down.
	computeOnly = []string{"labgob", "porcupine", "linearizability"}
	// printers and loggers take an io.Writer first.
	printers = []string{"fmt.Fprint", "fmt.Fprintf", "fmt.Fprintln"}
	loggers  = []string{"log.New", "log.SetOutput", "log/slog.NewTextHandler", "log/slog.NewJSONHandler"}
)

// observedCode describes the layers above Raft in a test program.
type observedCode struct {
	service string // the package of the service under test, or ""
	rsm     bool   // the program has the package rsm
}

// rewrite returns the text of a file with its hooks.
func (t *Tree) rewrite(pkg string, observed observedCode, f *file) string {
	r := t.newRewriter(pkg, f)
	r.addImport(hook, "labrpc")      // the probe takes the place of this package of the course
	r.declare("var _ %s.Loop", hook) // keeps the import in use
	r.completeImports()
	for name, full := range r.imports {
		if statement, ok := randomSources[full]; ok && name != "_" && name != "." {
			r.atInit(statement, name, hook+".Random")
		}
	}

	if !slices.Contains(computeOnly, pkg) {
		ast.Inspect(f.ast, r.visit)
	}
	// The course's files in the Raft's package are left out, or the Persister's raftstate would pass for the role.
	if r.own() && pkg == t.Raft {
		ast.Inspect(f.ast, r.visitRaft)
	}

	r.hookFunctions(observed)
	return r.text()
}

// hookFunctions tells the probe of the functions that start a server, and lets it observe the calls of Raft and
// of the service.
func (r *rewriter) hookFunctions(observed observedCode) {
	programStart := r.tree.function(r.pkg, startsProgram)
	for _, d := range r.file.functions() {
		if d == programStart { // the tester of 2026 calls the program in kvraft1 "kvraft"
			r.atInit("%s.Programs[%q] = %s", hook, strings.TrimSuffix(path.Base(r.pkg), "1"), d.Name.Name)
		}
		if r.inService() && callsMake(d) {
			r.insert(d.Body.Lbrace+1, "defer "+hook+".StartService()();")
		}
		if d.Recv.NumFields() == 1 {
			r.observeMethod(d, observed)
		}
		if observed.service != "" && !r.file.isTest() {
			r.observeService(d, observed.service)
		}
	}
}

// inService reports whether the file is the student's, and outside their Raft.
func (r *rewriter) inService() bool { return r.own() && r.pkg != r.tree.Raft }

// callsMake reports whether a function has a call like raft.Make(peers, me, persister, applyCh).
func callsMake(d *ast.FuncDecl) bool {
	for n := range ast.Preorder(d.Body) {
		if c, ok := n.(*ast.CallExpr); ok && len(c.Args) == 4 && strings.HasSuffix(types.ExprString(c.Fun), ".Make") {
			return true
		}
	}
	return false
}

// visit inserts the hooks that all packages get.
func (r *rewriter) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr: // sync.Mutex becomes probe.Mutex
		if name := r.qualified(n); slices.Contains(replacedTypes, name) {
			r.redirectType(n, hook)
		} else if slices.Contains(replacedFuncs, name) {
			r.redirectFunc(n, hook)
		}
	case *ast.CallExpr:
		name := r.qualified(n.Fun)
		if strings.Contains(name, "porcupine.Check") || strings.Contains(name, "linearizability.Check") {
			r.passThrough(hook+".RealTime", n.Fun) // their timeouts need the real clock
		}
		if r.inService() {
			r.distinguishTimestamp(n)
		}
		r.followOutput(n)
	case *ast.ForStmt:
		r.countIterations(n)
	case *ast.FuncDecl:
		if n.Recv == nil && n.Name.Name == "TestMain" { // it would run in real time, so it gets another name
			r.insert(n.Name.Pos(), job.Prefix)
		}
	}
	return true
}

// countIterations lets the probe notice a busy loop, which would stop virtual time. It skips loops with three clauses.
//
//	for !done {   becomes   for loop := (probe.Loop{}); !done; loop.Turn() {
func (r *rewriter) countIterations(n *ast.ForStmt) {
	hasClauses := n.Init != nil || n.Post != nil || strings.Contains(r.between(n.For, n.Body.Lbrace), ";")
	if !hasClauses {
		r.insert(n.For+token.Pos(len("for")), fmt.Sprintf(" %sloop := (%s.Loop{});", job.Prefix, hook))
		r.insert(n.Body.Lbrace, "; "+job.Prefix+"loop.Turn() ")
	}
}

// distinguishTimestamp gives each call like time.Now().UTC().UnixNano() another result. Services use such numbers as
// IDs, but virtual time stands still while they compute. visit replaces the package, so the call becomes
// probe.DistinctNow().UTC().UnixNano().
func (r *rewriter) distinguishTimestamp(c *ast.CallExpr) {
	method := calledSelector(c)
	if method == nil || (method.Sel.Name != "UnixNano" && method.Sel.Name != "Nanosecond") {
		return
	}
	for ; method != nil; method = calledSelector(method.X) {
		if r.qualified(method) == "time.Now" {
			r.insert(method.Sel.Pos(), "Distinct")
		}
	}
}

// calledSelector returns x.f for an expression x.f(...), and otherwise nil.
func calledSelector(e ast.Expr) (selector *ast.SelectorExpr) {
	if call, ok := e.(*ast.CallExpr); ok {
		selector, _ = call.Fun.(*ast.SelectorExpr)
	}
	return selector
}

// followOutput gives the probe the prints of a call that writes to the terminal, and shows it any
// other destination of a logger.
//
//	fmt.Fprint(os.Stderr, x)   becomes   fmt.Fprint(probe.Output, x)
//	log.SetOutput(file)        becomes   log.SetOutput(probe.LogTo(file))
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
		r.declare("var _ = %s", r.source(destination)) // keeps the import of os in use
	} else if isLogger {
		r.passThrough(hook+".LogTo", destination)
	}
}
