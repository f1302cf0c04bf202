package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// A hook is a call into package probe that we insert into the student's or the course's code. commonHooks, raftHooks
// and functionHooks insert them through a rewriter. All added names start with job.Prefix, which the examples omit.

// probeAlias is the name under which rewritten files import the probe.
const probeAlias = job.Prefix + "probe"

// The types and functions that the probe replaces, under the same names.
var (
	replacedTypes = []string{"sync.Mutex", "sync.RWMutex", "sync.Once"}
	replacedFuncs = []string{
		"time.Now", "time.Since", "time.Until", "time.Sleep", "time.AfterFunc", "runtime.GOMAXPROCS", "os.Exit",
		"fmt.Print", "fmt.Printf", "fmt.Println", "log.Fatal", "log.Fatalf", "log.Fatalln",
	}
)

var (
	// randomSources maps an import path to the statement that seeds it. The format arguments are the package name and a
	// seeded reader.
	randomSources = map[string]string{"crypto/rand": "%s.Reader = %s", "github.com/google/uuid": "%s.SetRand(%s)"}
	// computeOnly lists the course's packages that never block or print. Hooks would only slow them down.
	computeOnly = []string{"labgob", "porcupine", "linearizability"}
	// printers and loggers take an io.Writer as their first argument.
	printers = []string{"fmt.Fprint", "fmt.Fprintf", "fmt.Fprintln"}
	loggers  = []string{"log.New", "log.SetOutput", "log/slog.NewTextHandler", "log/slog.NewJSONHandler"}
)

// commonHooks inserts the hooks that aren't specific to one package. The computeOnly packages get only
// seedRandomSources.
type commonHooks struct{ *rewriter }

// seedRandomSources makes the imported random number packages read from the probe.
func (r commonHooks) seedRandomSources() {
	for name, full := range r.imports {
		if statement, ok := randomSources[full]; ok && name != "_" && name != "." {
			r.atInit(statement, name, probeAlias+".Random")
		}
	}
}

// visit inserts the hooks for one node.
func (r commonHooks) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr: // sync.Mutex becomes probe.Mutex
		if name := r.qualifiedName(n); slices.Contains(replacedTypes, name) {
			r.redirectType(n, probeAlias)
		} else if slices.Contains(replacedFuncs, name) {
			r.redirectFunc(n, probeAlias)
		}
	case *ast.CallExpr:
		name := r.qualifiedName(n.Fun)
		if strings.Contains(name, "porcupine.Check") || strings.Contains(name, "linearizability.Check") {
			r.wrapInCall(probeAlias+".RealTime", n.Fun) // their timeouts need the real clock
		}
		if r.inService() {
			r.distinguishTimestamp(n)
		}
		r.captureOutput(n)
	case *ast.ForStmt:
		r.countIterations(n)
	case *ast.FuncDecl:
		if n.Recv == nil && n.Name.Name == "TestMain" { // rename it, or it would run in real time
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
		r.insert(n.For+token.Pos(len("for")), fmt.Sprintf(" %sloop := (%s.Loop{});", job.Prefix, probeAlias))
		r.insert(n.Body.Lbrace, "; "+job.Prefix+"loop.Turn() ")
	}
}

// distinguishTimestamp makes calls like time.Now().UTC().UnixNano() return unique values. Services use them as IDs, but
// virtual time stands still during computation. visit replaces the package name, so the call becomes
// probe.DistinctNow().UTC().UnixNano().
func (r commonHooks) distinguishTimestamp(c *ast.CallExpr) {
	method := calledSelector(c)
	if method == nil || (method.Sel.Name != "UnixNano" && method.Sel.Name != "Nanosecond") {
		return
	}
	for ; method != nil; method = calledSelector(method.X) {
		if r.qualifiedName(method) == "time.Now" {
			r.insert(method.Sel.Pos(), "Distinct")
		}
	}
}

// distinguishSeeds applies distinguishTimestamp wherever a Raft seeds its random numbers. Otherwise, two servers that
// reset their timers at the same instant would draw the same timeouts forever, and split every vote.
func (r commonHooks) distinguishSeeds(n ast.Node) bool {
	if !r.makesSeed(n) {
		return true
	}
	for inner := range ast.Preorder(n) {
		if call, ok := inner.(*ast.CallExpr); ok {
			r.distinguishTimestamp(call)
		}
	}
	return false
}

// seedName matches the functions that take a seed, and the variables that hold one.
var seedName = regexp.MustCompile(`(?i)(seed|NewSource|NewPCG)$`)

// makesSeed reports whether n looks like rand.Seed(x) or seed := x.
func (r commonHooks) makesSeed(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		return seedName.MatchString(r.source(n.Fun))
	case *ast.AssignStmt:
		return seedName.MatchString(r.source(n.Lhs[0]))
	}
	return false
}

// calledSelector returns x.f if e is x.f(...), or nil.
func calledSelector(e ast.Expr) (selector *ast.SelectorExpr) {
	if call, ok := e.(*ast.CallExpr); ok {
		selector, _ = call.Fun.(*ast.SelectorExpr)
	}
	return selector
}

// captureOutput redirects terminal output to the probe, and tells the probe when a logger writes anywhere else.
//
//	fmt.Fprint(os.Stderr, x)   becomes   fmt.Fprint(probe.Output, x)
//	log.SetOutput(file)        becomes   log.SetOutput(probe.LogTo(file))
func (r commonHooks) captureOutput(c *ast.CallExpr) {
	name := r.qualifiedName(c.Fun)
	isLogger := slices.Contains(loggers, name)
	prints := isLogger || slices.Contains(printers, name)
	if len(c.Args) == 0 || !prints {
		return
	}
	destination := c.Args[0]
	if to := r.qualifiedName(destination); to == "os.Stdout" || to == "os.Stderr" {
		r.replace(destination, probeAlias+".Output")
		r.declare("var _ = %s", r.source(destination)) // keeps the os import in use
	} else if isLogger {
		r.wrapInCall(probeAlias+".LogTo", destination)
	}
}
