// Package litter fills values with junk, to test code that reuses them by overwriting each field. Such code leaks stale
// data when someone adds a field.
package litter

import (
	"fmt"
	"reflect"
)

// sliceLength is longer than the lists in a small cluster.
const sliceLength = 7

// Fill recursively sets the exported fields of *p to non-zero values. Pointers get a new zero value, and interfaces,
// maps and floats are left alone.
func Fill(p any) { fill(reflect.ValueOf(p).Elem()) }

func fill(v reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	case !v.CanSet():
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), sliceLength, sliceLength))
		for i := range sliceLength {
			fill(v.Index(i))
		}
	case v.Kind() == reflect.Array:
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("litter")
	case v.CanInt():
		v.SetInt(99)
	case v.CanUint():
		v.SetUint(99)
	}
}

// Differences returns the paths of the exported fields in which two values of the same type differ, such as
// ".Servers[0].Up". An empty slice equals nil.
func Differences(got, want any) []string {
	return differences("", reflect.ValueOf(got), reflect.ValueOf(want))
}

func differences(path string, got, want reflect.Value) (paths []string) {
	switch {
	case got.Kind() == reflect.Struct:
		for i := range got.NumField() {
			if field := got.Type().Field(i); field.IsExported() {
				paths = append(paths, differences(path+"."+field.Name, got.Field(i), want.Field(i))...)
			}
		}
	case got.Kind() == reflect.Slice && got.Len() == want.Len():
		for i := range got.Len() {
			paths = append(paths, differences(fmt.Sprintf("%s[%d]", path, i), got.Index(i), want.Index(i))...)
		}
	case !reflect.DeepEqual(got.Interface(), want.Interface()):
		paths = append(paths, path)
	}
	return paths
}
