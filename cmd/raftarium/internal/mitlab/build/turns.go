package build

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// The Go runtime chooses the next goroutine, the case of a select and the order of a map. Package turn makes these
// choices by the seed, so that a run repeats. This file rewrites code to call that package:
//
//	time.Sleep(d)    turn.Sleep(d)
//	v := <-ch        v := turn.Receive(ch)
//	v, ok := <-ch    v, ok := turn.ReceiveOK(ch)
//	ch <- v          turn.Send(ch)(v)
//	go f(x)          go turn.Go1(f)(x)
//
// selectStmt and rangeStmt have their own examples. All examples leave out job.Prefix.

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
	// turnGenerics has any valid type arguments for each function, so that a declaration can mention it.
	turnGenerics = map[string]string{"maps.All": "[map[int]int]", "maps.Keys": "[map[int]int]", "maps.Values": "[map[int]int]", "math/rand/v2.N": "[int]"}
)

// withoutTurns has the packages and files that only compute, run outside the bubble, or give the turns.
var withoutTurns = []string{
	"labgob", "porcupine", "linearizability", "models", "models1", "labrpc/cpu", "labrpc/job", "labrpc/tape", "labrpc/turn",
	"labrpc/" + job.Prefix + "watchdog.go", "labrpc/" + job.Prefix + "schedule.go",
}

// turnRewriter replaces the operations of one file that block or have a random order. It collects edits of the
// text, whose positions all refer to the original. No edit may change the number of a line.
type turnRewriter struct {
	*rewriter
	info     *types.Info
	uses     map[ast.Node]channelUse // read-only
	closings []edit                  // the second halves from enclose, outer nodes first
}

// channelUse is the context of a send or a receive.
type channelUse int

const (
	plainUse   channelUse = iota
	twoResults            // v, ok := <-ch
	selectCase            // with any number of results
)

// The beginnings of the calls that replace a receive and a send. The channel follows as the last argument.
var (
	receiveCalls = map[channelUse]string{
		plainUse:   turn + ".Receive(",
		twoResults: turn + ".ReceiveOK(",
		selectCase: "<-" + turn + ".ReceiveCase(" + selection + ", ",
	}
	sendCalls = map[channelUse]string{plainUse: turn + ".Send(", selectCase: "<-" + turn + ".SendCase(" + selection + ", "}
)

// channelUses returns the context of each channel operation in a file. Those with plainUse have no entry.
func channelUses(f *ast.File) map[ast.Node]channelUse {
	uses := map[ast.Node]channelUse{}
	noteAssignment := func(variables int, values []ast.Expr) {
		if variables == 2 && len(values) == 1 {
			value := ast.Unparen(values[0])
			uses[value] = cmp.Or(uses[value], twoResults) // a selectCase stays one
		}
	}
	for n := range ast.Preorder(f) {
		switch n := n.(type) {
		case *ast.CommClause:
			uses[operationOf(n)] = selectCase
		case *ast.AssignStmt:
			noteAssignment(len(n.Lhs), n.Rhs)
		case *ast.ValueSpec:
			noteAssignment(len(n.Names), n.Values)
		}
	}
	return uses
}

// operationOf returns the receive or the send of a case, or nil for the default.
func operationOf(clause *ast.CommClause) ast.Node {
	switch s := clause.Comm.(type) {
	case *ast.ExprStmt:
		return ast.Unparen(s.X)
	case *ast.AssignStmt:
		return ast.Unparen(s.Rhs[0])
	}
	return clause.Comm
}

// rewrite returns the new text of a file whose package is checked.
func (c *checker) rewrite(f *file) string {
	r := turnRewriter{rewriter: newRewriter(c.tree, path.Dir(f.path), f), info: &c.info, uses: channelUses(f.ast)}
	r.addImport(turn, "labrpc/turn")
	r.declare("var _ %s.Timer", turn) // keeps the import in use
	for _, pkg := range r.imports {
		host, _, _ := strings.Cut(pkg, "/")
		ofOtherModule := strings.Contains(host, ".") && c.files[pkg] == nil
		if ofOtherModule && randomSources[pkg] == "" && !job.OfCourse(f.path) {
			r.warnUnrepeatable("the package " + pkg)
		}
	}

	for n := range ast.Preorder(f.ast) {
		r.rewriteNode(n)
	}
	// Insertions at one position keep their order. In `a <- <-b`, two calls end together, and the inner one closes first.
	slices.Reverse(r.closings)
	r.edits = append(r.edits, r.closings...)
	return r.text()
}

// enclose puts two texts around a part of the file, whose nodes are still rewritten. after closes the brackets that
// before opens.
func (r *turnRewriter) enclose(from, to token.Pos, before, after string) {
	r.insert(from, before)
	r.closings = append(r.closings, edit{r.offset(to), r.offset(to), after})
}

// warnUnrepeatable lets each run warn that the seed does not control something.
func (r *turnRewriter) warnUnrepeatable(subject string) { r.atInit("%s.Doubt(%q)", turn, subject) }

func (r *turnRewriter) place(n ast.Node) string {
	return r.file.path + ":" + strconv.Itoa(r.line(n.Pos()))
}

// rewriteNode rewrites a node, but not its children.
func (r *turnRewriter) rewriteNode(n ast.Node) {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		r.member(n)
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			r.enclose(n.Pos(), n.End(), " "+receiveCalls[r.uses[n]], ")") // turn.Receive(<-ch)
			r.overwrite(n.OpPos, n.X.Pos(), "")                           // turn.Receive(ch)
		}
	case *ast.SendStmt:
		r.enclose(n.Pos(), n.End(), sendCalls[r.uses[n]], ")") // turn.Send(ch <- v)
		r.overwrite(n.Arrow, n.Value.Pos(), ")(")              // turn.Send(ch )(v)
	case *ast.GoStmt:
		if r.isValue(n.Call.Fun) {
			r.enclose(n.Call.Pos(), n.Call.Lparen, " "+turn+"."+r.goWrapper(n.Call.Fun)+"(", ")")
		} else {
			r.warnUnrepeatable("the start of the goroutine at " + r.place(n))
		}
	case *ast.SelectStmt:
		r.selectStmt(n)
	case *ast.RangeStmt:
		r.rangeStmt(n)
	}
}

// member replaces a member of the standard library, if package turn has its own.
func (r *turnRewriter) member(n *ast.SelectorExpr) {
	switch name := r.qualified(n); {
	case slices.Contains(turnTypes, name):
		r.redirectType(n, turn)
	case slices.Contains(turnFuncs, name):
		r.redirectFunc(n, turn)
	case turnGenerics[name] != "":
		r.replace(n.X, turn)
		r.declare("var _ = %s%s", r.source(n), turnGenerics[name]) // keeps the import in use
	case strings.HasPrefix(name, "math/rand/v2.") && drawing.MatchString(n.Sel.Name):
		r.redirectFunc(n, turn+".Rand")
	}
}

// drawing matches the functions of math/rand/v2 that use its global source.
var drawing = regexp.MustCompile(`^(Int|Uint|Perm|Shuffle)|Float`)

// goWrapper returns the function of package turn that lets a goroutine with f wait for its turn. Go accepts any
// function. Go1 to Go3 avoid slow reflection, but only take one with so many parameters and no result.
func (r *turnRewriter) goWrapper(f ast.Expr) string {
	s, known := r.typeOf(f).(*types.Signature)
	isPlain := known && !s.Variadic() && s.Results().Len() == 0
	if isPlain && 1 <= s.Params().Len() && s.Params().Len() <= 3 {
		return "Go" + strconv.Itoa(s.Params().Len())
	}
	return "Go"
}

// isValue reports false for a built-in or generic function, which cannot be an argument.
func (r *turnRewriter) isValue(f ast.Expr) bool {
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

// selectStmt adds the first line and the last case below. rewriteNode rewrites the other cases.
//
//	                   switch s := (&turn.Selection{}); { default:
//	select {           select {
//	case v := <-in:    case v := <-turn.ReceiveCase(s, in):
//	case out <- 1:     case <-turn.SendCase(s, out)(1):
//	}                  case <-s.Choose(false): for {} }}
//
// Go evaluates the operands in order. Each case registers its operation in s, and gets a proxy channel. Choose then
// performs one operation, and makes only that proxy ready, so its own case never runs. A switch, unlike a block, can
// take over the label of the select. With the endless loop, the statement can still be the last of a function.
func (r *turnRewriter) selectStmt(n *ast.SelectStmt) {
	if len(n.Body.List) == 0 {
		return
	}
	before := fmt.Sprintf("switch %s := (&%s.Selection{}); { default: ", selection, turn)

	// A goroutine blocks in Choose. The directives give that call the line of the keyword, and then restore the line.
	const lastCase = "; case /*line :%d:1*/ <-%s.Choose(%v): for {} /*line :%d:1*/ }"
	hasDefault := slices.ContainsFunc(n.Body.List, func(s ast.Stmt) bool { return s.(*ast.CommClause).Comm == nil })
	after := fmt.Sprintf(lastCase, r.line(n.Pos()), selection, hasDefault, r.line(n.Body.Rbrace))
	r.enclose(n.Pos(), n.Body.Rbrace, before, after)
}

// rangeStmt rewrites a loop over a channel or a map. If the type is unknown, turn.RangeUnknown examines the value in the run.
func (r *turnRewriter) rangeStmt(n *ast.RangeStmt) {
	switch t := r.typeOf(n.X).(type) {
	case *types.Chan:
		r.loopWith("RangeChan", n, n.Key)
	case *types.Map:
		_, pointerKeys := t.Key().(*types.Pointer)
		testersClerks := pointerKeys && job.OfCourse(r.file.path) // it only removes them, so their order has no effect
		if !testersClerks {
			r.loopWith("RangeMap", n, n.Key, n.Value)
		}
	default:
		if t == types.Typ[types.Invalid] || types.IsInterface(t) {
			r.enclose(n.X.Pos(), n.X.End(), fmt.Sprintf(" %s.RangeUnknown(%q, ", turn, r.place(n)), ")")
		}
	}
}

// loopWith turns a range loop into one with three clauses, whose variables are shared between iterations in the same
// versions of Go as before. The function of package turn returns next, and a zero value for each variable.
//
//	for k := range m {      for next, k, _ := turn.RangeMap(m); next(&k, nil); {
//	for s.v = range ch {    for next, _ := turn.RangeChan(ch); next(&s.v); {
func (r *turnRewriter) loopWith(function string, n *ast.RangeStmt, variables ...ast.Expr) {
	declared := loopNext
	pointers := ""
	for _, v := range variables {
		switch {
		case v == nil || r.source(v) == "_":
			declared += ", _"
			pointers += "nil,"
		case n.Tok == token.DEFINE:
			declared += ", " + r.source(v)
			pointers += "&" + r.source(v) + ","
		case isPath(v) && !types.IsInterface(r.typeOf(v)):
			declared += ", _"
			pointers += "&" + r.source(v) + ","
		default: // it has no address, or perhaps another type
			r.warnUnrepeatable("the order of the loop at " + r.place(n))
			return
		}
	}
	before := fmt.Sprintf("for %s := %s.%s(", declared, turn, function)
	r.enclose(n.For, n.X.End(), before, fmt.Sprintf("); %s(%s);", loopNext, pointers))
	r.overwrite(n.For, n.X.Pos(), "") // removes "for k := range"
}

// typeOf returns the underlying type of an expression, which may be the invalid type.
func (r *turnRewriter) typeOf(e ast.Expr) types.Type {
	return cmp.Or[types.Type](r.info.TypeOf(e), types.Typ[types.Invalid]).Underlying()
}
