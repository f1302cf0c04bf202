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

// Goroutine scheduling, select and map iteration are nondeterministic. Package turn derives these choices from the
// seed, so that runs are repeatable. This file rewrites code to call that package:
//
//	time.Sleep(d)    turn.Sleep(d)
//	v := <-ch        v := turn.Receive(ch)
//	v, ok := <-ch    v, ok := turn.ReceiveOK(ch)
//	ch <- v          turn.Send(ch)(v)
//	go f(x)          go turn.Go1(f)(x)
//
// selectStmt and rangeStmt have their own examples. All examples leave out job.Prefix.

// The identifiers that rewritten files use for package turn and two helper variables.
const (
	turnAlias = job.Prefix + "turn"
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
	// turnGenerics maps each generic function to arbitrary valid type arguments, so that a declaration can reference
	// it.
	turnGenerics = map[string]string{"maps.All": "[map[int]int]", "maps.Keys": "[map[int]int]", "maps.Values": "[map[int]int]", "math/rand/v2.N": "[int]"}
)

// withoutTurns lists the packages and files that only compute, run outside the synctest bubble, or implement the
// scheduling.
var withoutTurns = []string{
	"labgob", "porcupine", "linearizability", "models", "models1", "labrpc/cpu", "labrpc/job", "labrpc/tape", "labrpc/turn",
	"labrpc/" + job.Prefix + "watchdog.go", "labrpc/" + job.Prefix + "schedule.go",
}

// turnRewriter replaces one file's blocking and randomly ordered operations. Edit positions refer to the original text,
// and edits must preserve line numbers.
type turnRewriter struct {
	*rewriter
	info     *types.Info
	uses     map[ast.Node]channelUse // read-only
	closings []edit                  // the closing halves from enclose, outer nodes first
}

// channelUse is the context of a send or a receive.
type channelUse int

const (
	plainUse   channelUse = iota
	twoResults            // v, ok := <-ch
	selectCase            // with any number of results
)

// Prefixes of the calls that replace receives and sends. The channel follows as the last argument.
var (
	receiveCalls = map[channelUse]string{
		plainUse:   turnAlias + ".Receive(",
		twoResults: turnAlias + ".ReceiveOK(",
		selectCase: "<-" + turnAlias + ".ReceiveCase(" + selection + ", ",
	}
	sendCalls = map[channelUse]string{plainUse: turnAlias + ".Send(", selectCase: "<-" + turnAlias + ".SendCase(" + selection + ", "}
)

// channelUses classifies the channel operations in f. Plain uses have no entry.
func channelUses(f *ast.File) map[ast.Node]channelUse {
	uses := map[ast.Node]channelUse{}
	noteAssignment := func(variables int, values []ast.Expr) {
		if variables == 2 && len(values) == 1 {
			value := ast.Unparen(values[0])
			uses[value] = cmp.Or(uses[value], twoResults) // selectCase takes precedence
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

// operationOf returns a select case's receive or send, or nil for the default.
func operationOf(clause *ast.CommClause) ast.Node {
	switch s := clause.Comm.(type) {
	case *ast.ExprStmt:
		return ast.Unparen(s.X)
	case *ast.AssignStmt:
		return ast.Unparen(s.Rhs[0])
	}
	return clause.Comm
}

// rewrite returns f's source, converted to use package turn. Its package must already be type-checked.
func (c *typeChecker) rewrite(f *file) string {
	r := turnRewriter{rewriter: newRewriter(c.tree, path.Dir(f.path), f), info: &c.info, uses: channelUses(f.ast)}
	r.addImport(turnAlias, "labrpc/turn")
	r.declare("var _ %s.Timer", turnAlias) // keeps the import in use
	for _, pkg := range r.imports {
		host, _, _ := strings.Cut(pkg, "/")
		isThirdParty := strings.Contains(host, ".") && c.files[pkg] == nil
		if isThirdParty && randomSources[pkg] == "" && !job.OfCourse(f.path) {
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

// enclose wraps a range in prefix and suffix. The suffix closes the brackets that the prefix opens. Nodes inside the
// range are still rewritten.
func (r *turnRewriter) enclose(from, to token.Pos, prefix, suffix string) {
	r.insert(from, prefix)
	r.closings = append(r.closings, edit{r.offset(to), r.offset(to), suffix})
}

// warnUnrepeatable makes every run warn that the seed doesn't control subject.
func (r *turnRewriter) warnUnrepeatable(subject string) { r.atInit("%s.Doubt(%q)", turnAlias, subject) }

func (r *turnRewriter) position(n ast.Node) string {
	return r.file.path + ":" + strconv.Itoa(r.line(n.Pos()))
}

// rewriteNode rewrites a node, but not its children.
func (r *turnRewriter) rewriteNode(n ast.Node) {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		r.replaceStdlibName(n)
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			r.enclose(n.Pos(), n.End(), " "+receiveCalls[r.uses[n]], ")") // turn.Receive(<-ch)
			r.overwrite(n.OpPos, n.X.Pos(), "")                           // turn.Receive(ch)
		}
	case *ast.SendStmt:
		r.enclose(n.Pos(), n.End(), sendCalls[r.uses[n]], ")") // turn.Send(ch <- v)
		r.overwrite(n.Arrow, n.Value.Pos(), ")(")              // turn.Send(ch )(v)
	case *ast.GoStmt:
		if r.isFuncValue(n.Call.Fun) {
			r.enclose(n.Call.Pos(), n.Call.Lparen, " "+turnAlias+"."+r.goWrapper(n.Call.Fun)+"(", ")")
		} else {
			r.warnUnrepeatable("the start of the goroutine at " + r.position(n))
		}
	case *ast.SelectStmt:
		r.selectStmt(n)
	case *ast.RangeStmt:
		r.rangeStmt(n)
	}
}

// replaceStdlibName redirects a standard library name to package turn, if it has a replacement.
func (r *turnRewriter) replaceStdlibName(n *ast.SelectorExpr) {
	switch name := r.qualifiedName(n); {
	case slices.Contains(turnTypes, name):
		r.redirectType(n, turnAlias)
	case slices.Contains(turnFuncs, name):
		r.redirectFunc(n, turnAlias)
	case turnGenerics[name] != "":
		r.replace(n.X, turnAlias)
		r.declare("var _ = %s%s", r.source(n), turnGenerics[name]) // keeps the import in use
	case strings.HasPrefix(name, "math/rand/v2.") && globalRandFunc.MatchString(n.Sel.Name):
		r.redirectFunc(n, turnAlias+".Rand")
	}
}

// globalRandFunc matches the math/rand/v2 functions that use the global source.
var globalRandFunc = regexp.MustCompile(`^(Int|Uint|Perm|Shuffle)|Float`)

// goWrapper picks the turn function that wraps f in a go statement. Go accepts any function. Go1 to Go3 avoid slow
// reflection, but require exactly that many parameters and no results.
func (r *turnRewriter) goWrapper(f ast.Expr) string {
	s, known := r.typeOf(f).(*types.Signature)
	isPlain := known && !s.Variadic() && s.Results().Len() == 0
	if isPlain && 1 <= s.Params().Len() && s.Params().Len() <= 3 {
		return "Go" + strconv.Itoa(s.Params().Len())
	}
	return "Go"
}

// isFuncValue reports whether f can be passed as an argument, unlike a built-in or generic function.
func (r *turnRewriter) isFuncValue(f ast.Expr) bool {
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
// take over the select's label. The infinite loop keeps a terminating statement terminating.
func (r *turnRewriter) selectStmt(n *ast.SelectStmt) {
	if len(n.Body.List) == 0 {
		return
	}
	before := fmt.Sprintf("switch %s := (&%s.Selection{}); { default: ", selection, turnAlias)

	// Goroutines block in Choose, so the directives attribute that call to the select keyword's line, and then restore
	// the numbering.
	const lastCase = "; case /*line :%d:1*/ <-%s.Choose(%v): for {} /*line :%d:1*/ }"
	hasDefault := slices.ContainsFunc(n.Body.List, func(s ast.Stmt) bool { return s.(*ast.CommClause).Comm == nil })
	after := fmt.Sprintf(lastCase, r.line(n.Pos()), selection, hasDefault, r.line(n.Body.Rbrace))
	r.enclose(n.Pos(), n.Body.Rbrace, before, after)
}

// rangeStmt rewrites a loop over a channel or a map. If the type is unknown, turn.RangeUnknown examines the value at
// run time.
func (r *turnRewriter) rangeStmt(n *ast.RangeStmt) {
	switch t := r.typeOf(n.X).(type) {
	case *types.Chan:
		r.loopWith("RangeChan", n, n.Key)
	case *types.Map:
		_, pointerKeys := t.Key().(*types.Pointer)
		testersClerks := pointerKeys && job.OfCourse(r.file.path) // the tester only removes them, so order doesn't matter
		if !testersClerks {
			r.loopWith("RangeMap", n, n.Key, n.Value)
		}
	default:
		if t == types.Typ[types.Invalid] || types.IsInterface(t) {
			r.enclose(n.X.Pos(), n.X.End(), fmt.Sprintf(" %s.RangeUnknown(%q, ", turnAlias, r.position(n)), ")")
		}
	}
}

// loopWith turns a range loop into a three-clause loop, which preserves the loop variable semantics of whichever Go
// version applies. The named turn function returns next and a zero value for each variable.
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
		case isSelectorChain(v) && !types.IsInterface(r.typeOf(v)):
			declared += ", _"
			pointers += "&" + r.source(v) + ","
		default: // v may be unaddressable or have a different type
			r.warnUnrepeatable("the order of the loop at " + r.position(n))
			return
		}
	}
	before := fmt.Sprintf("for %s := %s.%s(", declared, turnAlias, function)
	r.enclose(n.For, n.X.End(), before, fmt.Sprintf("); %s(%s);", loopNext, pointers))
	r.overwrite(n.For, n.X.Pos(), "") // removes "for k := range"
}

// typeOf returns the underlying type of an expression, which may be the invalid type.
func (r *turnRewriter) typeOf(e ast.Expr) types.Type {
	return cmp.Or[types.Type](r.info.TypeOf(e), types.Typ[types.Invalid]).Underlying()
}
