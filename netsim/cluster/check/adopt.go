package check

import (
	"slices"

	"raftarium/kv"
)

// A recording is a run that happened outside the simulation, such as on real servers, and that the
// simulation only plays back. It was checked when it was made. So the judge checks nothing itself, and
// adopts the findings of the recording.

// Defer makes the judge report no violations of its own, for the playback of a recording. The machines
// of a playback only repeat recorded events, so the checkers would report faults that the real run did
// not have.
func (j *Judge) Defer() {
	j.service.recordedVerdict.recorded = true
	for i := range j.findings.unjudged {
		j.findings.unjudged[i] = true
	}
}

// Adopt adds a violation of a recording at the current event.
func (j *Judge) Adopt(v Violation) {
	j.findings.unjudged[propertyIndex(v.Property)] = false
	j.Report(v)
	j.Defer()
}

// recordedVerdict has the findings of a recording about its histories.
type recordedVerdict struct {
	recorded          bool
	proof             []kv.Command
	reason, unordered string
}

// AdoptProof records that some operations of a recording contradict each other, for the given reason.
// The [KeyHistory] of the last operation's key then shows them as its proof, and makes no search.
func (j *Judge) AdoptProof(operations []kv.Command, reason string) {
	j.service.recordedVerdict.proof, j.service.recordedVerdict.reason = operations, reason
}

// OmitOrders makes each [KeyHistory] skip its search, and end with Unknown and this reason. An empty
// reason has no such effect.
func (j *Judge) OmitOrders(reason string) { j.service.recordedVerdict.unordered = reason }

// hides reports whether a KeyHistory omits a record, because it is a recorded Get without a result. A
// real client leaves such a Get behind each time that a server redirects it, and the Get says nothing
// about the key.
func (a *recordedVerdict) hides(r *historyOp) bool {
	return a.recorded && r.kind == kv.Get && r.pending()
}

// refutes reports whether the recording has a proof that the history of a key is not linearizable.
func (a *recordedVerdict) refutes(key string) bool {
	return len(a.proof) > 0 && a.proof[len(a.proof)-1].Op.Key == key
}

// useRecordedVerdict completes a history if the recording decides it.
func (h *KeyHistory) useRecordedVerdict() {
	a := &h.service.recordedVerdict
	if a.unordered != "" {
		h.Linearizable, h.Reason = Unknown, a.unordered
	}
	if !a.refutes(h.Key) {
		return
	}
	h.Linearizable = No
	h.Reason = a.reason
	h.Adopted = true
	for i, call := range h.Calls {
		if slices.ContainsFunc(a.proof, func(c kv.Command) bool { return c.Client == call.r.client && c.Seq == h.Seq(i) }) {
			h.Proof = append(h.Proof, i)
		}
	}
}
