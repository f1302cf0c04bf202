package check

import (
	"slices"

	"raftarium/kv"
)

// A recording is a run that happened outside the simulation, such as on real servers, and that the
// simulation only plays back. It was checked when it was made. So the judge checks nothing itself, and
// adopts the findings of the recording.

// playback has the findings of a recording about its histories.
type playback struct {
	active    bool         // the run is a playback: see Judge.Defer
	proof     []kv.Command // see Judge.AdoptProof
	reason    string       // for proof
	unordered string       // the reason of Judge.OmitOrders, or ""
}

// refutes reports whether the recording has a proof that the history of a key is not linearizable.
func (p *playback) refutes(key string) bool {
	return len(p.proof) > 0 && p.proof[len(p.proof)-1].Op.Key == key
}

// isInProof reports whether the operation with a client and a sequence number is part of that proof.
func (p *playback) isInProof(client kv.ClientID, seq uint64) bool {
	return slices.ContainsFunc(p.proof, func(c kv.Command) bool { return c.Client == client && c.Seq == seq })
}
