package probe

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file converts the student's values to numbers and strings for the tape. It never passes them to package fmt,
// which would call the student's String methods.

// pointee strips pointers from t, so *T and **T become T.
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

// readInt reads a plain or atomic integer. All negative values become tape.None, because students use them for "no
// vote" and "no entry". It returns tape.Unknown for other types and the zero Value.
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

// isInteger reports whether readInt supports t.
func isInteger(t reflect.Type) bool { return readInt(reflect.Zero(t)) == 0 }

func isAtomicValue(t reflect.Type) bool { return t == reflect.TypeFor[atomic.Value]() }

func isBytes(v reflect.Value) bool {
	return v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8
}

// commandText formats a command briefly. The checkers compare commands by this string, so it must be the same before
// and after an RPC. A long string is truncated and ends in a hash of the whole.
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

// valueText joins the numbers and strings within v with commas. Anything that gob omits yields "": zero values,
// unexported fields, channels and functions. depth starts at 0.
func valueText(v reflect.Value, depth int) string {
	const deepest = 12 // guards against pointer cycles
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

// fieldsText formats a request's or reply's exported fields, like `Key: "k", Seq: 3`. judge/service/message.go parses
// this format.
func fieldsText(v reflect.Value) string {
	return strings.Join(appendFields(nil, "value", v, 0), job.FieldSeparator)
}

// appendFields appends "name: value" to list, flattening structs into their fields.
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
