package build

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/types"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Mapping reads a value of --field, and replaces the name of a constant with its value. It refuses
// a field or a value that the Raft does not have, because each reply would then count as a refusal.
func (t *Tree) Mapping(text string) (job.Mapping, error) {
	m, err := job.ParseMapping(text)
	if err != nil {
		return m, err
	}
	c := t.newChecker()
	c.files[t.Raft] = slices.DeleteFunc(slices.Clone(t.files(t.Raft)), (*file).isTest)
	c.info.Defs = map[*ast.Ident]types.Object{}
	scope := c.check(t.Raft).Scope()
	var kinds types.BasicInfo
	values := []constant.Value{constant.MakeBool(true), constant.MakeBool(false), constant.MakeString(""), constant.MakeInt64(0)}
	found := false
	for _, o := range c.info.Defs {
		if v := fieldAt(o, m.Path()); v != nil {
			if b, ok := v.Type().Underlying().(*types.Basic); ok {
				kinds |= b.Info()
			}
			found = true
		} else if named, ok := o.(*types.Const); ok {
			values = append(values, named.Val())
		}
	}
	if !found {
		return m, fmt.Errorf("found %q, but no struct in %s has a field %q", text, t.Raft, m.Name)
	}
	if m.Field() != job.OK {
		return m, nil
	}
	if named, ok := scope.Lookup(m.Value).(*types.Const); ok {
		if value, kind := literal(named.Val()); kind&kinds != 0 {
			m.Value = value
			return m, nil
		}
	}
	for _, e := range c.info.Types {
		if e.Value != nil {
			values = append(values, e.Value)
		}
	}
	for _, v := range values {
		if value, kind := literal(v); value == m.Value && kind&kinds != 0 {
			return m, nil
		}
	}
	return m, fmt.Errorf("found %q, but your field %s never has the value %q: give the constant or value that means yes, like %s=%[2]s:OK", text, m.Name, m.Value, m.Meaning)
}

// fieldAt returns the last of some nested fields, of which o is the first, or nil.
func fieldAt(o types.Object, names []string) *types.Var {
	v, ok := o.(*types.Var)
	if !ok || !v.IsField() || v.Name() != names[0] {
		return nil
	}
	if len(names) == 1 {
		return v
	}
	inner, _, _ := types.LookupFieldOrMethod(v.Type(), true, v.Pkg(), names[1])
	return fieldAt(inner, names[1:])
}

// literal returns a constant as the probe prints it, and the kind of field that can have it.
func literal(v constant.Value) (string, types.BasicInfo) {
	switch v.Kind() {
	case constant.String:
		return constant.StringVal(v), types.IsString
	case constant.Bool:
		return v.String(), types.IsBoolean
	}
	return v.String(), types.IsInteger
}
