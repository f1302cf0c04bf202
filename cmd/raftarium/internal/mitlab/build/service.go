package build

import (
	"go/ast"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file recognizes the labs above Raft in a student's tree. Folders can have any name, so it looks for the
// constructors of the course's skeletons.

// constructor describes a single-result function whose parameter count varies by course year.
type constructor struct {
	name            string
	parameterCounts []int
}

var (
	// StartKVServer(servers, me, persister, maxraftstate) gained a gid in 2025.
	startReplicated = constructor{"StartKVServer", []int{4, 5}}
	// The single server takes no parameters in 2024. Later, it takes those that the tester passes to every server.
	startSingle = constructor{"StartKVServer", []int{0, 4, 5}}
	// MakeClerk(servers) became MakeClerk(client, servers) in 2025.
	makeClerk        = constructor{"MakeClerk", []int{1, 2}}
	makeShardedClerk = constructor{"MakeClerk", []int{2}}
	// MakeLock(clerk, name)
	makeLock = constructor{job.MakeLock, []int{2}}
)

// fits reports whether d has c's name and an accepted parameter count.
func (c constructor) fits(d *ast.FuncDecl) bool {
	return d.Name.Name == c.name && slices.Contains(c.parameterCounts, d.Type.Params.NumFields())
}

func (t *Tree) declares(pkg string, c constructor) bool {
	matches := func(d *ast.FuncDecl) bool { return c.fits(d) && d.Recv == nil && d.Type.Results.NumFields() == 1 }
	return t.findFunc(pkg, matches) != nil
}

// uses reports whether pkg's test program includes other.
func (t *Tree) uses(pkg, other string) bool { return slices.Contains(t.importClosure(pkg), other) }

// Service describes a student's key-value service.
type Service struct {
	Package string
	// Written means that the clerk sends RPCs, which the skeleton's clerk doesn't.
	Written bool
	// Snapshots means that the service contains snapshot code.
	Snapshots bool
}

// Service returns the Raft-based key-value service, preferring the one in t.Given. Its Package is "" if the tree has
// none.
func (t *Tree) Service() (s Service) {
	candidates := append([]string{t.Given, path.Dir(t.Given), "kvraft1", "kvraft"}, folders(t.Root)...)
	i := slices.IndexFunc(candidates, t.IsService)
	if i < 0 {
		return s
	}
	s.Package = candidates[i]

	for _, name := range t.callsAboveRaft(s.Package) {
		s.Written = s.Written || strings.HasSuffix(name, ".call")
		s.Snapshots = s.Snapshots || strings.Contains(name, "snap") || strings.Contains(name, "statesize")
	}
	return s
}

// callsAboveRaft returns the functions that the student's service code calls, in lower case, such as
// "ck.servers[i].call" or "kv.persister.raftstatesize".
func (t *Tree) callsAboveRaft(service string) (names []string) {
	for _, pkg := range t.importClosure(service) {
		for _, f := range t.files(pkg) {
			if pkg == t.Raft || job.OfCourse(path.Join(pkg, filepath.Base(f.path))) {
				continue
			}
			for n := range ast.Preorder(f.ast) {
				if c, ok := n.(*ast.CallExpr); ok {
					names = append(names, strings.ToLower(types.ExprString(c.Fun)))
				}
			}
		}
	}
	return names
}

// IsService reports whether pkg implements the course's Raft-based key-value service.
func (t *Tree) IsService(pkg string) bool {
	hasInterface := t.declares(pkg, startReplicated) && t.declares(pkg, makeClerk)
	return hasInterface && t.uses(pkg, t.Raft) && !t.isSingle(pkg)
}

// Single returns the packages for the key-value server without Raft and its lock, preferring t.Given. Either is "" if
// missing.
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

// isSingle reports whether pkg implements the course's key-value server without Raft.
func (t *Tree) isSingle(pkg string) bool {
	clerk := t.findFunc(pkg, makeClerk.fits)
	if clerk == nil || !t.declares(pkg, startSingle) {
		return false
	}

	// The clerk's last parameter is one server here, and a slice of servers in a replicated service.
	parameters := fieldTypes(clerk.Type.Params)
	servers := parameters[len(parameters)-1]
	// The first 2025 handout imports the Raft for its Persister, but its clerk still takes a single server name.
	if t.uses(pkg, t.Raft) {
		return servers == "string"
	}
	return !strings.HasPrefix(servers, "[]")
}

// isLock reports whether pkg implements the course's lock, with tests that use the single server.
func (t *Tree) isLock(pkg string) bool {
	return t.declares(pkg, makeLock) && t.isSingle(path.Dir(pkg)) && t.uses(pkg, path.Dir(pkg))
}

// IsSharded reports whether pkg holds the Clerk and tests for the course's sharded service.
func (t *Tree) IsSharded(pkg string) bool {
	return strings.HasPrefix(path.Base(pkg), "shardkv") && t.declares(pkg, makeShardedClerk) && t.uses(pkg, t.Raft)
}

// NilStubs locates the student's functions in pkg's test program that do nothing but return a nil pointer. The course's
// skeletons contain such stubs.
func (t *Tree) NilStubs(pkg string) (sites []job.Call) {
	for _, pkg := range t.importClosure(pkg) {
		for _, f := range t.files(pkg) {
			name := path.Join(pkg, filepath.Base(f.path))
			for _, d := range f.functions() {
				if returnsOnlyNil(d) && !job.OfCourse(name) {
					sites = append(sites, job.Call{File: name, Line: t.fset.Position(d.Pos()).Line, Function: d.Name.Name})
				}
			}
		}
	}
	return sites
}

func returnsOnlyNil(d *ast.FuncDecl) bool {
	if len(d.Body.List) != 1 || d.Type.Results.NumFields() != 1 {
		return false
	}
	_, pointer := d.Type.Results.List[0].Type.(*ast.StarExpr)
	r, returns := d.Body.List[0].(*ast.ReturnStmt)
	return pointer && returns && len(r.Results) == 1 && types.ExprString(r.Results[0]) == "nil"
}

// observedService returns the package whose clerks are observed in pkg's test program, or "".
func (t *Tree) observedService(pkg string) string {
	switch {
	case t.IsService(pkg), t.isSingle(pkg), t.IsSharded(pkg):
		return pkg
	case t.isLock(pkg):
		return path.Dir(pkg)
	}
	return ""
}
