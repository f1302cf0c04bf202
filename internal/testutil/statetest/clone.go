package statetest

import (
	"maps"
	"reflect"
	"slices"
	"testing"
)

// Sharing lists the exceptions for [CheckClone].
type Sharing struct {
	// Immutable fields may share their memory, because neither side writes to it.
	Immutable Reasons
	// AppendOnly slices may share their elements. The clone must have no spare capacity, so that its next append
	// reallocates.
	AppendOnly Reasons
	// Rebuilt fields may differ in the clone, but still must not share memory.
	Rebuilt Reasons
}

// CheckClone checks that clone is a deep copy of original: every field is equal, and no memory is shared.
func CheckClone[T any](t testing.TB, original, clone *T, sharing Sharing) {
	t.Helper()
	c := comparison{
		immutable:  newExceptions(sharing.Immutable),
		appendOnly: newExceptions(sharing.AppendOnly),
		rebuilt:    newExceptions(sharing.Rebuilt),
		problems:   map[string]string{},
		visiting:   map[target]bool{},
	}
	c.compare(reflect.ValueOf(original).Elem(), reflect.ValueOf(clone).Elem(), location{}, false)

	for _, path := range slices.Sorted(maps.Keys(c.problems)) {
		t.Errorf("in the clone, %s %s", path, c.problems[path])
	}
	c.immutable.reportUnused(t)
	c.appendOnly.reportUnused(t)
	c.rebuilt.reportUnused(t)
}

// comparison is the state of CheckClone.
type comparison struct {
	immutable, appendOnly, rebuilt exceptions
	problems                       map[string]string // messages, keyed by path
	visiting                       map[target]bool   // pointers on the current path, for cycle detection
}

// target identifies what a pointer points to. It includes the type because a struct and its first field share an
// address.
type target struct {
	address uintptr
	of      reflect.Type
}

// compare compares corresponding parts of the original and the clone. If rebuilt is true, their values may differ.
func (c *comparison) compare(original, clone reflect.Value, at location, rebuilt bool) {
	rebuilt = rebuilt || c.rebuilt.exempt(at.key)
	if overlap(original, clone) {
		c.checkShared(clone, at)
		return
	}

	equal := true
	switch original.Kind() {
	case reflect.Struct:
		for i := range original.NumField() {
			c.compare(field(original, i), field(clone, i), at.field(original.Type(), i), rebuilt)
		}
	case reflect.Slice, reflect.Array:
		equal = original.Len() == clone.Len()
		for i := range min(original.Len(), clone.Len()) {
			c.compare(original.Index(i), clone.Index(i), at.element(), rebuilt)
		}
	case reflect.Map:
		equal = original.Len() == clone.Len()
		for key, value := range original.Seq2() {
			if cloned := clone.MapIndex(key); cloned.IsValid() {
				c.compare(copyOf(value), copyOf(cloned), at.element(), rebuilt)
			} else {
				equal = false
			}
		}
	case reflect.Pointer:
		equal = original.IsNil() == clone.IsNil()
		if equal && !original.IsNil() {
			c.comparePointers(original, clone, at, rebuilt)
		}
	case reflect.Interface:
		equal = reflect.TypeOf(original.Interface()) == reflect.TypeOf(clone.Interface())
		if equal && !original.IsNil() {
			c.compare(copyOf(original.Elem()), copyOf(clone.Elem()), at, rebuilt)
		}
	default:
		equal = reflect.DeepEqual(original.Interface(), clone.Interface())
	}
	if !equal && !rebuilt {
		c.problems[at.path] = "differs from the original: copy " + at.key
	}
}

// comparePointers compares what two pointers point to. It stops at cycles, since a value may point back to its owner.
func (c *comparison) comparePointers(original, clone reflect.Value, at location, rebuilt bool) {
	to := target{original.Pointer(), original.Type()}
	if c.visiting[to] {
		return
	}
	c.visiting[to] = true
	c.compare(original.Elem(), clone.Elem(), at, rebuilt)
	delete(c.visiting, to)
}

// checkShared checks whether part of the clone is allowed to alias the original.
func (c *comparison) checkShared(clone reflect.Value, at location) {
	switch {
	case c.immutable.exempt(at.key):
	case !c.appendOnly.exempt(at.key):
		c.problems[at.path] = "shares memory with the original: copy " + at.key + ", or list it as Immutable or AppendOnly"
	case clone.Cap() > clone.Len():
		c.problems[at.path] = "shares spare capacity with the original: clip " + at.key
	}
}

// overlap reports whether two pointers, maps or slices refer to the same memory.
func overlap(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Pointer, reflect.Map:
		return !a.IsNil() && a.Pointer() == b.Pointer()
	case reflect.Slice:
		size := a.Type().Elem().Size()
		endOfA := a.Pointer() + uintptr(a.Cap())*size
		endOfB := b.Pointer() + uintptr(b.Cap())*size
		return max(a.Pointer(), b.Pointer()) < min(endOfA, endOfB)
	}
	return false
}

// copyOf returns an addressable shallow copy of v.
func copyOf(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
