package spy

import "bytes"

// A fork gives a machine and its clone different events. Runs never fork a candidate's votes this way, so the graded
// clone test misses some shared slices.

// stateEncoder is implemented by nodes, servers and clients.
type stateEncoder interface{ AppendState([]byte) []byte }

// branch is one side of a fork: a machine and its next step.
type branch struct {
	machine stateEncoder
	step    func()
}

func expectIndependent(had, got string, original, clone branch) {
	m := Mismatch{
		Mistake:  "a server and its clone share memory",
		Had:      had,
		Got:      "a call to Clone, and then " + got,
		Expected: "two servers that do not affect each other",
		Rule:     "Clone must copy every slice and map that Step writes to, including those inside a slice's elements. Use slices.Clone and maps.Clone.",
	}
	if clone.changesDuring(original.step) {
		m.Found = "that the original's Step changed the clone"
		Fail(m)
	}
	if original.changesDuring(clone.step) {
		m.Found = "that the clone's Step changed the original"
		Fail(m)
	}
}

// changesDuring reports whether another machine's step changes b's state. It returns false if AppendState depends on
// map order, since that isn't Clone's fault.
func (b branch) changesDuring(step func()) bool {
	before := b.machine.AppendState(nil)
	step()
	after := b.machine.AppendState(nil)
	if bytes.Equal(before, after) {
		return false
	}
	for range 200 { // a two-key map iterates in reverse about one time in eight
		if !bytes.Equal(b.machine.AppendState(nil), after) {
			return false
		}
	}
	return true
}
