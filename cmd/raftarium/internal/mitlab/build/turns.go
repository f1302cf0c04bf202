package build

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// The names of package turn and of two variables in rewritten files.
const (
	turn      = job.Prefix + "turn"
	selection = job.Prefix + "select"
	loopNext  = job.Prefix + "next"
)

// The types and functions that package turn replaces, under the same names.
var (
	turnTypes = []string{"time.Timer", "time.Ticker", "sync.WaitGroup", "sync.Cond", "sync.Map"}
	turnFuncs = []string{
		"time.Sleep", "time.After", "time.AfterFunc", "time.NewTimer", "time.NewTicker", "time.Tick",
		"sync.NewCond", "runtime.Gosched", "reflect.Select",
	}
	// turnGenerics has type arguments for each function.
	turnGenerics = map[string]string{"maps.All": "[map[int]int]", "maps.Keys": "[map[int]int]", "maps.Values": "[map[int]int]", "math/rand/v2.N": "[int]"}
)

// withoutTurns has the packages and files that only compute, run outside the bubble, or give the turns.
var withoutTurns = []string{
	"labgob", "porcupine", "linearizability", "models", "models1", "labrpc/cpu", "labrpc/job", "labrpc/tape", "labrpc/turn",
	"labrpc/" + job.Prefix + "watchdog.go", "labrpc/" + job.Prefix + "schedule.go",
}

// outlines declares the members of the standard library from which programs get channels and maps.
var outlines = map[string]string{
	"time": `type Time struct{}; type Timer struct{ C <-chan Time }; type Ticker Timer
		var (Tick, After func(any) <-chan Time; NewTimer func(any) *Timer; NewTicker func(any) *Ticker)`,
	"maps": `func Clone[M any](m M) M { return m }`,
}

// addTurns rewrites the files of an overlay, those of the probe too, to use package turn.
func (t *Tree) addTurns(overlay map[string]string) {
	c := t.newChecker()
	for _, name := range slices.Sorted(maps.Keys(overlay)) {
		rel, _ := filepath.Rel(t.Root, name) // both are absolute
		f := &file{path: filepath.ToSlash(rel), text: overlay[name]}
		if f.ast, f.err = parser.ParseFile(t.set, f.path, f.text, 0); f.err == nil {
			pkg := path.Join(t.prefix, path.Dir(f.path))
			c.files[pkg] = append(c.files[pkg], f)
		}
	}
	for pkg, files := range c.files {
		c.check(pkg)
		for _, f := range files {
			if !slices.Contains(withoutTurns, f.path) && !slices.Contains(withoutTurns, path.Dir(f.path)) {
				overlay[filepath.Join(t.Root, f.path)] = c.rewrite(f)
			}
		}
	}
}

// checker finds the types that the tree itself declares. Reading the standard library would take
// seconds, and tie raftarium to one version of Go.
type checker struct {
	tree    *Tree
	files   map[string][]*file // by import path
	checked map[string]*types.Package
	info    types.Info
}

func (t *Tree) newChecker() *checker {
	c := &checker{tree: t, files: map[string][]*file{}, checked: map[string]*types.Package{}, info: types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{},
	}}
	for pkg, text := range outlines {
		parsed, _ := parser.ParseFile(t.set, pkg, "package "+pkg+";"+text, 0) // the outlines are valid
		c.checked[pkg], _ = new(types.Config).Check(pkg, t.set, []*ast.File{parsed}, nil)
	}
	return c
}

func (c *checker) check(pkg string) *types.Package {
	if _, begun := c.checked[pkg]; !begun && c.files[pkg] != nil {
		c.checked[pkg] = nil // this ends an import cycle
		var list []*ast.File
		for _, f := range c.files[pkg] {
			list = append(list, f.ast)
		}
		config := types.Config{Importer: c, Error: func(error) {}}
		c.checked[pkg], _ = config.Check(pkg, c.tree.set, list, &c.info) // the compiler reports the real errors
	}
	return c.checked[pkg]
}

// Import implements types.Importer.
func (c *checker) Import(pkg string) (*types.Package, error) {
	if p := c.check(pkg); p != nil {
		return p, nil
	}
	return nil, errors.ErrUnsupported
}

// turnRewriter replaces the operations of one file that block or have a random order.
type turnRewriter struct {
	*rewriter
	info *types.Info
	// forms has the channel operations that are cases of a select or have two results, with the
	// beginning of their calls.
	forms map[ast.Node]string
}

func (c *checker) rewrite(f *file) string {
	r := turnRewriter{c.tree.newRewriter(path.Dir(f.path), f), &c.info, map[ast.Node]string{}}
	r.insert(f.ast.Name.End(), fmt.Sprintf("; import %s %q", turn, c.tree.prefix+"/labrpc/turn"))
	r.tail["var _ "+turn+".Timer"] = true
	for _, pkg := range r.imports {
		if host, _, _ := strings.Cut(pkg, "/"); strings.Contains(host, ".") && c.files[pkg] == nil && randomSources[pkg] == "" && !job.OfCourse(f.path) {
			r.doubt("the package " + pkg)
		}
	}
	var ends []edit // an inner operation must end before the outer one
	ast.Inspect(f.ast, func(n ast.Node) bool {
		if n != nil {
			ends = append(ends, r.begin(n))
			return true
		}
		if e := ends[len(ends)-1]; e.text != "" {
			r.edits = append(r.edits, e)
		}
		ends = ends[:len(ends)-1]
		return true
	})
	return r.text()
}

func (r turnRewriter) doubt(reason string) {
	r.tail[fmt.Sprintf("func init() { %s.Doubt(%q) }", turn, reason)] = true
}

func (r turnRewriter) place(n ast.Node) string {
	return r.file.path + ":" + strconv.Itoa(r.line(n.Pos()))
}

func (r turnRewriter) line(p token.Pos) int { return r.tree.set.Position(p).Line }

func (r turnRewriter) at(p token.Pos, text string) edit { return edit{r.offset(p), r.offset(p), text} }

// overwrite replaces a part of the text, and keeps its line breaks.
func (r turnRewriter) overwrite(from, to token.Pos, text string) {
	a, b := r.offset(from), r.offset(to)
	r.edits = append(r.edits, edit{a, b, text + strings.Repeat("\n", strings.Count(r.file.text[a:b], "\n"))})
}

// begin makes the edits at the start of a node, and returns the one at its end.
func (r turnRewriter) begin(n ast.Node) (end edit) {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		r.member(n)
	case *ast.AssignStmt:
		r.assigns(len(n.Lhs), n.Rhs)
	case *ast.ValueSpec:
		r.assigns(len(n.Names), n.Values)
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			r.overwrite(n.OpPos, n.X.Pos(), " "+cmp.Or(r.forms[n], turn+".Receive("))
			return r.at(n.End(), ")")
		}
	case *ast.SendStmt:
		r.insert(n.Pos(), cmp.Or(r.forms[n], turn+".Send("))
		r.overwrite(n.Arrow, n.Value.Pos(), ")(")
		return r.at(n.End(), ")")
	case *ast.GoStmt:
		if r.isValue(n.Call.Fun) {
			r.insert(n.Call.Pos(), " "+turn+"."+r.goWrapper(n.Call.Fun)+"(")
			return r.at(n.Call.Lparen, ")")
		}
		r.doubt("the start of the goroutine at " + r.place(n))
	case *ast.SelectStmt:
		return r.selectStmt(n)
	case *ast.RangeStmt:
		return r.rangeStmt(n)
	}
	return edit{}
}

// member replaces a member of a package. The added declaration keeps the import in use.
func (r turnRewriter) member(n *ast.SelectorExpr) {
	switch name := r.qualified(n); {
	case slices.Contains(turnTypes, name):
		r.replace(n.X, turn)
		r.tail["var _ "+r.source(n)] = true
	case slices.Contains(turnFuncs, name) || turnGenerics[name] != "":
		r.replace(n.X, turn)
		r.tail["var _ = "+r.source(n)+turnGenerics[name]] = true
	case strings.HasPrefix(name, "math/rand/v2.") && drawing.MatchString(n.Sel.Name):
		r.replace(n.X, turn+".Rand")
		r.tail["var _ = "+r.source(n)] = true
	}
}

// drawing matches the functions of math/rand/v2 that use its global source.
var drawing = regexp.MustCompile(`^(Int|Uint|Perm|Shuffle)|Float`)

func (r turnRewriter) assigns(variables int, values []ast.Expr) {
	if variables == 2 && len(values) == 1 {
		v := ast.Unparen(values[0])
		r.forms[v] = cmp.Or(r.forms[v], turn+".ReceiveOK(")
	}
}

func (r turnRewriter) goWrapper(f ast.Expr) string {
	if s, ok := r.typeOf(f).(*types.Signature); ok && !s.Variadic() && s.Results().Len() == 0 && s.Params().Len() > 0 && s.Params().Len() <= 3 {
		return "Go" + strconv.Itoa(s.Params().Len())
	}
	return "Go"
}

// isValue reports false for a built-in or generic function, which cannot be an argument.
func (r turnRewriter) isValue(f ast.Expr) bool {
	if s, ok := f.(*ast.SelectorExpr); ok {
		f = s.Sel
	}
	name, _ := f.(*ast.Ident)
	switch o := r.info.Uses[name].(type) {
	case *types.Builtin:
		return false
	case *types.Func:
		return o.Signature().TypeParams().Len() == 0
	}
	return true
}

// selectStmt declares the turn.Selection in a switch, which can take over the label of the select.
// The added case ends in a loop, so that the statement can still be the last of a function.
func (r turnRewriter) selectStmt(n *ast.SelectStmt) edit {
	if len(n.Body.List) == 0 {
		return edit{}
	}
	hasDefault := false
	for _, clause := range n.Body.List {
		receive := "<-" + turn + ".ReceiveCase(" + selection + ", "
		switch s := clause.(*ast.CommClause).Comm.(type) {
		case *ast.SendStmt:
			r.forms[s] = "<-" + turn + ".SendCase(" + selection + ", "
		case *ast.ExprStmt:
			r.forms[ast.Unparen(s.X)] = receive
		case *ast.AssignStmt:
			r.forms[ast.Unparen(s.Rhs[0])] = receive
		default:
			hasDefault = true
		}
	}
	r.insert(n.Pos(), fmt.Sprintf("switch %s := (&%s.Selection{}); { default: ", selection, turn))
	// A blocked goroutine must have the line of the keyword.
	return r.at(n.Body.Rbrace, fmt.Sprintf("; case /*line :%d:1*/ <-%s.Choose(%v): for {} /*line :%d:1*/ }", r.line(n.Pos()), selection, hasDefault, r.line(n.Body.Rbrace)))
}

// rangeStmt turns a loop over a map or a channel into one with three clauses. Its variables are
// then shared between iterations in the same versions of Go as before.
func (r turnRewriter) rangeStmt(n *ast.RangeStmt) edit {
	begin, variables := "RangeChan", []ast.Expr{n.Key}
	switch t := r.typeOf(n.X).(type) {
	case *types.Chan:
	case *types.Map:
		if _, ok := t.Key().(*types.Pointer); ok && job.OfCourse(r.file.path) {
			return edit{} // the tester removes its clerks, whose order has no effect
		}
		begin, variables = "RangeMap", append(variables, n.Value)
	default:
		if t != types.Typ[types.Invalid] && !types.IsInterface(t) {
			return edit{}
		}
		r.insert(n.X.Pos(), fmt.Sprintf(" %s.RangeUnknown(%q, ", turn, r.place(n)))
		return r.at(n.X.End(), ")")
	}
	declared, pointers := loopNext, ""
	for _, v := range variables {
		switch {
		case v == nil || r.source(v) == "_":
			declared, pointers = declared+", _", pointers+"nil,"
		case n.Tok == token.DEFINE:
			declared, pointers = declared+", "+r.source(v), pointers+"&"+r.source(v)+","
		case isPath(v) && !types.IsInterface(r.typeOf(v)):
			declared, pointers = declared+", _", pointers+"&"+r.source(v)+","
		default: // it has no address, or perhaps another type
			r.doubt("the order of the loop at " + r.place(n))
			return edit{}
		}
	}
	r.overwrite(n.For, n.X.Pos(), fmt.Sprintf("for %s := %s.%s(", declared, turn, begin))
	return r.at(n.X.End(), fmt.Sprintf("); %s(%s);", loopNext, pointers))
}

// typeOf returns the underlying type of an expression, which may be the invalid type.
func (r turnRewriter) typeOf(e ast.Expr) types.Type {
	return cmp.Or[types.Type](r.info.TypeOf(e), types.Typ[types.Invalid]).Underlying()
}
