package facts

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file tells callers what is known about a run. A simulation knows everything that its machines report. A recording
// of real servers knows less, and a recording of a lab (a student's own program) less still. Views should call these
// functions instead of checking where the run came from, which is why several share the same body.
//
// View.Playback is nil in a simulation, and its methods accept a nil receiver. In a recording, exactly one of Real and
// Lab returns true.

// CoversInternals reports whether v includes the full state of the servers and clients, such as timers and counters.
func CoversInternals(v *cluster.View) bool { return v.Playback == nil }

// CoversFaults reports whether v includes the causes of delays and losses: cut links, slow disks and a lossy network.
func CoversFaults(v *cluster.View) bool { return v.Playback == nil }

// AcceptsActions reports whether the run's operations and faults come from actions, so that the user can add more.
func AcceptsActions(v *cluster.View) bool { return v.Playback == nil }

// CoversAllProperties reports whether the verdict covers the properties in package check. Recordings have their own
// set.
func CoversAllProperties(v *cluster.View) bool { return v.Playback == nil }

// CoversDisks reports whether v includes the disk contents.
func CoversDisks(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversService reports whether v includes the servers' values and session tables.
func CoversService(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversMessageFields reports whether every field of a message is known.
func CoversMessageFields(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversTimerNames reports whether a server's timer events say which timer fired.
func CoversTimerNames(v *cluster.View) bool { return !v.Playback.Lab() }

// HasExactState reports whether the servers report their own state. In a lab recording, it's inferred from field names.
func HasExactState(v *cluster.View) bool { return !v.Playback.Lab() }

// CoversWholeRun reports whether v covers every server at all times. The records of real servers may have gaps, and
// such a run's actions only mark the records' boundaries.
func CoversWholeRun(v *cluster.View) bool { return !v.Playback.Real() }

// CoversField reports whether v includes the named Figure 2 field, such as "commitIndex".
func CoversField(v *cluster.View, name string) bool {
	if name == "votedFor" && v.OmitsVotes {
		return false
	}
	return !v.Playback.Lacks(name)
}

// CoversSessions reports whether the servers list their session tables. Somebody's own server may keep one without
// listing it.
func CoversSessions(v *cluster.View) bool { return !v.OmitsSessions }

// OwnText returns the recorded program's own description of key, or "". key is a *kv.Request or the address of an
// entry's data.
func OwnText(v *cluster.View, key any) string {
	if v.Playback == nil {
		return ""
	}
	return v.Playback.Texts[key]
}

// Outcome returns any recording-specific suffix for an operation's result, such as " (version 3)", or "".
func Outcome(v *cluster.View, c kv.ClientID, seq uint64) string { return v.Playback.Outcome(c, seq) }

// Absence describes a server that is down at the given time: "crashed", "stopped" or "not recorded".
func Absence(v *cluster.View, id raft.ID, at netsim.Time) string {
	return cmp.Or(v.Playback.Absence(id, at), "crashed")
}

// StartVerb returns the verb for a server that comes up at the given time: "starts" or "restarts".
func StartVerb(v *cluster.View, id raft.ID, at netsim.Time) string {
	return v.Playback.Transition(id, at, true)
}

// RecordedVerdict says whether a whole run of real servers passed its checks. It returns "" for any other run.
func RecordedVerdict(v *cluster.View) check.Answer {
	if v.Playback == nil {
		return ""
	}
	return v.Playback.Passed
}
