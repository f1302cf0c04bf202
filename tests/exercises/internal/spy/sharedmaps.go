package spy

import (
	"fmt"
	"reflect"
)

// sharedMap returns the name of a field in which original and clone alias the same map, or "". It ignores maps that
// have the same contents in fresh.
func sharedMap(original, clone, fresh reflect.Value) string {
	original = reflect.Indirect(original)
	clone = reflect.Indirect(clone)
	fresh = reflect.Indirect(fresh)
	if original.Kind() != reflect.Struct || original.Type() != clone.Type() || original.Type() != fresh.Type() {
		return ""
	}

	for i := range original.NumField() {
		field := original.Field(i)
		switch field.Kind() {
		case reflect.Struct:
			if name := sharedMap(field, clone.Field(i), fresh.Field(i)); name != "" {
				return name
			}
		case reflect.Map:
			isShared := !field.IsNil() && field.Pointer() == clone.Field(i).Pointer()
			hasChanged := fresh.Field(i).IsNil() || fmt.Sprint(field) != fmt.Sprint(fresh.Field(i))
			if isShared && hasChanged {
				return original.Type().Field(i).Name
			}
		}
	}
	return ""
}
