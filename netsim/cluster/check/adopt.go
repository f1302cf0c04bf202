package check

import (
	"slices"

	"raftarium/kv"
)

// Defer makes the judge report no violations of its own. A recording has its own verdict, and its
// machines do not keep the contract.
func (j *Judge) Defer() {
	j.recordedVerdict.recorded = true
	for i := range j.unjudged {
		j.unjudged[i] = true
	}
}

// Adopt adds a violation of a recording at the current event.
func (j *Judge) Adopt(v Violation) {
	j.unjudged[propertyIndex(v.Property)] = false
	j.Report(v)
	j.Defer()
}

// recordedVerdict has the findings of a recording about its histories.
type recordedVerdict struct {
	recorded          bool
	proof             []kv.Command
	reason, unordered string
}

// AdoptProof makes the KeyHistory of some operations show them as a contradiction, without a search.
// The last operation selects the key.
func (j *Judge) AdoptProof(operations []kv.Command, reason string) {
	j.recordedVerdict.proof, j.recordedVerdict.reason = operations, reason
}

// OmitOrders makes each KeyHistory end with Unknown and a reason, unless that is empty.
func (j *Judge) OmitOrders(reason string) { j.recordedVerdict.unordered = reason }

// hides reports whether a record is a Get that ended without a result. A real run has one for each
// redirection, and it says nothing about the key.
func (a *recordedVerdict) hides(r *record) bool { return a.recorded && r.kind == kv.Get && r.pending() }

func (a *recordedVerdict) refutes(key string) bool {
	return len(a.proof) > 0 && a.proof[len(a.proof)-1].Op.Key == key
}

// useRecordedVerdict completes a history if the recording decides it.
func (h *KeyHistory) useRecordedVerdict() {
	a := &h.judge.recordedVerdict
	if a.unordered != "" {
		h.Linearizable, h.Reason = Unknown, a.unordered
	}
	if !a.refutes(h.Key) {
		return
	}
	h.Linearizable, h.Reason, h.Adopted = No, a.reason, true
	for i, call := range h.Calls {
		if slices.ContainsFunc(a.proof, func(c kv.Command) bool { return c.Client == call.r.client && c.Seq == h.Seq(i) }) {
			h.Proof = append(h.Proof, i)
		}
	}
}
