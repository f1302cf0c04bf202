package turn

import (
	"cmp"
	"iter"
	"maps"
	"reflect"
	"slices"
)

// RangeMap is like RangeChan, for maps. Entries added or deleted during the loop are skipped.
func RangeMap[M ~map[K]V, K comparable, V any](m M) (next func(*K, *V) bool, zeroKey K, zeroValue V) {
	keys := arrange(slices.AppendSeq(make([]K, 0, len(m)), maps.Keys(m)))
	return func(key *K, value *V) bool {
		for i, k := range keys {
			v, ok := m[k]
			if !ok {
				continue
			}
			keys = keys[i+1:]
			if key != nil {
				*key = k
			}
			if value != nil {
				*value = v
			}
			return true
		}
		return false
	}, zeroKey, zeroValue
}

// RangeUnknown wraps a range operand whose type the build couldn't determine. If it's a map or a channel, the run is
// flagged as possibly unrepeatable.
func RangeUnknown[T any](place string, v T) T {
	if k := reflect.TypeFor[T]().Kind(); k == reflect.Map || k == reflect.Chan {
		Doubt("the order of the loop at " + place)
	}
	return v
}

// All replaces maps.All.
func All[M ~map[K]V, K comparable, V any](m M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for next, k, v := RangeMap(m); next(&k, &v) && yield(k, v); {
		}
	}
}

// Keys replaces maps.Keys.
func Keys[M ~map[K]V, K comparable, V any](m M) iter.Seq[K] {
	return func(yield func(K) bool) { All(m)(func(k K, _ V) bool { return yield(k) }) }
}

// Values replaces maps.Values.
func Values[M ~map[K]V, K comparable, V any](m M) iter.Seq[V] {
	return func(yield func(V) bool) { All(m)(func(_ K, v V) bool { return yield(v) }) }
}

// arrange orders keys in a way that depends only on the seed. Leaving them sorted would hide bugs where a state machine
// depends on map order.
func arrange[K any](keys []K) []K {
	switch list := any(keys).(type) {
	case []int:
		slices.Sort(list)
	case []int64:
		slices.Sort(list)
	case []string:
		slices.Sort(list)
	default:
		slices.SortFunc(keys, func(a, b K) int { return compare(reflect.ValueOf(&a).Elem(), reflect.ValueOf(&b).Elem()) })
	}
	shuffle(keys)
	return keys
}

// compare orders two keys of the same type.
func compare(a, b reflect.Value) (order int) {
	switch kind := a.Kind(); {
	case a.Equal(b):
	case a.IsZero():
		return -1
	case b.IsZero():
		return 1
	case a.CanInt():
		return cmp.Compare(a.Int(), b.Int())
	case a.CanUint():
		return cmp.Compare(a.Uint(), b.Uint())
	case a.CanFloat():
		return cmp.Compare(a.Float(), b.Float())
	case kind == reflect.String:
		return cmp.Compare(a.String(), b.String())
	case kind == reflect.Interface && a.Elem().Type() != b.Elem().Type():
		return cmp.Compare(a.Elem().Type().String(), b.Elem().Type().String())
	case kind == reflect.Interface:
		return compare(a.Elem(), b.Elem())
	case kind == reflect.Struct:
		for i := 0; i < a.NumField() && order == 0; i++ {
			order = compare(a.Field(i), b.Field(i))
		}
	case kind == reflect.Array:
		for i := 0; i < a.Len() && order == 0; i++ {
			order = compare(a.Index(i), b.Index(i))
		}
	default: // addresses differ between runs
		Doubt("the order of a map with keys of type " + a.Type().String())
	}
	return order
}
