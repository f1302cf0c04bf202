package statetest

import (
	"maps"
	"reflect"
	"slices"
	"testing"
)

// Sharing lists the exceptions of [CheckClone].
type Sharing struct {
	// Immutable fields may share their memory, because neither side writes to it.
	Immutable Reasons
	// AppendOnly lists may share their elements. The clone must have no spare capacity, so that its
	// next append moves the list.
	AppendOnly Reasons
	// Rebuilt fields may have another value in the clone. They must not share memory either.
	Rebuilt Reasons
}

// CheckClone checks that each field of a clone equals that of its original, and shares no memory with it.
func CheckClone[T any](t testing.TB, original, clone *T, sharing Sharing) {
	t.Helper()
	c := comparison{
		immutable:  newExceptions(sharing.Immutable),
		appendOnly: newExceptions(sharing.AppendOnly),
		rebuilt:    newExceptions(sharing.Rebuilt),
		faults:     map[string]string{},
		entered:    map[target]bool{},
	}
	c.compare(reflect.ValueOf(original).Elem(), reflect.ValueOf(clone).Elem(), place{}, false)

	for _, path := range slices.Sorted(maps.Keys(c.faults)) {
		t.Errorf("in the clone, %s %s", path, c.faults[path])
	}
	c.immutable.reportUnused(t)
	c.appendOnly.reportUnused(t)
	c.rebuilt.reportUnused(t)
}

// comparison is the state of CheckClone.
type comparison struct {
	immutable, appendOnly, rebuilt exceptions
	faults                         map[string]string // by path
	entered                        map[target]bool   // the pointers on the way to the present part
}

// target is the destination of a pointer. A struct and its first field have the same address.
type target struct {
	address uintptr
	of      reflect.Type
}

// compare compares a part of the original with the same part of the clone. rebuilt means that their
// values may differ.
func (c *comparison) compare(original, clone reflect.Value, at place, rebuilt bool) {
	rebuilt = rebuilt || c.rebuilt.excuse(at.key)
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
		c.faults[at.path] = "differs from the original: copy " + at.key
	}
}

// comparePointers compares the destinations of two pointers. It stops at a pointer that it has already entered,
// because a part may point back to its owner.
func (c *comparison) comparePointers(original, clone reflect.Value, at place, rebuilt bool) {
	to := target{original.Pointer(), original.Type()}
	if c.entered[to] {
		return
	}
	c.entered[to] = true
	c.compare(original.Elem(), clone.Elem(), at, rebuilt)
	delete(c.entered, to)
}

// checkShared checks a part of the clone that has the memory of the original.
func (c *comparison) checkShared(clone reflect.Value, at place) {
	switch {
	case c.immutable.excuse(at.key):
	case !c.appendOnly.excuse(at.key):
		c.faults[at.path] = "shares memory with the original: copy " + at.key + ", or list it as Immutable or AppendOnly"
	case clone.Cap() > clone.Len():
		c.faults[at.path] = "shares spare capacity with the original: clip " + at.key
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

// copyOf returns a shallow copy that has an address.
func copyOf(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
