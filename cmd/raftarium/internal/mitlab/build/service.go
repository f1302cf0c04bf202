package build

import (
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Service describes a student's key-value service.
type Service struct {
	Package string
	// Written reports that the clerk sends RPCs. That of the course's skeleton does not.
	Written bool
	// Snapshots reports that the service has code for snapshots.
	Snapshots bool
}

// Service returns the key-value service on the Raft, preferably that of the given folder.
// Its Package is "" if the tree has none.
func (t *Tree) Service() (s Service) {
	candidates := append([]string{t.Given, path.Dir(t.Given), "kvraft1", "kvraft"}, folders(t.Root)...)
	i := slices.IndexFunc(candidates, t.IsService)
	if i < 0 {
		return s
	}
	s.Package = candidates[i]
	for _, pkg := range t.closure(s.Package) {
		for _, f := range t.files(pkg) {
			if pkg == t.Raft || job.OfCourse(path.Join(pkg, filepath.Base(f.path))) {
				continue
			}
			for n := range ast.Preorder(f.ast) {
				if c, ok := n.(*ast.CallExpr); ok {
					name := strings.ToLower(types.ExprString(c.Fun))
					s.Written = s.Written || strings.HasSuffix(name, ".call")
					s.Snapshots = s.Snapshots || strings.Contains(name, "snap") || strings.Contains(name, "statesize")
				}
			}
		}
	}
	return s
}

// IsService reports whether a package has the course's interface of a key-value service on the Raft.
func (t *Tree) IsService(pkg string) bool {
	hasInterface := t.declares(pkg, "StartKVServer", 4, 5) && t.declares(pkg, "MakeClerk", 1, 2)
	return hasInterface && slices.Contains(t.closure(pkg), t.Raft) && !t.isSingle(pkg)
}

// Single returns the packages of the key-value server without Raft and of its lock, preferably
// those of the given folder. A missing one is "".
func (t *Tree) Single() (server, lock string) {
	candidates := []string{t.Given, path.Dir(t.Given), "kvsrv1", "kvsrv"}
	if i := slices.IndexFunc(candidates, t.isSingle); i >= 0 {
		server = candidates[i]
	}
	if t.isLock(server + "/lock") {
		lock = server + "/lock"
	}
	return server, lock
}

// isSingle reports whether a package has the course's interface of a key-value server without Raft.
func (t *Tree) isSingle(pkg string) bool {
	if !t.declares(pkg, "StartKVServer", 0, 4, 5) {
		return false
	}
	makeClerk := t.function(pkg, func(d *ast.FuncDecl) bool {
		count := d.Type.Params.NumFields()
		return d.Name.Name == "MakeClerk" && (count == 1 || count == 2)
	})
	if makeClerk == nil {
		return false
	}

	parameters := fieldTypes(makeClerk.Type.Params)
	servers := parameters[len(parameters)-1]
	// The first handout of 2025 imports the Raft for its Persister. Its clerk still gets the name of only one server.
	if slices.Contains(t.closure(pkg), t.Raft) {
		return servers == "string"
	}
	return !strings.HasPrefix(servers, "[]")
}

// isLock reports whether a package has the course's lock, with tests that use the single server.
func (t *Tree) isLock(pkg string) bool {
	return t.declares(pkg, job.MakeLock, 2) && t.isSingle(path.Dir(pkg)) && slices.Contains(t.closure(pkg), path.Dir(pkg))
}

// IsSharded reports whether a package has the Clerk and the tests of the course's sharded service.
func (t *Tree) IsSharded(pkg string) bool {
	return strings.HasPrefix(path.Base(pkg), "shardkv") && t.declares(pkg, "MakeClerk", 2) && slices.Contains(t.closure(pkg), t.Raft)
}

// ReturnOnlyNil returns the sites of the student's functions in the test program of a package whose
// result is a pointer, and whose only statement returns nil. The course's skeletons have such functions.
func (t *Tree) ReturnOnlyNil(pkg string) (sites []job.Call) {
	for _, pkg := range t.closure(pkg) {
		for _, f := range t.files(pkg) {
			name := path.Join(pkg, filepath.Base(f.path))
			for _, d := range f.ast.Decls {
				if d, ok := d.(*ast.FuncDecl); ok && returnsOnlyNil(d) && !job.OfCourse(name) {
					sites = append(sites, job.Call{File: name, Line: t.set.Position(d.Pos()).Line, Function: d.Name.Name})
				}
			}
		}
	}
	return sites
}

func returnsOnlyNil(d *ast.FuncDecl) bool {
	if d.Body == nil || len(d.Body.List) != 1 || d.Type.Results.NumFields() != 1 {
		return false
	}
	_, pointer := d.Type.Results.List[0].Type.(*ast.StarExpr)
	r, returns := d.Body.List[0].(*ast.ReturnStmt)
	return pointer && returns && len(r.Results) == 1 && types.ExprString(r.Results[0]) == "nil"
}

// observed returns the package whose clerks the test program of a package observes, or "".
func (t *Tree) observed(pkg string) string {
	switch {
	case t.IsService(pkg), t.isSingle(pkg), t.IsSharded(pkg):
		return pkg
	case t.isLock(pkg):
		return path.Dir(pkg)
	}
	return ""
}

// declares reports whether a package has a function with one result and one of some numbers of parameters.
func (t *Tree) declares(pkg, name string, parameters ...int) bool {
	return t.function(pkg, func(d *ast.FuncDecl) bool {
		return d.Recv == nil && d.Name.Name == name && d.Type.Results.NumFields() == 1 && slices.Contains(parameters, d.Type.Params.NumFields())
	}) != nil
}

// observeService inserts the hooks for the service in a package: they report the calls of its
// Clerk and its Lock and of Snapshot, and give the probe its constructors.
func (r *rewriter) observeService(service string) {
	for _, d := range r.file.ast.Decls {
		d, ok := d.(*ast.FuncDecl)
		if !ok || d.Body == nil || r.file.isTest() {
			continue
		}
		name := d.Name.Name
		if d.Recv.NumFields() == 1 {
			name = types.ExprString(d.Recv.List[0].Type) + "." + name
		}
		switch signature := fmt.Sprint(name, "/", d.Type.Params.NumFields()); {
		case r.pkg == r.tree.Raft && signature == "*Raft.Snapshot/2":
			r.wrapMethod(d, "Snapshot")
		case r.pkg == "tester1" && signature == "makeClntTo/2":
			r.tail[fmt.Sprintf("func init() { %s.MakeClient = func(n *%[1]s.Network) interface{} { return makeClntTo(n, nil) } }", hook)] = true
		case r.pkg == service+"/lock" && signature == "MakeLock/2":
			r.wrapMethod(d, "LockMakeLock")
			r.tail[fmt.Sprintf("func init() { %s.RegisterLock(MakeLock) }", hook)] = true
		case r.pkg == service+"/lock" && (signature == "*Lock.Acquire/0" || signature == "*Lock.Release/0"):
			r.wrapMethod(d, "Lock"+d.Name.Name)
		case path.Base(r.pkg) == "shardcfg" && signature == "Key2Shard/1" && d.Type.Results.NumFields() == 1:
			r.tail[fmt.Sprintf("func init() { %s.RegisterShards(Key2Shard) }", hook)] = true
		case r.pkg != service:
		case name == "MakeClerk" && !r.tree.IsSharded(service):
			r.tail[fmt.Sprintf("func init() { %s.RegisterService(StartKVServer, MakeClerk, %q) }", hook, service)] = true
		case slices.Contains([]string{"*Clerk.Get/1", "*Clerk.Put/2", "*Clerk.Put/3", "*Clerk.Append/2", "*Clerk.PutAppend/3"}, signature):
			r.wrapMethod(d, "Clerk"+d.Name.Name)
		}
	}
}

// wrapMethod renames a method or a function, and adds one with its name. That passes the receiver and the arguments
// to a function of the probe, and the results to the function that this returns.
func (r *rewriter) wrapMethod(d *ast.FuncDecl, observer string) {
	list := func(fields *ast.FieldList, prefix string) (names, declarations string) {
		var all []string
		for i := 0; len(all) < fields.NumFields(); i++ {
			for range max(len(fields.List[i].Names), 1) {
				all = append(all, fmt.Sprint(prefix, len(all)))
				declarations += all[len(all)-1] + " " + r.source(fields.List[i].Type) + ","
			}
		}
		return strings.Join(all, ","), declarations
	}
	args, parameters := list(d.Type.Params, "a")
	results, declared := list(d.Type.Results, "r")
	call, receiver := fmt.Sprintf("%s%s(%s)", job.Prefix, d.Name.Name, args), ""
	if d.Recv != nil {
		call, receiver, args = "x."+call, "(x "+r.source(d.Recv.List[0].Type)+")", "x, "+args
	}
	if results != "" {
		call = results + " = " + call
	}
	r.insert(d.Name.Pos(), job.Prefix)
	r.tail[fmt.Sprintf("func %s %s(%s) (%s) { done := %s.%s(%s); %s; done(%s); return }",
		receiver, d.Name.Name, parameters, declared, hook, observer, args, call, results)] = true
}
