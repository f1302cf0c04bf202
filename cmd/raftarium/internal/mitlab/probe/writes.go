package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file has the hooks for the source lines that change the state of a server, so that a report can name the line
// that has made a wrong state. build/writes.go inserts them.

// write is an assignment that is about to happen, to a field whose name fits a meaning.
type write struct {
	meaning job.Field
	address any  // a pointer to that field, or nil if it is unknown
	isPart  bool // the assignment changes only a part of the field, such as one entry
	index   any  // of the element that it changes, or nil if that is unknown
	at      site
}

// Writes is the hook before an assignment to a field that has a usual name for f, such as votedFor. The other
// parameters are those of write.
func Writes(f job.Field, address any, isPart bool, index any) {
	if inc := currentServer(); inc != nil && !raceDetectorOn {
		inc.beforeWrite(write{f, address, isPart, index, caller(0)})
	}
}

// Assigns is the hook before an assignment to a field of any name. It acts like Writes if the student
// has given that name a meaning with --field.
func Assigns(name string, address any, isPart bool, index any) {
	inc := currentServer()
	if inc == nil || raceDetectorOn {
		return
	}
	for _, m := range thisJob.Fields {
		// The entries of a request count as job.Log too, but they are not the server's log.
		tracked := m.Field().IsTracked() && m.Meaning != "entries"
		if tracked && slices.Contains(m.Path(), name) {
			inc.beforeWrite(write{m.Field(), address, isPart, index, caller(0)})
		}
	}
}

// changes reports whether the assignment is to the field of a Raft that has its meaning, or to a struct on the way
// to that field. The caller holds mu.
func (w write) changes(raft reflect.Value) bool {
	if w.address == nil {
		return false
	}
	target := reflect.ValueOf(w.address).Elem()

	field := raft
	for _, i := range layoutOf(pointee(raft.Type()))[w.meaning] {
		outer := deref(field)
		if !outer.CanAddr() { // a pointer on the way is nil
			return false
		}
		field = outer.Field(i)
		// A struct has the address of its first field, so the types must be equal too.
		if field.UnsafeAddr() == target.UnsafeAddr() && field.Type() == target.Type() {
			return true
		}
	}

	// A copy of the log's slice, as in a method with a value receiver, still has the log's own entries.
	bothSlices := field.Kind() == reflect.Slice && target.Kind() == reflect.Slice
	return w.isPart && bothSlices && field.UnsafePointer() == target.UnsafePointer()
}
