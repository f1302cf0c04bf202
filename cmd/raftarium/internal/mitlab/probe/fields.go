package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Students declare their own structs for the Raft, its entries and its messages. This file guesses what each field
// means from its name and type. The conventional names are in job/fields.go.

// structGuesses holds what the probe has learned about the student's types.
type structGuesses struct {
	layouts      map[reflect.Type]*layout // cache for layoutOf
	matchFields  map[reflect.Type][]int   // cache for readIndex
	guessedMatch map[reflect.Type]bool    // the Raft types whose matchIndex was found by its type
	roleNames    map[string]int           // cache for readRole
	reported     map[missingField]bool    // missing fields that require has already warned about
	offsetRemark string                   // cache for recordOtherOffsets
	// dummyEntries is the length of the first log that the probe read, or Unknown until then. It is 1 if the student's
	// log starts with a dummy entry, and 0 if it starts empty. Anything higher means preallocated slots, which make the
	// log unreadable.
	dummyEntries int
}

// structs is guarded by mu.
var structs = structGuesses{
	layouts:      map[reflect.Type]*layout{},
	matchFields:  map[reflect.Type][]int{},
	guessedMatch: map[reflect.Type]bool{},
	roleNames:    map[string]int{},
	reported:     map[missingField]bool{},
	dummyEntries: tape.Unknown,
}

// layout maps each job.Field to its path in a struct type: a sequence of field indexes through nested structs. The path
// is nil if no field matches, or if several do.
type layout [job.Fields][]int

// maxNesting is how many levels of structs the probe searches for a field.
const maxNesting = 3

// layoutOf returns t's layout, caching the result. The caller holds mu.
func layoutOf(t reflect.Type) *layout {
	if l := structs.layouts[t]; l != nil {
		return l
	}
	l := new(layout)
	structs.layouts[t] = l // store it first, in case t is recursive
	for f := range job.Fields {
		l[f] = locate(t, f)
	}
	return l
}

// locate returns the path to f within t, or nil. --field takes precedence over the conventional names. The caller holds
// mu.
func locate(t reflect.Type, f job.Field) []int {
	if f != job.OK { // a result's mapping includes a value, so readResult handles it
		if path := findField(t, byMapping(f)); path != nil {
			return path
		}
	}
	if path := findField(t, byName(f, f.Matches)); path != nil {
		return path
	}
	if f == job.Log && t.Name() == "Raft" { // a Raft's only slice of entries is its log, whatever the name
		anyName := func(string) bool { return true }
		return findField(t, byName(f, anyName))
	}
	if f == job.Match && t.Name() == "Raft" {
		return findRenamedMatch(t)
	}
	return nil
}

// matcher tests one struct field. If it is or contains the wanted field, the matcher returns the path there from the
// struct, and otherwise nil.
type matcher func(reflect.StructField) []int

// byName matches a field whose name is accepted, and whose type fits f. The caller holds mu.
func byName(f job.Field, accepts func(name string) bool) matcher {
	return func(field reflect.StructField) []int {
		if accepts(field.Name) && typeFits(f, pointee(field.Type)) {
			return field.Index
		}
		return nil
	}
}

// byMapping matches a field that --field maps to f, if its type fits. The caller holds mu.
func byMapping(f job.Field) matcher {
	return func(field reflect.StructField) []int {
		for _, m := range thisJob.Fields {
			names := m.Path()
			if m.Field() != f || names[0] != field.Name {
				continue
			}
			if rest, t := nestedField(field.Type, names[1:]); t != nil && typeFits(f, t) {
				return slices.Concat(field.Index, rest)
			}
		}
		return nil
	}
}

// nestedField descends from t through the named fields, and returns the last one's path and dereferenced type. Both are
// nil if a name doesn't exist.
func nestedField(t reflect.Type, names []string) (path []int, last reflect.Type) {
	t = pointee(t)
	for _, name := range names {
		if t.Kind() != reflect.Struct {
			return nil, nil
		}
		field, ok := t.FieldByName(name)
		if !ok {
			return nil, nil
		}
		path = append(path, field.Index...)
		t = pointee(field.Type)
	}
	return path, t
}

// findField returns the path to the shallowest matching field, or nil if there is none or several match at that depth.
// It searches anonymous struct types only as a last resort, because they often hold copies or counters, as in `stats
// struct{ term int }`. The caller holds mu.
func findField(t reflect.Type, match matcher) []int {
	if t.Kind() != reflect.Struct {
		return nil
	}
	isOwn := func(inner reflect.Type) bool { return isOwnStruct(inner, t) }
	isOwnAndNamed := func(inner reflect.Type) bool { return isOwn(inner) && inner.Name() != "" }

	for _, enters := range []func(reflect.Type) bool{isOwnAndNamed, isOwn} {
		for depth := range maxNesting {
			paths := findAtDepth(t, match, enters, depth)
			if len(paths) == 1 {
				return paths[0]
			}
			if len(paths) > 1 {
				return nil
			}
		}
	}
	return nil
}

// findAtDepth returns the paths to the matching fields at the given depth, where 0 means t's own fields. enters selects
// which nested types to search. The caller holds mu.
func findAtDepth(t reflect.Type, match matcher, enters func(reflect.Type) bool, depth int) (paths [][]int) {
	for field := range t.Fields() {
		if depth == 0 {
			if path := match(field); path != nil {
				paths = append(paths, path)
			}
			continue
		}
		if inner := pointee(field.Type); inner != t && enters(inner) {
			for _, rest := range findAtDepth(inner, match, enters, depth-1) {
				paths = append(paths, slices.Concat(field.Index, rest))
			}
		}
	}
	return paths
}

// courseTypes lists the course's structs that may live in the Raft package. Their fields aren't the student's.
var courseTypes = []string{"Persister", "ApplyMsg"}

// isOwnStruct reports whether inner is another of the student's structs: either anonymous or from the same package as
// outer. The probe searches only these.
func isOwnStruct(inner, outer reflect.Type) bool {
	isOwn := inner.Name() == "" || inner.PkgPath() == outer.PkgPath()
	return inner.Kind() == reflect.Struct && isOwn && inner != outer && !slices.Contains(courseTypes, inner.Name())
}

// typeFits reports whether a field of type t can be read as f. The caller holds mu.
func typeFits(f job.Field, t reflect.Type) bool {
	switch f {
	case job.Log:
		if t.Kind() != reflect.Slice {
			return false
		}
		entry := pointee(t.Elem())
		isPeer := entry == reflect.TypeFor[ClientEnd]() // don't mistake one of the probe's own fields for a term
		return !isPeer && layoutOf(entry).has(job.EntryTerm)
	case job.Next:
		return t.Kind() == reflect.Slice && isInteger(t.Elem())
	case job.Match:
		return holdsMatchIndexes(t)
	case job.OK, job.PreVote:
		return t.Kind() == reflect.Bool
	case job.Role:
		return isInteger(t) || t.Kind() == reflect.String || isAtomicValue(t)
	case job.Command:
		return t.Kind() == reflect.Interface
	}
	return isInteger(t)
}

func (l *layout) has(f job.Field) bool { return l[f] != nil }

// get returns field f of v, or the zero Value if there is none.
func (l *layout) get(v reflect.Value, f job.Field) reflect.Value {
	if !l.has(f) {
		return reflect.Value{}
	}
	return fieldAt(v, l[f])
}

// readInt returns integer field f of v, or Unknown if there is none.
func (l *layout) readInt(v reflect.Value, f job.Field) int { return readInt(l.get(v, f)) }

// entry reads a log entry with this layout.
func (l *layout) entry(v reflect.Value) tape.Entry {
	e := tape.Entry{Term: l.readInt(v, job.EntryTerm), Command: "?"}
	if l.has(job.Command) {
		e.Command = commandText(l.get(v, job.Command))
	}
	return e
}

// fieldAt returns the field at path, or the zero Value if it meets a nil pointer.
func fieldAt(v reflect.Value, path []int) reflect.Value {
	for _, i := range path {
		v = deref(v)
		if !v.IsValid() {
			return v
		}
		v = v.Field(i)
	}
	return deref(v)
}
