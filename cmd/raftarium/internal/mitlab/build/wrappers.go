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
	rsm     bool   // the program includes package rsm
}

// functionHooks wraps the course API functions whose arguments and results the probe needs.
type functionHooks struct {
	*rewriter
	observed observedCode
}

// addAll inserts the hooks that let the probe observe server startup and calls into Raft and the service.
func (r functionHooks) addAll() {
	programStart := r.tree.findFunc(r.pkg, startsServerProcess)
	for _, d := range r.file.functions() {
		if d == programStart { // the 2026 tester's name for the program in kvraft1 is "kvraft"
			r.atInit("%s.Programs[%q] = %s", probeAlias, strings.TrimSuffix(path.Base(r.pkg), "1"), d.Name.Name)
		}
		if r.inService() && callsMake(d) {
			r.insert(d.Body.Lbrace+1, "defer "+probeAlias+".StartService()();")
		}
		if d.Recv.NumFields() == 1 {
			r.observeMethod(d)
		}
		if r.observed.service != "" && !r.file.isTest() {
			r.observeService(d, r.observed.service)
		}
	}
}

// callsMake reports whether d contains a call like raft.Make(peers, me, persister, applyCh).
func callsMake(d *ast.FuncDecl) bool {
	for n := range ast.Preorder(d.Body) {
		if c, ok := n.(*ast.CallExpr); ok && len(c.Args) >= 4 && strings.HasSuffix(types.ExprString(c.Fun), ".Make") {
			return true
		}
	}
	return false
}

// observeMethod wraps d if it's a method that the probe can observe even without a service.
func (r functionHooks) observeMethod(d *ast.FuncDecl) {
	name := d.Name.Name
	owner := types.ExprString(d.Recv.List[0].Type)
	parameters := fieldTypes(d.Type.Params)
	results := d.Type.Results.NumFields()

	savesSnapshot := (name == "Save" || name == "SaveStateAndSnapshot") && slices.Equal(parameters, []string{"[]byte", "[]byte"})
	savesPart := (name == "SaveRaftState" || name == "SaveSnapshot") && slices.Equal(parameters, []string{"[]byte"})
	isStart := r.pkg == r.tree.Raft && owner == "*Raft" && name == "Start" && len(parameters) == 1 && results == 3
	isSubmit := isRSM(r.pkg) && r.isStudentFile() && name == "Submit" && len(parameters) == 1 && results == 2
	switch {
	case r.pkg == "tester1" && name == "MakeGroup":
		r.wrap(d, "MakeGroup")
	case owner == "*Persister" && savesSnapshot:
		r.wrap(d, "Save")
	case owner == "*Persister" && savesPart:
		r.wrap(d, "SavePart")
	case isStart && (r.observed.service != "" || r.observed.rsm):
		r.wrap(d, "Propose")
	case isSubmit && owner == "*RSM":
		r.wrap(d, "Submit")
	}
}

// isRSM reports whether pkg is the replicated state machine package, introduced in 2025.
func isRSM(pkg string) bool { return path.Base(pkg) == "rsm" }

// signature identifies a course function. A student's function with the same name but a different parameter count is
// left alone.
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

// observeService wraps d if the service checks need its calls, or registers it if the probe calls it directly. service
// is the package under test.
func (r functionHooks) observeService(d *ast.FuncDecl, service string) {
	s := signatureOf(d)
	inLock := r.pkg == service+"/lock"
	switch {
	case r.pkg == r.tree.Raft && s == signature{"*Raft.Snapshot", 2}:
		r.wrap(d, "Snapshot")
	case r.pkg == "tester1" && s == signature{"makeClntTo", 2}:
		r.atInit("%s.MakeClient = func(n *%[1]s.Network) interface{} { return makeClntTo(n, nil) }", probeAlias)
	case inLock && s == signature{"MakeLock", 2}:
		r.wrap(d, "LockMakeLock")
		r.atInit("%s.RegisterLock(MakeLock)", probeAlias)
	case inLock && slices.Contains(lockMethods, s):
		r.wrap(d, "Lock"+d.Name.Name)
	case path.Base(r.pkg) == "shardcfg" && s == signature{"Key2Shard", 1} && d.Type.Results.NumFields() == 1:
		r.atInit("%s.RegisterShards(Key2Shard)", probeAlias)
	case r.pkg == service && s.name == "MakeClerk" && !r.tree.IsSharded(service):
		r.atInit("%s.RegisterService(StartKVServer, MakeClerk, %q)", probeAlias, service)
	case r.pkg == service && slices.Contains(clerkMethods, s):
		r.wrap(d, "Clerk"+d.Name.Name)
	}
}

// wrap renames d with job.Prefix and adds a wrapper under the old name. observer is the probe function that the wrapper
// calls. For `func (ck *Clerk) Get(key string) string`, it adds, in one line:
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
	r.declare("%s { done := %s.%s(%s); %s; done(%s); return }", head, probeAlias, observer, args, call, results)
}

// numberFields generates names for parameters or results, which may be unnamed. For (key, value string) and the prefix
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
