package shell

import (
	"encoding/binary"
	"io"
	"math"
	"reflect"
)

// hashValue writes the fields of a struct. It is much faster than fmt.
func hashValue(w io.Writer, p any) {
	w.Write(appendValue(make([]byte, 0, 256), reflect.ValueOf(p).Elem()))
}

func appendValue(b []byte, v reflect.Value) []byte {
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			b = appendValue(b, v.Field(i))
		}
		return b
	case v.Kind() == reflect.String:
		return append(append(b, v.String()...), 0)
	case v.CanFloat():
		return binary.AppendUvarint(b, math.Float64bits(v.Float()))
	case v.CanInt():
		return binary.AppendVarint(b, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(b, v.Uint())
	case v.Bool():
		return append(b, 1)
	}
	return append(b, 0)
}
