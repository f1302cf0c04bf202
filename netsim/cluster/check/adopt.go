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
	recorded  bool         // the run is a playback: see Defer
	proof     []kv.Command // see AdoptProof
	reason    string       // for proof
	unordered string       // the reason of OmitOrders, or ""
}

// AdoptProof records that some operations of a recording contradict each other, for the given reason.
// The [KeyHistory] of the last operation's key then shows them as its proof, and makes no search.
func (j *Judge) AdoptProof(operations []kv.Command, reason string) {
	j.service.recordedVerdict.proof, j.service.recordedVerdict.reason = operations, reason
}

// OmitOrders makes each [KeyHistory] skip its search, and end with Unknown and this reason. An empty
// reason has no such effect.
func (j *Judge) OmitOrders(reason string) { j.service.recordedVerdict.unordered = reason }

// refutes reports whether the recording has a proof that the history of a key is not linearizable.
func (recording *recordedVerdict) refutes(key string) bool {
	return len(recording.proof) > 0 && recording.proof[len(recording.proof)-1].Op.Key == key
}

// useRecordedVerdict completes a history if the recording decides it.
func (h *KeyHistory) useRecordedVerdict() {
	recording := &h.service.recordedVerdict
	if recording.unordered != "" {
		h.Linearizable, h.Reason = Unknown, recording.unordered
	}
	if !recording.refutes(h.Key) {
		return
	}
	h.Linearizable = No
	h.Reason = recording.reason
	h.Adopted = true
	for i, call := range h.Calls {
		if slices.ContainsFunc(recording.proof, func(c kv.Command) bool { return c.Client == call.r.client && c.Seq == h.Seq(i) }) {
			h.Proof = append(h.Proof, i)
		}
	}
}
