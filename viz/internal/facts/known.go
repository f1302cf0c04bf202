package facts

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// This file says which facts of a run are known. A simulation knows all of them. A recording of real
// servers lacks some, and the recording of a lab, which is a student's own program, lacks more. Views ask here, and not
// where the run came from.
//
// Several functions have the same body, because they answer different questions. View.Playback is nil in a
// simulation, and its methods accept nil.
// Otherwise exactly one of them holds: Real for a recording of real servers, or Lab for that of a lab.

// CoversInternals reports whether the view has the whole state of the machines, such as their timers and counters.
func CoversInternals(v *cluster.View) bool { return v.Playback == nil }

// CoversFaults reports whether the view has the causes of delays and losses: cut links, slow disks and a lossy network.
func CoversFaults(v *cluster.View) bool { return v.Playback == nil }

// AcceptsActions reports whether the operations and faults of the run come from actions, to which the user can add.
func AcceptsActions(v *cluster.View) bool { return v.Playback == nil }

// CoversAllProperties reports whether the verdict is about the properties of package check. A recording has
// properties of its own.
func CoversAllProperties(v *cluster.View) bool { return v.Playback == nil }

// CoversDisks reports whether the view has the contents of the disks.
func CoversDisks(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversService reports whether the view has the values and the session tables of the servers.
func CoversService(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversMessageFields reports whether messages have all their fields.
func CoversMessageFields(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversTimerNames reports whether the event of a server's timer says which timer it is.
func CoversTimerNames(v *cluster.View) bool { return !v.Playback.Lab() }

// HasExactState reports whether the state of a server is the one that it reports. That of a lab is inferred
// from the names of its fields.
func HasExactState(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversWholeRun reports whether the view covers each server at all times. Real servers may be missing from the
// records, and the actions of such a run only mark the ends of records.
func CoversWholeRun(v *cluster.View) bool { return !v.Playback.Real() }

// CoversField reports whether the view has a field of Figure 2, such as "commitIndex".
func CoversField(v *cluster.View, name string) bool { return !v.Playback.Lacks(name) }

// OwnText returns the recorded program's own text for a *kv.Request, or for the address of an entry's data.
// It is "" if there is none.
func OwnText(v *cluster.View, of any) string {
	if v.Playback == nil {
		return ""
	}
	return v.Playback.Texts[of]
}

// Outcome returns the part of an operation's result that only a recording has, such as " (version 3)", or "".
func Outcome(v *cluster.View, c kv.ClientID, seq uint64) string { return v.Playback.Outcome(c, seq) }

// Absence returns the word for a server that is down at a time: "crashed", "stopped" or "not recorded".
func Absence(v *cluster.View, id raft.ID, at netsim.Time) string {
	return cmp.Or(v.Playback.Absence(id, at), "crashed")
}

// StartVerb returns the verb for a server that comes up at a time: "starts" or "restarts".
func StartVerb(v *cluster.View, id raft.ID, at netsim.Time) string {
	return v.Playback.Transition(id, at, true)
}
