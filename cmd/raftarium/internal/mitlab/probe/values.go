package probe

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file turns values of the student's types into numbers and texts for the tape. It never passes such a value
// to package fmt, which would call the student's String methods.

// pointee returns a type without its pointers: T for *T or **T.
func pointee(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// deref follows pointers and interfaces. It returns the zero Value for nil.
func deref(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// readInt returns the value of an integer, which may be atomic. All negative values become tape.None, because
// students use them for "no vote" and "no entry". It returns tape.Unknown for another type or the zero Value.
func readInt(v reflect.Value) int {
	switch {
	case v.CanInt():
		return max(int(v.Int()), tape.None)
	case v.CanUint():
		return max(int(v.Uint()), tape.None)
	case v.Kind() == reflect.Struct && v.Type().PkgPath() == "sync/atomic" && v.Type().Name() != "Bool":
		return readInt(v.FieldByName("v"))
	}
	return tape.Unknown
}

// isInteger reports whether readInt can read values of a type.
func isInteger(t reflect.Type) bool { return readInt(reflect.Zero(t)) == 0 }

// isBytes reports whether a value is a slice of bytes.
func isBytes(v reflect.Value) bool {
	return v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8
}

// commandText returns a short text for a command. The judge compares commands by this text, so it is the same
// before and after an RPC. A long text is cut, and ends in a hash of the whole.
func commandText(v reflect.Value) string {
	const longest = 32
	v = deref(v)
	if v.CanInt() {
		return strconv.FormatInt(v.Int(), 10)
	}
	text := valueText(v, 0)
	if len(text) <= longest {
		return text
	}

	hash := fnv.New32a()
	hash.Write([]byte(text))
	beginning := strings.ToValidUTF8(text[:longest-10], "")
	return fmt.Sprintf("%s…%08x", beginning, hash.Sum32())
}

// valueText returns the numbers and strings within a value, separated by commas. The text is "" for everything
// that gob omits: zero values, unexported fields, channels and functions. depth is the level of nesting, from 0.
func valueText(v reflect.Value, depth int) string {
	const deepest = 12 // ends a cycle of pointers
	v = deref(v)
	if !v.IsValid() || depth > deepest {
		return ""
	}

	var parts []string
	switch v.Kind() {
	case reflect.Chan, reflect.Func:
		return ""
	case reflect.String:
		return v.String()
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				parts = append(parts, valueText(v.Field(i), depth+1))
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			parts = append(parts, valueText(v.Index(i), depth+1))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			parts = append(parts, valueText(key, depth+1)+":"+valueText(value, depth+1))
		}
		slices.Sort(parts)
	default:
		return scalarText(v)
	}
	return strings.TrimRight(strings.Join(parts, ","), ",")
}

// scalarText is valueText for a number or a boolean.
func scalarText(v reflect.Value) string {
	switch {
	case v.IsZero():
		return ""
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		return fmt.Sprint(v.Float())
	case v.Kind() == reflect.Bool:
		return "true"
	}
	return v.Kind().String()
}

// fieldsText returns the exported fields of a request or a reply with their names, like `Key: "k", Seq: 3`.
// judge/message.go reads this format.
func fieldsText(v reflect.Value) string {
	return strings.Join(appendFields(nil, "value", v, 0), job.FieldSeparator)
}

// appendFields appends the text of a field with a name to list. For a struct, it appends the fields within it.
func appendFields(list []string, name string, v reflect.Value, depth int) []string {
	const deepest = 3
	v = deref(v)
	switch {
	case v.Kind() == reflect.Struct && depth <= deepest:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				list = appendFields(list, f.Name, v.Field(i), depth+1)
			}
		}
		return list
	case v.Kind() == reflect.String:
		return append(list, name+": "+job.Quote(v.String()))
	case v.Kind() == reflect.Bool:
		return append(list, fmt.Sprint(name, ": ", v.Bool()))
	case v.CanUint():
		return append(list, fmt.Sprint(name, ": ", v.Uint()))
	}
	return append(list, name+": "+commandText(v))
}
