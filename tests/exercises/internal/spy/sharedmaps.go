package spy

import (
	"fmt"
	"reflect"
)

// ExpectOwnMaps fails if a clone of the node shares a map that was made or changed after the start.
//
// A step may add a map to which only a later step writes, so no event can show yet that it is shared.
func (p *Probe) ExpectOwnMaps(had string, fresh *Probe) {
	// A probe may have a wrapper around its machine, but a clone has none.
	original := p.machine.Clone()
	name := sharedMap(reflect.ValueOf(original), reflect.ValueOf(original.Clone()), reflect.ValueOf(fresh.machine.Clone()))
	m := Mismatch{
		Mistake: "a server and its clone share memory",
		Had:     had,
		Got:     "a call of Clone",
		Rule:    "Clone gives the copy its own maps, with maps.Clone.",
	}
	m.Require(name == "", "two servers that share no map", "that both have the same map in the field "+name)
}

// sharedMap returns the name of a field in which two structs have the same map, unless a third struct has an equal
// one there. It returns "" if there is none.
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
