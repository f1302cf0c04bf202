package findings

import (
	"slices"

	"raftarium/internal/failure"
	"raftarium/netsim/cluster/check"
)

// OmissionNote points from a violation to the caveats before it, which may have scrolled off the screen.
var OmissionNote = failure.Field{Label: "note", Text: "the cause may be something that your code leaves out: see above"}

var (
	stallProperties   = []check.Property{check.Progress, check.ChangeEnds}
	serviceProperties = []check.Property{check.ExactlyOnce, check.Linearizability}
)

// omissionEffects maps an empty field or an ignored request to the properties that otherwise correct code can violate
// because of it. Any other omission only leaves something unchecked.
var omissionEffects = map[string][]check.Property{
	// The operator and the progress checks need to know the leader and the voters.
	"raft.Status.Role":   stallProperties,
	"raft.Status.Term":   stallProperties,
	"raft.Status.Config": stallProperties,
	// A finished membership change looks uncommitted.
	"raft.Status.Commit": {check.Contract, check.Progress, check.ChangeEnds},
	// The store looks empty, or the checkers can't tell which write an entry holds.
	"kv.ServerStatus.Keys": {check.ExactlyOnce},
	"raft.Proposal.Data":   serviceProperties,

	// Somebody waits for an answer.
	"Read":             stallProperties,
	"ChangeMembership": stallProperties,
	// A follower needs the whole log, which can be too much for a slow link.
	"snapshot": stallProperties,
	"Compact":  stallProperties,
}

// assumptionEffects lists the properties that a server or client can violate if it lacks an assumed feature. A server
// violates state machine safety with a snapshot that differs from the others'.
var assumptionEffects = slices.Concat(stallProperties, serviceProperties, []check.Property{check.Contract, check.StateMachineSafety})

// OmissionMayCause reports whether one of v's caveats, or an assumed feature, could explain a violation of property.
func OmissionMayCause(property check.Property, v *check.Verdict, assumed []string) bool {
	var effects []check.Property
	if len(assumed) > 0 {
		effects = append(effects, assumptionEffects...)
	}
	for _, o := range v.Unchecked {
		effects = append(effects, omissionEffects[o.Field]...)
	}
	for _, r := range v.Ignored {
		effects = append(effects, omissionEffects[r.Request]...)
	}
	return slices.Contains(effects, property)
}
