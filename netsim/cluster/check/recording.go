package check

import (
	"slices"

	"raftarium/kv"
)

// A recording is a run that happened outside the simulation, such as on real servers, and that the
// simulation only plays back. It was checked when it was made. So the judge checks nothing itself, and
// adopts the findings of the recording.

// recording has the findings of a recording about its histories.
type recording struct {
	playedBack bool         // the run is a playback: see Judge.Defer
	proof      []kv.Command // see Judge.AdoptProof
	reason     string       // for proof
	unordered  string       // the reason of Judge.OmitOrders, or ""
}

// refutes reports whether the recording has a proof that the history of a key is not linearizable.
func (r *recording) refutes(key string) bool {
	return len(r.proof) > 0 && r.proof[len(r.proof)-1].Op.Key == key
}

// isInProof reports whether the operation with a client and a sequence number is part of that proof.
func (r *recording) isInProof(client kv.ClientID, seq uint64) bool {
	return slices.ContainsFunc(r.proof, func(c kv.Command) bool { return c.Client == client && c.Seq == seq })
}
