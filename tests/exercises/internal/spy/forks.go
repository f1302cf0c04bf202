package spy

import "bytes"

// A fork gives a machine and its clone different events. A run never does that to the votes of a candidate,
// so the graded test of clones misses some shared slices.

// encoder is a machine of any kind.
type encoder interface{ AppendState([]byte) []byte }

// branch is one of the two machines of a fork, with its next step.
type branch struct {
	machine encoder
	step    func()
}

func expectIndependent(had, got string, original, clone branch) {
	m := Mismatch{
		Mistake:  "a server and its clone share memory",
		Had:      had,
		Got:      "a call of Clone, and then " + got,
		Expected: "two servers that do not affect each other",
		Rule:     "Clone must copy each slice and map that a step writes to, also those inside the elements of a slice. Use slices.Clone and maps.Clone.",
	}
	if clone.changesDuring(original.step) {
		m.Found = "that a step of the server changed the clone"
		Fail(m)
	}
	if original.changesDuring(clone.step) {
		m.Found = "that a step of the clone changed the server"
		Fail(m)
	}
}

// changesDuring reports whether the step of another machine changes the state of this one. It reports false if
// AppendState follows the order of a map, because Clone is then not to blame.
func (b branch) changesDuring(step func()) bool {
	before := b.machine.AppendState(nil)
	step()
	after := b.machine.AppendState(nil)
	if bytes.Equal(before, after) {
		return false
	}
	for range 200 { // a map with two keys has the other order about once in eight times
		if !bytes.Equal(b.machine.AppendState(nil), after) {
			return false
		}
	}
	return true
}
