package cli

import (
	"path"
	"reflect"
	"runtime"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// A program that replaces some of raftarium's machines gets extra warnings about them. An exercise's program doesn't,
// because its own tests name each mistake at the step that teaches the rule.

// hasOwnRaft reports whether code's Raft gets those warnings.
func hasOwnRaft(code cluster.Code) bool { return isOwn(code, code.Raft.New, "raft/core") }

// isOwn reports whether constructor, which belongs to code, is anything but the function New in the given package of
// raftarium. This package can't import those, and a machine's name proves nothing, because a wrapper may keep it.
func isOwn(code cluster.Code, constructor any, builtinPackage string) bool {
	value := reflect.ValueOf(constructor)
	if code.Exercise || code.Playback != nil || value.IsNil() {
		return false
	}
	module := path.Dir(reflect.TypeFor[raft.Entry]().PkgPath())
	return runtime.FuncForPC(value.Pointer()).Name() != path.Join(module, builtinPackage)+".New"
}
