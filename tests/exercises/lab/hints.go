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

// describeRoles lists each server's role, term and leader, formatted to end a sentence.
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
		return fmt.Sprintf("leads term %d", s.Raft.Term)
	case s.Raft.Role == raft.Follower && s.Raft.Leader == raft.None:
		return fmt.Sprintf("follows nobody in term %d", s.Raft.Term)
	case s.Raft.Role == raft.Follower:
		return fmt.Sprintf("follows %v in term %d", s.Raft.Leader, s.Raft.Term)
	}
	return fmt.Sprintf("is a %v in term %d", s.Raft.Role, s.Raft.Term)
}

// withElectionHint adds a hint to err if the timers explain why no leader was elected.
func withElectionHint(err error, v *cluster.View, r rules) error {
	if v.Stats.Elections == 0 {
		return Hint(err, "No server ever started an election. A server must set TimerElection at Start, and become a candidate when that timer fires")
	}
	for i := range v.Servers {
		if s := &v.Servers[i]; s.Up && s.Raft.Role != raft.Leader && !s.Election.Running {
			return Hint(err, "%s", missingTimerHint(s, r))
		}
	}
	if timeout := commonTimeout(v); timeout > 0 {
		return Hint(err, "All the election timers have the same duration, %v, but the duration must be random. Set the timer's Min to Timing.ElectionMin and its Max to Timing.ElectionMax, and the simulation picks a duration between them", timeout)
	}
	return err
}

// commonTimeout returns the duration shared by all running election timers, or 0 if they differ or fewer than two are
// running. Randomised timeouts are almost never equal.
func commonTimeout(v *cluster.View) time.Duration {
	n, timeout := 0, time.Duration(0)
	for i := range v.Servers {
		e := &v.Servers[i].Election
		switch {
		case !e.Running:
		case n > 0 && e.Total != timeout:
			return 0
		default:
			n, timeout = n+1, e.Total
		}
	}
	if n < 2 {
		return 0
	}
	return timeout
}

// missingTimerHint returns the hint for a server with no election timer running. In exercises with persistence, the
// server may be waiting on a Save that it never requested.
func missingTimerHint(s *cluster.ServerView, r rules) string {
	if r.counts(check.AckDurable) && s.Raft.Term > 0 && s.Raft.LastSave == 0 && s.Writing == 0 {
		return fmt.Sprintf("%v, a %v in term %d, has no running election timer, and has never requested a Save (its LastSave is 0). If it is waiting for Saved, that event comes only after a Save", s.ID, s.Raft.Role, s.Raft.Term)
	}
	return fmt.Sprintf("%v, a %v, has no running election timer. A server must set TimerElection when it starts, becomes a candidate, grants its vote, hears from its current leader, or steps down as leader", s.ID, s.Raft.Role)
}

// falseLeaderHint returns a hint if v was caused by a non-leader sending AppendEntries, and "" otherwise.
func falseLeaderHint(view *cluster.View, v *check.Violation) string {
	s := serverIn(view, v.Server)
	if v.Property != check.ElectionSafety || !s.Up || s.Raft.Role == raft.Leader || !sentAppendEntries(view, v.Event) {
		return ""
	}
	return fmt.Sprintf(". It is a %v, but only a leader may send AppendEntries", s.Raft.Role)
}

// sentAppendEntries reports whether event sent an AppendEntries that is still in flight.
func sentAppendEntries(v *cluster.View, event netsim.EventID) bool {
	return slices.ContainsFunc(v.InFlight, func(m cluster.MessageView) bool {
		_, ok := m.Payload.(*raft.AppendEntries)
		return ok && m.Cause == event
	})
}
