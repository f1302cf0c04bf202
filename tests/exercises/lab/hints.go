package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// describeRoles lists the role, the term and the leader of each server, as the end of a sentence.
func describeRoles(v *cluster.View) (text string) {
	separator := ": "
	for i := range v.Servers {
		s := &v.Servers[i]
		text += fmt.Sprintf("%s%v %s", separator, s.ID, describeRole(s))
		separator = ", "
	}
	return text
}

func describeRole(s *cluster.ServerView) string {
	switch {
	case !s.Up:
		return "is down"
	case s.Raft.Role == raft.Leader:
		return fmt.Sprintf("leads in term %d", s.Raft.Term)
	case s.Raft.Role == raft.Follower && s.Raft.Leader == raft.None:
		return fmt.Sprintf("follows nobody in term %d", s.Raft.Term)
	case s.Raft.Role == raft.Follower:
		return fmt.Sprintf("follows %v in term %d", s.Raft.Leader, s.Raft.Term)
	}
	return fmt.Sprintf("is a %v in term %d", s.Raft.Role, s.Raft.Term)
}

// withElectionHint adds the reason why no leader was elected to an error, if the timers show one.
func withElectionHint(err error, v *cluster.View, r rules) error {
	if v.Stats.Elections == 0 {
		return Hint(err, "No server ever started an election. A server sets TimerElection at Start, and becomes a candidate when that timer fires")
	}
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && s.Raft.Role != raft.Leader && !s.Election.Running {
			return Hint(err, "%s", missingTimerHint(s, r))
		}
	}
	if timeout := commonTimeout(v); timeout > 0 {
		return Hint(err, "All election timers run equally long, for %v: the simulation draws a time between the Min and the Max of a timer, so these are Timing.ElectionMin and Timing.ElectionMax", timeout)
	}
	return err
}

// commonTimeout returns the common duration of all running election timers, or 0 if they differ or if there
// are fewer than two. Random durations are practically never equal.
func commonTimeout(v *cluster.View) time.Duration {
	n, long := 0, time.Duration(0)
	for i := range v.Servers {
		e := &v.Servers[i].Election
		switch {
		case !e.Running:
		case n > 0 && e.Total != long:
			return 0
		default:
			n, long = n+1, e.Total
		}
	}
	if n < 2 {
		return 0
	}
	return long
}

// missingTimerHint describes the fault of a server without an election timer. If disks count, the server may be
// waiting for a Save that it did not request.
func missingTimerHint(s *cluster.ServerView, r rules) string {
	if r.counts(check.AckDurable) && s.Raft.Term > 0 && s.Raft.LastSave == 0 && s.Writing == 0 {
		return fmt.Sprintf("%v, a %v in term %d, has asked for no Save (its LastSave is 0), and has no election timer that runs. Saved comes only after a Save", s.ID, s.Raft.Role, s.Raft.Term)
	}
	return fmt.Sprintf("%v, a %v, has no election timer that runs: a server sets TimerElection when it starts, becomes a candidate, grants its vote, hears from the leader of its term, or steps down", s.ID, s.Raft.Role)
}

// falseLeaderHint returns a phrase if the violation is that a server sent messages of a leader without
// being one. Otherwise it returns "".
func falseLeaderHint(view *cluster.View, v *check.Violation) string {
	s := serverIn(view, v.Server)
	if v.Property != check.ElectionSafety || !s.Up || s.Raft.Role == raft.Leader || !sentAppendEntries(view, v.Event) {
		return ""
	}
	return fmt.Sprintf(". It is a %v, and only a leader sends AppendEntries", s.Raft.Role)
}

// sentAppendEntries reports whether an AppendEntries that was sent during an event is in flight.
func sentAppendEntries(v *cluster.View, event netsim.EventID) bool {
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool {
		_, ok := m.Payload.(*raft.AppendEntries)
		return ok && m.Cause == event
	})
}
