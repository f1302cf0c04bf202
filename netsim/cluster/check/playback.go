package check

import (
	"slices"

	"raftarium/kv"
)

// A recording is a run that happened elsewhere, such as on real servers, and is only played back by the simulation. It
// was checked when it was made, so the Judge adopts its findings instead of checking it again.

// playback holds a recording's linearizability findings.
type playback struct {
	active    bool         // the run is a playback: see Judge.Defer
	proof     []kv.Command // see Judge.AdoptProof
	reason    string       // explains proof
	unordered string       // the reason passed to Judge.OmitOrders, or ""
}

// refutes reports whether the recording proves that key's history isn't linearizable.
func (p *playback) refutes(key string) bool {
	return len(p.proof) > 0 && p.proof[len(p.proof)-1].Op.Key == key
}

// isInProof reports whether the given operation is part of the recording's proof.
func (p *playback) isInProof(client kv.ClientID, seq uint64) bool {
	return slices.ContainsFunc(p.proof, func(c kv.Command) bool { return c.Client == client && c.Seq == seq })
}
