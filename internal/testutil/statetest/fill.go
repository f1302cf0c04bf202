// Package statetest checks by reflection that the Clone and the AppendState of a type cover all of
// its fields. Time travel and the search for solutions depend on both methods.
//
// A test gets a value from [Filled], adjusts the few fields that depend on each other, and passes it
// to [CheckClone] or [CheckEncoding]. A new field is then covered without a change of the test.
package statetest

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"
)

// Reasons lists the fields that a check treats specially, each with its reason. A key names the struct
// and its field, such as "Entry.Data". "node.histories[]" names the elements of a list. A check fails
// if it does not need one of the keys.
type Reasons map[string]string

// Filled returns a value without an empty field. Each number is 1, each flag is true, and each list has
// two elements and spare capacity. Only interfaces, functions, pointers to the types of other modules,
// and pointers back to an enclosing struct stay nil.
func Filled[T any]() *T {
	v := new(T)
	fill(reflect.ValueOf(v).Elem(), nil)
	return v
}

// fill fills v, which is a part of structs with the enclosing types.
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

// isForeign reports whether a type belongs to another module than this package.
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

// field returns a field of a struct for writing, even if it is not exported.
func field(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	return reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Elem()
}

// place is the position of a value within the checked one.
type place struct {
	path string // from the checked value, such as ".log.tail.entries[].Data"
	key  string // in Reasons, such as "Entry.Data"
}

func (p place) field(of reflect.Type, i int) place {
	name := "." + of.Field(i).Name
	withoutArguments, _, _ := strings.Cut(of.Name(), "[")
	return place{p.path + name, withoutArguments + name}
}

func (p place) element() place { return place{p.path + "[]", p.key + "[]"} }

// exceptions records which of its reasons a check has needed.
type exceptions struct {
	reasons Reasons
	used    map[string]bool
}

func newExceptions(reasons Reasons) exceptions { return exceptions{reasons, map[string]bool{}} }

// excuse reports whether a key has a reason.
func (e exceptions) excuse(key string) bool {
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
