package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file implements the hooks that build/writes.go inserts before assignments to a server's state, so that a report
// can cite the line that produced a bad state.

// write is an imminent assignment to a field whose name suggests that it's tracked.
type write struct {
	meaning job.Field
	address any  // a pointer to the field, or nil if unknown
	isPart  bool // only part of the field changes, such as one entry
	index   any  // the changed element's index, or nil if unknown
	at      site
}

// Writes is the hook before an assignment to a field with a conventional name for f, such as votedFor. See type write
// for the other parameters.
func Writes(f job.Field, address any, isPart bool, index any) {
	if inc := currentServer(); inc != nil && !raceDetectorOn {
		inc.beforeWrite(write{f, address, isPart, index, caller(0)})
	}
}

// Assigns is the hook before an assignment to any field. It acts like Writes if the student has mapped that name with
// --field.
func Assigns(name string, address any, isPart bool, index any) {
	inc := currentServer()
	if inc == nil || raceDetectorOn {
		return
	}
	for _, m := range thisJob.Fields {
		// A request's entries also map to job.Log, but they aren't the server's log.
		tracked := m.Field().IsTracked() && m.Meaning != "entries"
		if tracked && slices.Contains(m.Path(), name) {
			inc.beforeWrite(write{m.Field(), address, isPart, index, caller(0)})
		}
	}
}

// changes reports whether w targets raft's own field for w.meaning, or a struct enclosing that field. The caller holds
// mu.
func (w write) changes(raft reflect.Value) bool {
	if w.address == nil {
		return false
	}
	target := reflect.ValueOf(w.address).Elem()

	field := raft
	for _, i := range layoutOf(pointee(raft.Type()))[w.meaning] {
		outer := deref(field)
		if !outer.CanAddr() { // nil pointer along the path
			return false
		}
		field = outer.Field(i)
		// A struct shares its address with its first field, so compare the types too.
		if field.UnsafeAddr() == target.UnsafeAddr() && field.Type() == target.Type() {
			return true
		}
	}

	// A copy of the log slice, as in a method with a value receiver, still shares the log's backing array.
	bothSlices := field.Kind() == reflect.Slice && target.Kind() == reflect.Slice
	return w.isPart && bothSlices && field.UnsafePointer() == target.UnsafePointer()
}
