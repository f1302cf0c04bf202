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

// CheckEncoding checks that every field of *v affects the result of appendState, which must encode *v. Within a slice,
// it's enough for a field to matter in one element, because some fields only apply to certain kinds of element.
//
// The encoding must also include the length of each slice and string. Otherwise, moving an element from the end of one
// slice to the start of the next could give the same bytes. To exempt a length, give notState a key like
// "len(Node.peers)".
func CheckEncoding[T any](t testing.TB, v *T, appendState func([]byte) []byte, notState Reasons) {
	t.Helper()
	p := probe{
		appendState: appendState,
		before:      appendState(nil),
		notState:    newExceptions(notState),
		encoded:     map[location]bool{},
	}
	p.visit(reflect.ValueOf(v).Elem(), location{})

	byPath := func(a, b location) int { return cmp.Compare(a.path, b.path) }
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
	encoded     map[location]bool // whether mutating each location has changed the encoding
}

func (p *probe) visit(v reflect.Value, at location) {
	if p.notState.exempt(at.key) {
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
	default: // non-integers aren't mutated, so they need an exemption
		p.checkValue(v, at, func() { addTo(v, 1) })
		p.checkValue(v, at, func() { addTo(v, -1) })
	}
}

func (p *probe) checkValue(v reflect.Value, at location, change func()) {
	p.encoded[at] = p.encoded[at] || !bytes.Equal(p.encodeAfter(v, change), p.before)
}

// checkLength checks that an extra element does more than insert its own bytes into the encoding.
func (p *probe) checkLength(v reflect.Value, at location, grow func()) {
	at = location{"the length of " + at.path, "len(" + at.key + ")"}
	if p.notState.exempt(at.key) {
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

// encodeAfter applies change to v, returns the resulting encoding, and restores v. Breaking an invariant may cause a
// panic, which counts as leaving the encoding unchanged.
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
