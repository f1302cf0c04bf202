package cluster

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/raft"
)

// The methods in this file read the observer.

// View fills v with the current state of the world. It reuses the memory of v.
func (w *World) View(v *View) {
	v.source.set(w)
	v.Digest = w.Digest()
	v.Stats = w.Stats()
	v.Load = w.load.Load
	v.Reads = w.reads
	v.Hidden = w.scriptState.hidden

	w.flights = w.sim.InFlight(w.flights[:0])
	w.viewFiller().fill(v, w.flights)
}

func (w *World) viewFiller() *viewFiller {
	return &viewFiller{sys: &w.system, obs: &w.obs, joinsLogs: w.cloned}
}

// Stats returns the counters of the run.
func (w *World) Stats() Stats {
	s := w.obs.stats
	s.Events = uint64(w.event)
	s.Messages = uint64(w.sim.Messages())
	s.Committed = max(w.committed, w.cfg.Given.Committed)
	return s
}

// Notes returns the narration from the given note on, and the number of the next note. Notes are
// numbered from 0 over the whole run; only the newest ones are kept. The slice is valid until the
// next event.
func (w *World) Notes(from int) ([]Note, int) {
	if w.obs.narrator == nil {
		return nil, 0
	}
	return w.obs.notebook.Since(from), w.obs.notebook.Next()
}

// Trace returns the record of an event, if it is still kept.
func (w *World) Trace(id netsim.EventID) (*netsim.Record, bool) { return w.obs.tracer.records.get(id) }

// Causes returns the chain of events that led to an event, the first cause first
// and the event itself last, as far back as the trace reaches. A chain ends at an
// action, at the start of the run, or where the trace begins (see
// Options.Trace). At most limit events are returned: the newest ones.
func (w *World) Causes(id netsim.EventID, limit int) []netsim.Record {
	var chain []netsim.Record
	for id != 0 && len(chain) < limit {
		r, ok := w.Trace(id)
		if !ok {
			break
		}
		chain = append(chain, *r)
		id = r.Cause
	}
	slices.Reverse(chain)
	return chain
}

// KeepLast drops the trace and the narration of all but the given number of last events. Use it
// on clones that are kept for a return to their time: they hold less memory then. For the
// events before, clone an earlier one of them and run it up to this time.
func (w *World) KeepLast(events int) {
	events = max(events, 0)
	w.obs.tracer.records.keep(events)
	if w.obs.narrator != nil {
		w.obs.notebook.Keep(w.event + 1 - min(w.event, netsim.EventID(events)))
	}
}

// TakeCompleted returns the operations that completed since the last call. Without
// Options.Completions, these are only the last 100 that actions started. The slice is valid
// until the next event.
func (w *World) TakeCompleted() []Completion { return w.obs.completions.take() }

// Transitions counts the changes of role and term on all servers. A caller that samples views misses
// no such change if it takes one whenever this number grows.
func (w *World) Transitions() uint64 { return w.obs.transitions }

// LongestPause returns the longest timer that a client has set in this run, if it exceeds the timeout
// of [kv.DefaultClientTiming] by more than a quarter, and otherwise 0. It ignores a client that declares
// rules, like that of package kv/client. The bounds of progress depend on the time between requests, and
// not on this value: see [check.Judge.LongestRetryPause].
func (w *World) LongestPause() time.Duration { return w.longestPause }

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit: "it is from S1's current term, and a majority (S1 and S3) has acknowledged it". It
// returns "" if the state of the server does not show that reason.
func (w *World) CommitReason(leader raft.ID) string {
	if !w.servers.has(leader) || w.rules.bug != "" {
		return ""
	}
	return narration.CommitReason(w.obs.forNarrator(), w.servers[leader-1].forNarration())
}
