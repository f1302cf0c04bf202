package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A short run checks progress by waiting. The driver simply heals a majority, starts a write and lets time pass. If the
// cluster is stuck, the checkers report it using the same deadlines as in any other run.

// Limits on waiting for a recovery. The time covers package liveness's longest deadline, the one for clients. The event
// limit caps the cost of code that sends many messages.
const (
	maxRecoveryTime   = 7 * time.Second
	maxRecoveryEvents = 20_000
)

// recoverMajority ends all faults at once, then crashes a minority, often including server id, and waits until the
// cluster serves a client. A long run can't test this after a membership change, because its steps are drawn before the
// configuration is known.
//
// A correct cluster recovers within about a hundred events, so a run has time for several recoveries.
func recoverMajority(d *driver, id raft.ID) {
	if d.violated() {
		return
	}
	d.endAllFaults()
	if d.oneIn(2) { // leave no leader to tell the others its term or commit index
		restartAll(d, id)
	}
	down := d.drawMinority(pick(d.dice, id, id, d.newestContender()), raft.None)
	if len(down) > 0 {
		d.act(script.Crash{Servers: only(down...)})
	}
	d.requireService()
}

// requireService starts an operation and waits for the recovery. Crashed servers restart afterwards.
func (d *driver) requireService() {
	d.invoke(kv.Op{Kind: kv.Put, Key: shortKey, Value: d.newValue()}, raft.None)

	// Events during the wait schedule reactions as usual. Cancel those, and don't count them against the run's limit.
	reactionsLeft := d.reactor.reactionsLeft
	d.awaitRecovery()
	d.agenda.plannedMoves = nil
	d.reactor.reactionsLeft = reactionsLeft

	d.agenda.repairedAt = d.session.Now()
	d.after(0, func(d *driver, _ raft.ID) { d.act(script.Restart{Servers: all}) }, raft.None)
	d.scheduleNextMove()
}

// endAllFaults restores the servers, the rules and the network, and drops all planned moves.
func (d *driver) endAllFaults() {
	d.agenda.plannedMoves = nil
	d.pendingRepairs = nil
	repairs := []script.Action{script.Heal{}, script.Resume{Servers: all}, script.Restart{Servers: all}}
	for _, repair := range repairs {
		if !d.session.Ignores(repair) {
			d.act(repair)
		}
	}
	d.resetDelays()

	if len(d.disabledRules) > 0 {
		slices.Sort(d.disabledRules)
		d.act(script.With{Rules: slices.Compact(d.disabledRules)})
		d.disabledRules = nil
	}
}

// recoveryLatencies are used alternately. The "latency" action resets per-link latencies only if the network's latency
// changes, so consecutive recoveries need different values.
var recoveryLatencies = [...]time.Duration{1100 * time.Microsecond, time.Millisecond}

// resetDelays makes all links and disks fast again. It updates d.cfg, which later moves use for their timing.
func (d *driver) resetDelays() {
	d.cfg.Latency = netsim.Exactly(recoveryLatencies[d.recoveries%len(recoveryLatencies)])
	d.recoveries++
	d.act(script.Latency{Range: d.cfg.Latency})

	d.act(script.Disk{Write: d.cfg.Disk})
	if d.cfg.Reorder != 0 {
		d.act(script.Reorder{})
		d.cfg.Reorder = 0
	}
}

// awaitRecovery lets time pass until the cluster recovers, a property is violated, or the checkers stop requiring
// progress, for example because a pending change has left no majority.
//
// It gives up after maxRecoveryTime, unless a client is then pausing before a retry, which postpones the checkers'
// verdict. If a pause lasts from 6s to 9s into the wait, it gives up at about 9s plus ProgressBound.
func (d *driver) awaitRecovery() {
	usualEnd := d.session.Now().Add(maxRecoveryTime)
	end := usualEnd
	lastEvent := d.session.Events() + maxRecoveryEvents
	pollInterval := ticks(d.cfg.Timing.Heartbeat / 2)

	for d.session.Now() < end && d.session.Events() < lastEvent {
		d.passTime(d.nextTick() + pollInterval)
		progressIsRequired := d.session.Judge().IsStable()
		if d.violated() || d.hasRecovered() || !progressIsRequired {
			return
		}
		if now := d.session.Now(); now >= usualEnd && d.session.Judge().AwaitsRetry(usualEnd) {
			end = now.Add(cluster.ProgressBound)
		}
	}
}

// hasRecovered reports whether all clients are idle and every running member has reached the leader's commit index.
func (d *driver) hasRecovered() bool {
	for client := range kv.ClientID(d.cfg.Clients) {
		if d.session.Busy(client + 1) {
			return false
		}
	}

	newest := d.newestContender()
	if newest == raft.None || d.glances[newest-1].Role != raft.Leader {
		return false
	}

	members := d.session.Judge().Members()
	for i, g := range d.glances {
		isMember := script.ServerSet(members).Has(raft.ID(i + 1))
		if isMember && g.Up && g.Commit < d.glances[newest-1].Commit {
			return false
		}
	}
	return true
}
