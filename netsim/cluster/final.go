package cluster

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

// Final returns the verdict of all checkers, including porcupine. The session may continue
// afterwards.
func (s *Session) Final() check.Verdict {
	s.judge.At(s.Now(), s.Events()) // a stall may last up to now
	s.reportStores()
	return s.judge.FinalWith(s.ending())
}

// reportStores passes each running server's key-value store to the judge.
func (w *World) reportStores() {
	for i := range w.servers {
		s := &w.servers[i]
		if !s.up {
			continue
		}
		var st kv.ServerStatus
		if failure := try("Inspect", func() { s.kv.Inspect(&st) }); failure != "" {
			w.fail(s, "%s", failure)
			continue
		}
		w.judge.Store(s.id, &st)
	}
	w.obs.judged()
}

// ending describes the network and the clients for the judge's last check of progress.
func (w *World) ending() check.Ending {
	now := w.sim.Now()
	e := check.Ending{
		Healed: w.healedAt != never, HealedAt: w.healedAt, Served: w.committedAt,
		Delay: w.sim.MaxLatency() + w.sim.MaxDisk(),
	}
	if w.longTimeouts() {
		e.Bound, _ = w.clientBounds()
	}
	if w.timingHolds() {
		e.Bound = max(e.Bound, w.electionTime())
	} else {
		e.Slow = w.slowness()
	}
	for i := range w.clients {
		if open := w.clients[i].open; len(open) > 0 {
			e.Waited = max(e.Waited, now.Sub(open[0].since))
		}
	}
	return e
}

// slowness explains why the timing requirement does not hold, and suggests election timeouts.
func (w *World) slowness() string {
	t, votes := &w.cfg.Timing, w.voting()
	slowest, fastest := w.sim.Clocks()
	needed := max(2*votes, slowest.True(t.Heartbeat)+votes)
	needed += needed / 100 * time.Duration(fastest/netsim.Drift(netsim.Percent(1))) // as the fastest clock counts it
	least := max(t.ElectionMin, roundUp(needed))
	cause := fmt.Sprintf("An election takes two durable writes and a round trip, here up to %v. Election timeouts of %v..%v are too short, or too much alike, for that",
		votes, t.ElectionMin, t.ElectionMax)
	if w.electionsFit(votes) {
		cause = fmt.Sprintf("Election timeouts of %v..%v are too short for heartbeats every %v", t.ElectionMin, t.ElectionMax, t.Heartbeat)
	}
	return fmt.Sprintf("%s. %s (section 5.6); longer ones help: election %v..%v", w.delays(), cause, least, 2*least)
}

// delays describes the slowest link, the slowest disk and the fastest clock.
func (w *World) delays() string {
	text := fmt.Sprintf("messages take up to %v", w.sim.MaxLatency())
	if r := w.sim.Network().Reorder; r > 0 {
		text += fmt.Sprintf(", with an extra delay for %v of them", r)
	}
	text += fmt.Sprintf(", and durable writes up to %v", w.sim.MaxDisk())
	if _, fastest := w.sim.Clocks(); fastest > 0 {
		text += fmt.Sprintf(", with a clock at %v", fastest)
	}
	return text
}

// roundUp rounds a duration up to two significant digits.
func roundUp(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d > 100*unit {
		unit *= 10
	}
	return (d + unit - 1) / unit * unit
}
