package build

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
)

// This file checks a value of --field against the student's source, before the build. The probe cannot notice
// a misspelled name or value: with success=Err:Ok in place of Err:OK, it would take each reply for a refusal.

// raftSource has the declarations and the expressions of the Raft's package, with their types.
type raftSource struct {
	scope *types.Scope // the names at the level of the package
	info  *types.Info
}

// newRaftSource runs the type checker on the Raft's package, without its tests.
func newRaftSource(t *Tree) raftSource {
	c := newChecker(t)
	c.files[t.Raft] = slices.DeleteFunc(slices.Clone(t.files(t.Raft)), (*file).isTest)
	c.info.Defs = map[*ast.Ident]types.Object{} // the type checker fills only the maps that exist
	return raftSource{scope: c.check(t.Raft).Scope(), info: &c.info}
}

// fieldsAt returns the fields to which a path like Previous.Index leads, from any struct. There can be several,
// because the replies of two RPCs may both have a field Err.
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

// nestedField follows the names of nested fields from a field. It returns the last one, or nil if one is missing.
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

// resolveValue returns the value that the student means with a text, as the probe prints it. The text is the name of
// a constant, or the value itself. found is false unless one of the fields can have that value.
func (s raftSource) resolveValue(text string, fields []*types.Var) (value string, found bool) {
	if named, ok := s.scope.Lookup(text).(*types.Const); ok && fitsAny(named.Val(), fields) {
		return printed(named.Val()), true
	}
	isMeant := func(v constant.Value) bool { return printed(v) == text && fitsAny(v, fields) }
	return text, slices.ContainsFunc(s.possibleValues(), isMeant)
}

// possibleValues returns the values that the code may store in a reply: those of its constants and literals. It adds
// those that need not occur in the source, which are the zero values, and true as the result of a comparison.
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

// fitsAny reports whether one of some fields has a type for a value. A result is a string, a bool or an integer.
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

// printed returns a value as the probe prints it, which is without quotes.
func printed(v constant.Value) string {
	if v.Kind() == constant.String {
		return constant.StringVal(v)
	}
	return v.String()
}
