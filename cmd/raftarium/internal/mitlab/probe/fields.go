package probe

import (
	"reflect"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Each student declares their own structs for the Raft, its entries and its messages. This file guesses which
// field has which meaning, from the names and types. job/fields.go has the usual names.

// structGuesses has the probe's knowledge of the student's types.
type structGuesses struct {
	layouts      map[reflect.Type]*layout // the cache of layoutOf
	roleNames    map[string]int           // the cache of readRole
	reported     map[missingField]bool    // the missing fields of which require has warned
	offsetRemark string                   // the cache of recordOtherOffsets
	// dummyEntries is the length of the first log that the probe has read, or Unknown before that. It is 1 if the
	// student begins the log with a dummy entry, and 0 if it begins empty. A higher number means a log with unused
	// slots, which the probe cannot read.
	dummyEntries int
}

// structs is guarded by mu.
var structs = structGuesses{
	layouts:      map[reflect.Type]*layout{},
	roleNames:    map[string]int{},
	reported:     map[missingField]bool{},
	dummyEntries: tape.Unknown,
}

// layout tells for each job.Field where a struct type has it. A path is a list of field indexes, which leads
// through nested structs. It is nil if no field matches, or if several do.
type layout [job.Fields][]int

// maxNesting is the number of levels of nested structs in which the probe looks for a field.
const maxNesting = 3

// layoutOf returns the layout of a type. The caller holds mu.
func layoutOf(t reflect.Type) *layout {
	if l := structs.layouts[t]; l != nil {
		return l
	}
	l := new(layout)
	structs.layouts[t] = l // before the search, which may come back to a recursive type
	for f := range job.Fields {
		l[f] = locate(t, f)
	}
	return l
}

// locate returns the path to the field with a meaning, or nil. The student's --field takes precedence over
// the usual names. The caller holds mu.
func locate(t reflect.Type, f job.Field) []int {
	if f != job.OK { // the mapping of a result also has a value, so readResult applies it
		if path := findField(t, byMapping(f)); path != nil {
			return path
		}
	}
	if path := findField(t, byName(f, f.Matches)); path != nil {
		return path
	}
	if f == job.Log && t.Name() == "Raft" { // its only slice of entries is the log, under any name
		anyName := func(string) bool { return true }
		return findField(t, byName(f, anyName))
	}
	return nil
}

// matcher tests one field of a struct. If that is the wanted field or contains it, it returns the path from the
// struct to the wanted field. Otherwise it returns nil.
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

// byMapping matches a field to which --field gives the meaning f, if its type fits. The caller holds mu.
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

// nestedField follows the names of nested fields from t. It returns the path to the last one and its type without
// pointers. If a name does not exist, it returns nil for both.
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

// findField returns the path to the least nested field that matches. It returns nil if there is none, or if
// several match at that depth. It looks into structs without a type name only if it finds no field elsewhere,
// because these often have copies or counters, as in `stats struct{ term int }`. The caller holds mu.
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

// findAtDepth returns the paths to the matching fields at one depth. Depth 0 has the fields of t itself. enters
// selects the nested types in which to look. The caller holds mu.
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

// courseTypes are structs of the course that can share the package of the Raft. Their fields aren't the student's.
var courseTypes = []string{"Persister", "ApplyMsg"}

// isOwnStruct reports whether inner is another struct that the student has declared: one of the same package as outer,
// or one without a type name, which has no package. The probe looks only into these.
func isOwnStruct(inner, outer reflect.Type) bool {
	isOwn := inner.Name() == "" || inner.PkgPath() == outer.PkgPath()
	return inner.Kind() == reflect.Struct && isOwn && inner != outer && !slices.Contains(courseTypes, inner.Name())
}

// typeFits reports whether the probe can read a field of a type as f. The caller holds mu.
func typeFits(f job.Field, t reflect.Type) bool {
	switch f {
	case job.Log:
		if t.Kind() != reflect.Slice {
			return false
		}
		entry := pointee(t.Elem())
		isPeer := entry == reflect.TypeFor[ClientEnd]() // the probe's own fields in it must not pass for a term
		return !isPeer && layoutOf(entry).has(job.EntryTerm)
	case job.Next, job.Match:
		return t.Kind() == reflect.Slice && isInteger(t.Elem())
	case job.OK, job.PreVote:
		return t.Kind() == reflect.Bool
	case job.Role:
		return isInteger(t) || t.Kind() == reflect.String
	case job.Command:
		return t.Kind() == reflect.Interface
	}
	return isInteger(t)
}

// has reports whether the struct has a field with the meaning f.
func (l *layout) has(f job.Field) bool { return l[f] != nil }

// get returns a field of a struct with this layout, or the zero Value if it has none.
func (l *layout) get(v reflect.Value, f job.Field) reflect.Value {
	if !l.has(f) {
		return reflect.Value{}
	}
	return fieldAt(v, l[f])
}

// readInt returns an integer field of a struct with this layout, or Unknown if it has none.
func (l *layout) readInt(v reflect.Value, f job.Field) int { return readInt(l.get(v, f)) }

// entry reads a log entry with this layout.
func (l *layout) entry(v reflect.Value) tape.Entry {
	e := tape.Entry{Term: l.readInt(v, job.EntryTerm), Command: "?"}
	if l.has(job.Command) {
		e.Command = commandText(l.get(v, job.Command))
	}
	return e
}

// fieldAt returns the field at a path, or the zero Value if a pointer on the way is nil.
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
