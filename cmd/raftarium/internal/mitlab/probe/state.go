package probe

import (
	"bytes"
	"reflect"
	"slices"
	"unsafe"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// stateReader reads the struct of a Raft. Its results are guesses from names: package judge
// compares them with the messages before it uses them.
type stateReader struct {
	raft, persister reflect.Value
	locks           []*RWMutex
	servers         int
	logAssigned     bool // the log was assigned to since the last read

	last *tape.State
	log  tape.Log
	// shadow is a copy of the student's slice. Comparing memory finds a change at any index, and
	// is much faster than reading each entry.
	shadow reflect.Value
}

// stateLocks returns the locks that are fields of a Raft. Others, such as one for each peer, do not
// protect its state.
func stateLocks(raft reflect.Value) (list []*RWMutex) {
	if raft = deref(raft); raft.Kind() != reflect.Struct {
		return nil
	}
	for i := range raft.NumField() {
		if f := deref(raft.Field(i)); f.CanAddr() && (f.Type() == reflect.TypeFor[Mutex]() || f.Type() == reflect.TypeFor[RWMutex]()) {
			m := (*RWMutex)(f.Addr().UnsafePointer()) // a Mutex has only this field
			m.guardsState, list = true, append(list, m)
		}
	}
	return list
}

// dummyEntries is the number of entries in a new server's log: 1 if it begins with a dummy.
var dummyEntries = tape.Unknown

func (r *stateReader) read() (s tape.State, changed bool) {
	l := layoutOf(pointee(r.raft.Type()))
	s = tape.State{
		Term: l.readInt(r.raft, job.Term), Vote: l.readInt(r.raft, job.Vote), Commit: l.readInt(r.raft, job.Commit),
		Role: readRole(l.get(r.raft, job.Role)), Base: tape.Unknown,
	}
	if s.Vote >= r.servers || s.Vote == tape.Unknown && l[job.Vote] != nil { // a nil pointer
		s.Vote = tape.None
	}
	if s.Role == tape.Leader {
		s.Next, s.Match = r.perServer(l.get(r.raft, job.Next)), r.perServer(l.get(r.raft, job.Match))
	}
	if entries := l.get(r.raft, job.Log); entries.IsValid() {
		// This view of an unexported field may be copied from.
		entries = reflect.NewAt(entries.Type(), entries.Addr().UnsafePointer()).Elem()
		r.readLog(&s, entries, l.readInt(r.raft, job.Base))
	}
	was := r.last
	changed = was == nil || s.Term != was.Term || s.Vote != was.Vote || s.Role != was.Role || s.Commit != was.Commit ||
		s.Base != was.Base || s.Keep != len(r.log.Entries) || len(s.Entries) > 0 ||
		!slices.Equal(s.Next, was.Next) || !slices.Equal(s.Match, was.Match)
	if changed {
		r.last = new(s)
		r.log.Follow(&s)
	}
	return s, changed
}

var roleNames = map[string]int{} // guarded by mu

func readRole(v reflect.Value) int {
	role, ok := roles[readInt(v)]
	if v.Kind() == reflect.String {
		if role, ok = roleNames[v.String()]; !ok {
			if role, ok = job.RoleOf(v.String()); ok {
				roleNames[v.String()] = role
			}
		}
	}
	if !ok {
		return tape.Unknown
	}
	return role
}

func (r *stateReader) perServer(v reflect.Value) []int {
	if !v.IsValid() || v.Len() != r.servers {
		return nil
	}
	list := make([]int, r.servers)
	for i := range list {
		list[i] = readInt(v.Index(i))
	}
	return list
}

// base returns the index before the first real entry, or Unknown. field is the value of a field
// like lastIncludedIndex.
func (r *stateReader) base(entries reflect.Value, l *layout, field int) int {
	if entries.Len() > 0 && l[job.EntryIndex] != nil {
		if first := l.readInt(entries.Index(0), job.EntryIndex); first > 0 {
			return first - 1 + dummyEntries
		}
	}
	if field != tape.Unknown {
		return max(field, 0)
	}
	if snapshot := deref(r.persister).FieldByName("snapshot"); snapshot.Kind() == reflect.Slice && snapshot.Len() > 0 {
		require(pointee(r.raft.Type()), needBase)
		return tape.Unknown
	}
	return 0
}

func (r *stateReader) readLog(s *tape.State, entries reflect.Value, baseField int) {
	if dummyEntries == tape.Unknown {
		dummyEntries = entries.Len()
	}
	l := layoutOf(pointee(entries.Type().Elem()))
	base := r.base(entries, l, baseField)
	if dummyEntries > 1 || base < 0 || base > tape.MaxEvents {
		return
	}
	s.Base = base
	entries = entries.Slice(min(dummyEntries, entries.Len()), entries.Len())
	if !r.shadow.IsValid() || base != r.log.Base {
		r.shadow = reflect.Zero(entries.Type())
	}
	same := commonPrefix(r.shadow, entries)
	if r.logAssigned && entries.Type().Elem().Kind() == reflect.Pointer {
		for i := 0; i < same; i++ {
			if l.readInt(entries.Index(i), job.EntryTerm) != r.log.Entries[i].Term {
				same = i
			}
		}
	}
	r.logAssigned, s.Keep = false, same
	if same == entries.Len() && same == r.shadow.Len() {
		return
	}
	r.shadow = reflect.AppendSlice(r.shadow.Slice(0, same), entries.Slice(same, entries.Len()))
	for i := same; i < entries.Len(); i++ {
		e := l.entry(entries.Index(i))
		if old, ok := r.log.At(base + 1 + i); ok && old == e && s.Keep == i {
			s.Keep++
		} else {
			s.Entries = append(s.Entries, e)
		}
	}
}

// commonPrefix returns the number of leading elements of two slices that have equal bytes.
func commonPrefix(a, b reflect.Value) int {
	n, size := min(a.Len(), b.Len()), int(a.Type().Elem().Size())
	x, y := unsafe.Slice((*byte)(a.UnsafePointer()), n*size), unsafe.Slice((*byte)(b.UnsafePointer()), n*size)
	same := 0
	for _, step := range [...]int{256, 16, 1} {
		for same+step <= n && bytes.Equal(x[same*size:(same+step)*size], y[same*size:(same+step)*size]) {
			same += step
		}
	}
	return same
}
