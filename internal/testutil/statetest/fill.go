// Package statetest uses reflection to check that a type's Clone and AppendState methods cover all its fields. Time
// travel and the puzzle solver depend on both.
//
// A test gets a value from [Filled], adjusts any interdependent fields, and passes it to [CheckClone] or
// [CheckEncoding]. Fields added later are covered automatically.
package statetest

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"
)

// Reasons maps fields that are exempt from a check to the reason why. A key names a struct and field, such as
// "Entry.Data", or a slice's elements, such as "node.histories[]". Unused keys fail the check.
type Reasons map[string]string

// Filled returns a fully populated T. Integers are 1, floats are 0, booleans are true, and slices have two elements and
// spare capacity. Interfaces, functions, pointers to other modules' types, and pointers back to an enclosing struct
// stay nil.
func Filled[T any]() *T {
	v := new(T)
	fill(reflect.ValueOf(v).Elem(), nil)
	return v
}

// fill populates v. enclosing lists the struct types that contain it.
func fill(v reflect.Value, enclosing []reflect.Type) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.String:
		v.SetString("a")
	case reflect.Pointer:
		if target := v.Type().Elem(); !isForeign(target) && !slices.Contains(enclosing, target) {
			v.Set(reflect.New(target))
			fill(v.Elem(), enclosing)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			fill(field(v, i), append(enclosing, v.Type()))
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 4))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i), enclosing)
		}
	case reflect.Map:
		key := reflect.New(v.Type().Key()).Elem()
		value := reflect.New(v.Type().Elem()).Elem()
		fill(key, enclosing)
		fill(value, enclosing)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	default:
		addTo(v, 1)
	}
}

// isForeign reports whether t is defined outside this module.
func isForeign(t reflect.Type) bool {
	module := strings.TrimSuffix(reflect.TypeFor[Reasons]().PkgPath(), "internal/testutil/statetest")
	return t.PkgPath() != "" && !strings.HasPrefix(t.PkgPath(), module)
}

// addTo adds n to an integer, and ignores other values.
func addTo(v reflect.Value, n int64) {
	switch {
	case v.CanInt():
		v.SetInt(v.Int() + n)
	case v.CanUint():
		v.SetUint(v.Uint() + uint64(n))
	}
}

// field returns a settable struct field, even if it's unexported.
func field(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	return reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Elem()
}

// location identifies part of the value being checked.
type location struct {
	path string // full path, such as ".log.tail.entries[].Data"
	key  string // key in Reasons, such as "Entry.Data"
}

func (l location) field(of reflect.Type, i int) location {
	name := "." + of.Field(i).Name
	withoutArguments, _, _ := strings.Cut(of.Name(), "[")
	return location{l.path + name, withoutArguments + name}
}

func (l location) element() location { return location{l.path + "[]", l.key + "[]"} }

// exceptions tracks which Reasons a check has used.
type exceptions struct {
	reasons Reasons
	used    map[string]bool
}

func newExceptions(reasons Reasons) exceptions { return exceptions{reasons, map[string]bool{}} }

// exempt reports whether key is listed, and marks it as used.
func (e exceptions) exempt(key string) bool {
	e.used[key] = true
	return e.reasons[key] != ""
}

func (e exceptions) reportUnused(t testing.TB) {
	t.Helper()
	for _, key := range slices.Sorted(maps.Keys(e.reasons)) {
		if !e.used[key] {
			t.Errorf("%s needs no exception", key)
		}
	}
}
