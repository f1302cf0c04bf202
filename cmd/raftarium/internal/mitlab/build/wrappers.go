package build

import (
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// observedCode describes the layers above Raft in a test program.
type observedCode struct {
	service string // the package of the service under test, or ""
	rsm     bool   // the program has the package rsm
}

// functionHooks wraps those functions of the course's interfaces whose arguments and results the probe needs.
type functionHooks struct {
	*rewriter
	observed observedCode
}

// addAll tells the probe of the functions that start a server, and lets it observe the calls of Raft and
// of the service.
func (r functionHooks) addAll() {
	programStart := r.tree.function(r.pkg, startsProgram)
	for _, d := range r.file.functions() {
		if d == programStart { // the tester of 2026 calls the program in kvraft1 "kvraft"
			r.atInit("%s.Programs[%q] = %s", hook, strings.TrimSuffix(path.Base(r.pkg), "1"), d.Name.Name)
		}
		if r.inService() && callsMake(d) {
			r.insert(d.Body.Lbrace+1, "defer "+hook+".StartService()();")
		}
		if d.Recv.NumFields() == 1 {
			r.observeMethod(d)
		}
		if r.observed.service != "" && !r.file.isTest() {
			r.observeService(d, r.observed.service)
		}
	}
}

// callsMake reports whether a function has a call like raft.Make(peers, me, persister, applyCh).
func callsMake(d *ast.FuncDecl) bool {
	for n := range ast.Preorder(d.Body) {
		if c, ok := n.(*ast.CallExpr); ok && len(c.Args) == 4 && strings.HasSuffix(types.ExprString(c.Fun), ".Make") {
			return true
		}
	}
	return false
}

// observeMethod wraps a method whose calls the probe follows even without a service.
func (r functionHooks) observeMethod(d *ast.FuncDecl) {
	name := d.Name.Name
	owner := types.ExprString(d.Recv.List[0].Type)
	parameters := fieldTypes(d.Type.Params)
	results := d.Type.Results.NumFields()

	savesSnapshot := (name == "Save" || name == "SaveStateAndSnapshot") && slices.Equal(parameters, []string{"[]byte", "[]byte"})
	isStart := r.pkg == r.tree.Raft && owner == "*Raft" && name == "Start" && len(parameters) == 1 && results == 3
	isSubmit := isRSM(r.pkg) && r.own() && name == "Submit" && len(parameters) == 1 && results == 2
	switch {
	case r.pkg == "tester1" && name == "MakeGroup":
		r.wrap(d, "MakeGroup")
	case owner == "*Persister" && savesSnapshot:
		r.wrap(d, "Save")
	case isStart && (r.observed.service != "" || r.observed.rsm):
		r.wrap(d, "Propose")
	case isSubmit && owner == "*RSM":
		r.wrap(d, "Submit")
	}
}

// isRSM reports whether a package is the replicated state machine of the labs since 2025.
func isRSM(pkg string) bool { return path.Base(pkg) == "rsm" }

// signature identifies a function of the course. A student's function with the same name but another number of
// parameters is left alone.
type signature struct {
	name       string // like "MakeLock" or "*Clerk.Get"
	parameters int
}

func signatureOf(d *ast.FuncDecl) signature {
	name := d.Name.Name
	if d.Recv.NumFields() == 1 {
		name = types.ExprString(d.Recv.List[0].Type) + "." + name
	}
	return signature{name, d.Type.Params.NumFields()}
}

var (
	lockMethods  = []signature{{"*Lock.Acquire", 0}, {"*Lock.Release", 0}}
	clerkMethods = []signature{
		{"*Clerk.Get", 1}, {"*Clerk.Put", 2}, {"*Clerk.Append", 2}, {"*Clerk.PutAppend", 3},
		{"*Clerk.Put", 3}, // with a version, since 2025
	}
)

// observeService wraps a function whose calls the checks of a service need, or registers one that the probe calls
// itself. service is the package of the tested service.
func (r functionHooks) observeService(d *ast.FuncDecl, service string) {
	s := signatureOf(d)
	inLock := r.pkg == service+"/lock"
	switch {
	case r.pkg == r.tree.Raft && s == signature{"*Raft.Snapshot", 2}:
		r.wrap(d, "Snapshot")
	case r.pkg == "tester1" && s == signature{"makeClntTo", 2}:
		r.atInit("%s.MakeClient = func(n *%[1]s.Network) interface{} { return makeClntTo(n, nil) }", hook)
	case inLock && s == signature{"MakeLock", 2}:
		r.wrap(d, "LockMakeLock")
		r.atInit("%s.RegisterLock(MakeLock)", hook)
	case inLock && slices.Contains(lockMethods, s):
		r.wrap(d, "Lock"+d.Name.Name)
	case path.Base(r.pkg) == "shardcfg" && s == signature{"Key2Shard", 1} && d.Type.Results.NumFields() == 1:
		r.atInit("%s.RegisterShards(Key2Shard)", hook)
	case r.pkg == service && s.name == "MakeClerk" && !r.tree.IsSharded(service):
		r.atInit("%s.RegisterService(StartKVServer, MakeClerk, %q)", hook, service)
	case r.pkg == service && slices.Contains(clerkMethods, s):
		r.wrap(d, "Clerk"+d.Name.Name)
	}
}

// wrap puts job.Prefix before the name of a function or a method, and adds a wrapper with the old name. observer is the
// function of the probe that the wrapper calls. For `func (ck *Clerk) Get(key string) string`, it adds, in one line:
//
//	func (x *Clerk) Get(a0 string) (r0 string) {
//		done := probe.ClerkGet(x, a0)
//		r0 = x.«prefix»Get(a0)
//		done(r0)
//		return
//	}
func (r functionHooks) wrap(d *ast.FuncDecl, observer string) {
	r.insert(d.Name.Pos(), job.Prefix)
	args, typedArgs := r.numberFields(d.Type.Params, "a")
	results, typedResults := r.numberFields(d.Type.Results, "r")

	receiver := ""
	call := fmt.Sprintf("%s%s(%s)", job.Prefix, d.Name.Name, args)
	if d.Recv != nil {
		receiver = "(x " + r.source(d.Recv.List[0].Type) + ")"
		call = "x." + call
		args = "x, " + args
	}
	if results != "" {
		call = results + " = " + call
	}

	head := fmt.Sprintf("func %s %s(%s) (%s)", receiver, d.Name.Name, typedArgs, typedResults)
	r.declare("%s { done := %s.%s(%s); %s; done(%s); return }", head, hook, observer, args, call, results)
}

// numberFields gives new names to parameters or results, which may have none. For (key, value string) and the prefix
// "a", it returns "a0,a1" and "a0 string,a1 string,".
func (r functionHooks) numberFields(fields *ast.FieldList, prefix string) (names, withTypes string) {
	if fields == nil {
		return "", ""
	}
	var list []string
	for _, field := range fields.List {
		for range max(len(field.Names), 1) {
			name := fmt.Sprint(prefix, len(list))
			list = append(list, name)
			withTypes += name + " " + r.source(field.Type) + ","
		}
	}
	return strings.Join(list, ","), withTypes
}
