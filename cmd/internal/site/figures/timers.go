package figures

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// shortenedTimer is an election timer that a "timeout" action fires early. Its arc would jump from partly full to
// empty, so figures draw it with its actual duration instead.
type shortenedTimer struct {
	server   raft.ID
	from, to netsim.Time
}

// shortenedTimers plays s from the start of its run and returns the timers that actions fire early, up to end.
func shortenedTimers(s *cluster.Session, end netsim.Time) (timers []shortenedTimer) {
	var v cluster.View
	for _, step := range slices.Clone(s.Ahead()) {
		timeout, isTimeout := step.Action.(script.Timeout)
		if !isTimeout || step.At > end || step.At <= s.Now() {
			continue
		}
		s.RunTo(step.At - 1)
		s.View(&v)
		for _, id := range timeout.Servers.IDs {
			if server := v.Server(id); server != nil && server.Election.Running {
				elapsed := server.Election.Total - server.Election.Left
				timers = append(timers, shortenedTimer{server: id, from: v.Now.Add(-elapsed), to: step.At})
			}
		}
	}
	return timers
}

// showShortened adjusts the election timers in v to their shortened durations.
func showShortened(timers []shortenedTimer, v *cluster.View) {
	for _, t := range timers {
		if s := v.Server(t.server); s != nil && t.from <= v.Now && v.Now < t.to {
			s.Election.Total = t.to.Sub(t.from)
			s.Election.Left = t.to.Sub(v.Now)
		}
	}
}
