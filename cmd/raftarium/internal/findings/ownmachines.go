package findings

import (
	"path"
	"reflect"
	"runtime"

	"raftarium/internal/conformance"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// A program that replaces some of raftarium's machines also runs conformance tests on them. An exercise's program doesn't,
// because its own tests name each mistake at the step that teaches the rule.

// OwnMachines returns the machines that get those tests.
func OwnMachines(code cluster.Code) conformance.Machines {
	if code.Exercise || code.Playback != nil {
		return conformance.Machines{}
	}
	return conformance.Machines{
		Raft:   replaces(code.Raft.New, "raft/core"),
		Server: replaces(code.Server.New, "kv/server"),
		Client: replaces(code.Client.New, "kv/client"),
	}
}

// WithCommitWatch returns code that watches for old-term commits if its Raft is the user's.
func WithCommitWatch(code cluster.Code) cluster.Code {
	code.WatchCommits = code.WatchCommits || OwnMachines(code).Raft
	return code
}

// replaces reports whether constructor is anything but the function New in the given package of raftarium. This package
// can't import those, and a machine's name proves nothing, because a wrapper may keep it.
func replaces(constructor any, builtinPackage string) bool {
	value := reflect.ValueOf(constructor)
	if value.IsNil() {
		return false
	}
	module := path.Dir(reflect.TypeFor[raft.Entry]().PkgPath())
	return runtime.FuncForPC(value.Pointer()).Name() != path.Join(module, builtinPackage)+".New"
}
