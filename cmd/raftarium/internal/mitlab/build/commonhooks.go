package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// A hook is a call of package probe that we insert into a file of the student or of the course. commonHooks, raftHooks
// and functionHooks do so through a rewriter. All added names begin with job.Prefix, which the examples leave out.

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

// commonHooks inserts the hooks that all packages get.
type commonHooks struct{ *rewriter }

// seedRandomSources lets the imported packages for random numbers draw from the probe.
func (r commonHooks) seedRandomSources() {
	for name, full := range r.imports {
		if statement, ok := randomSources[full]; ok && name != "_" && name != "." {
			r.atInit(statement, name, hook+".Random")
		}
	}
}

// visit inserts the hooks for one node.
func (r commonHooks) visit(n ast.Node) bool {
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
func (r commonHooks) countIterations(n *ast.ForStmt) {
	hasClauses := n.Init != nil || n.Post != nil || strings.Contains(r.between(n.For, n.Body.Lbrace), ";")
	if !hasClauses {
		r.insert(n.For+token.Pos(len("for")), fmt.Sprintf(" %sloop := (%s.Loop{});", job.Prefix, hook))
		r.insert(n.Body.Lbrace, "; "+job.Prefix+"loop.Turn() ")
	}
}

// distinguishTimestamp gives each call like time.Now().UTC().UnixNano() another result. Services use such numbers as
// IDs, but virtual time stands still while they compute. visit replaces the package, so the call becomes
// probe.DistinctNow().UTC().UnixNano().
func (r commonHooks) distinguishTimestamp(c *ast.CallExpr) {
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
func (r commonHooks) followOutput(c *ast.CallExpr) {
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
