package statetest

import (
	"bytes"
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// CheckEncoding checks that each field of *v changes the result of appendState, which must encode *v. In
// a list, one element that does so is enough, because some fields count only for some kinds of elements.
//
// The encoding must also have the length of each list and string. Otherwise two states can have the same
// bytes, with an element at the end of one list, or at the start of the next. notState names a length that
// needs no encoding like this: "len(Node.peers)".
func CheckEncoding[T any](t testing.TB, v *T, appendState func([]byte) []byte, notState Reasons) {
	t.Helper()
	p := probe{
		appendState: appendState,
		before:      appendState(nil),
		notState:    newExceptions(notState),
		encoded:     map[place]bool{},
	}
	p.visit(reflect.ValueOf(v).Elem(), place{})

	byPath := func(a, b place) int { return cmp.Compare(a.path, b.path) }
	for _, at := range slices.SortedFunc(maps.Keys(p.encoded), byPath) {
		if !p.encoded[at] {
			t.Errorf("the encoding lacks %s: append %s, or give the test a reason", at.path, at.key)
		}
	}
	p.notState.reportUnused(t)
	if got := appendState([]byte("prefix")); string(got) != "prefix"+string(p.before) {
		t.Errorf("after a prefix, the encoding is %q, want the prefix and %q", got, p.before)
	}
}

// probe is the state of CheckEncoding.
type probe struct {
	appendState func([]byte) []byte
	before      []byte // the encoding of the unchanged value
	notState    exceptions
	encoded     map[place]bool // false for the places that have not changed the encoding yet
}

func (p *probe) visit(v reflect.Value, at place) {
	if p.notState.excuse(at.key) {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			p.visit(field(v, i), at.field(v.Type(), i))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			p.visit(v.Elem(), at)
		}
	case reflect.Slice:
		if v.Len() > 0 {
			p.checkLength(v, at, func() { v.Set(reflect.Append(v, v.Index(0))) })
		}
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			p.visit(v.Index(i), at.element())
		}
	case reflect.String:
		p.checkLength(v, at, func() { v.SetString(v.String() + "a") })
		p.checkValue(v, at, func() { v.SetString(strings.Repeat("b", v.Len())) })
	case reflect.Bool:
		p.checkValue(v, at, func() { v.SetBool(!v.Bool()) })
	default: // a value that is no integer does not change, and so needs a reason
		p.checkValue(v, at, func() { addTo(v, 1) })
		p.checkValue(v, at, func() { addTo(v, -1) })
	}
}

func (p *probe) checkValue(v reflect.Value, at place, change func()) {
	p.encoded[at] = p.encoded[at] || !bytes.Equal(p.encodeAfter(v, change), p.before)
}

// checkLength checks that a further element does more than insert its own bytes into the encoding.
func (p *probe) checkLength(v reflect.Value, at place, grow func()) {
	at = place{"the length of " + at.path, "len(" + at.key + ")"}
	if p.notState.excuse(at.key) {
		return
	}
	longer := p.encodeAfter(v, grow)
	common := 0
	for common < min(len(longer), len(p.before)) && longer[common] == p.before[common] {
		common++
	}
	onlyInserted := bytes.HasSuffix(longer[common:], p.before[common:])
	p.encoded[at] = p.encoded[at] || !onlyInserted
}

// encodeAfter returns the encoding after a change of v, and takes the change back. A change that breaks an
// invariant may cause a panic, which counts as the same encoding.
func (p *probe) encodeAfter(v reflect.Value, change func()) (encoding []byte) {
	defer v.Set(copyOf(v))
	defer func() {
		if recover() != nil {
			encoding = p.before
		}
	}()
	change()
	return p.appendState(nil)
}
