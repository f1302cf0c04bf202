package build

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
)

// This file validates a --field value against the student's source before the build. The probe can't detect a
// misspelled name or value: given success=Err:Ok instead of Err:OK, it would treat every reply as a rejection.

// raftSource holds type information for the Raft package.
type raftSource struct {
	scope *types.Scope // package scope
	info  *types.Info
}

// newRaftSource type-checks the Raft package, excluding its tests.
func newRaftSource(t *Tree) raftSource {
	c := newTypeChecker(t)
	c.files[t.Raft] = slices.DeleteFunc(slices.Clone(t.files(t.Raft)), (*file).isTest)
	c.info.Defs = map[*ast.Ident]types.Object{} // go/types fills only non-nil maps
	return raftSource{scope: c.check(t.Raft).Scope(), info: &c.info}
}

// fieldsAt returns the fields in any struct that match a path like Previous.Index. There can be several: two reply
// types may both have an Err field.
func (s raftSource) fieldsAt(path []string) (fields []*types.Var) {
	for _, declared := range s.info.Defs {
		first, isVariable := declared.(*types.Var)
		if !isVariable || !first.IsField() || first.Name() != path[0] {
			continue
		}
		if field := nestedField(first, path[1:]); field != nil {
			fields = append(fields, field)
		}
	}
	return fields
}

// nestedField descends from field through names, and returns the innermost field, or nil if any is missing.
func nestedField(field *types.Var, names []string) *types.Var {
	for _, name := range names {
		member, _, _ := types.LookupFieldOrMethod(field.Type(), true, field.Pkg(), name)
		inner, isField := member.(*types.Var)
		if !isField {
			return nil
		}
		field = inner
	}
	return field
}

// resolveValue converts text, a constant's name or a literal value, to the form that the probe prints. found reports
// whether any of the fields can hold that value.
func (s raftSource) resolveValue(text string, fields []*types.Var) (value string, found bool) {
	if named, ok := s.scope.Lookup(text).(*types.Const); ok && fitsAny(named.Val(), fields) {
		return formatConstant(named.Val()), true
	}
	isMeant := func(v constant.Value) bool { return formatConstant(v) == text && fitsAny(v, fields) }
	return text, slices.ContainsFunc(s.possibleValues(), isMeant)
}

// possibleValues returns the values that the code might store in a reply: its constants and literals, plus zero values
// and true, which needn't appear in the source.
func (s raftSource) possibleValues() []constant.Value {
	values := []constant.Value{constant.MakeBool(true), constant.MakeBool(false), constant.MakeString(""), constant.MakeInt64(0)}
	for _, declared := range s.info.Defs {
		if named, ok := declared.(*types.Const); ok {
			values = append(values, named.Val())
		}
	}
	for _, expression := range s.info.Types {
		if expression.Value != nil {
			values = append(values, expression.Value)
		}
	}
	return values
}

// fitsAny reports whether v suits the type of any of the fields. Results are strings, bools or integers.
func fitsAny(v constant.Value, fields []*types.Var) bool {
	needed := types.IsInteger
	switch v.Kind() {
	case constant.String:
		needed = types.IsString
	case constant.Bool:
		needed = types.IsBoolean
	}
	return slices.ContainsFunc(fields, func(field *types.Var) bool {
		basic, ok := field.Type().Underlying().(*types.Basic)
		return ok && basic.Info()&needed != 0
	})
}

// formatConstant formats v as the probe would, without quotes.
func formatConstant(v constant.Value) string {
	if v.Kind() == constant.String {
		return constant.StringVal(v)
	}
	return v.String()
}
