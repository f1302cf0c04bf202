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

// A short run judges progress by waiting. The driver only makes a majority healthy, starts a write and lets
// time pass. If the cluster is stuck, the checkers report that by the same bounds as in any other run.

// The limits of the wait for a recovery. The time covers the client bound of package liveness, which
// is the longest one. The number of events bounds the cost of code that sends many messages.
const (
	maxRecoveryTime   = 7 * time.Second
	maxRecoveryEvents = 20_000
)

// recoverMajority ends all faults at one instant, except that a minority is down, often with the given
// server. It then waits until the cluster serves a client. A long run cannot test this after a change
// of membership, because its steps are drawn before the configuration is known.
//
// A correct cluster recovers within about a hundred events, so a run has time for several recoveries.
func recoverMajority(d *driver, id raft.ID) {
	if d.violated() {
		return
	}
	d.endAllFaults()
	if d.oneIn(2) { // a leader then no longer tells the others its term or its commit index
		restartAll(d, id)
	}
	down := d.drawMinority(pick(d.dice, id, id, d.newestContender()), raft.None)
	if len(down) > 0 {
		d.act(script.Crash{Servers: only(down...)})
	}
	d.requireService()
}

// requireService starts an operation and waits for the recovery. The servers that are down return afterwards.
func (d *driver) requireService() {
	d.invoke(kv.Op{Kind: kv.Put, Key: shortKey, Value: d.newValue()}, raft.None)

	// The events of the wait plan reactions as usual. Cancel them, and do not count them against the run's limit.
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
	d.openRepairs = nil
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

// recoveryLatencies are used in turn. The action "latency" resets slow single links only if it changes the
// latency of the network, so each recovery needs another value than the one before.
var recoveryLatencies = [...]time.Duration{1100 * time.Microsecond, time.Millisecond}

// resetDelays makes all links and disks fast again. It updates d.cfg, from which later moves take their times.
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

// awaitRecovery lets time pass until the cluster has recovered, a property is violated, or the checkers
// require no progress, for example because a pending change has cost the majority.
//
// It gives up after maxRecoveryTime, unless a client then pauses before a retry, because the checkers postpone
// their verdict during a pause. If a pause lasts from 6s to 9s of the wait, it gives up one ProgressBound after about 9s.
func (d *driver) awaitRecovery() {
	usualEnd := d.session.Now().Add(maxRecoveryTime)
	end := usualEnd
	lastEvent := d.session.Events() + maxRecoveryEvents
	pollInterval := ticks(d.cfg.Timing.Heartbeat / 2)

	for d.session.Now() < end && d.session.Events() < lastEvent {
		d.passTime(d.nextTick() + pollInterval)
		progressIsRequired := d.session.Judge().IsCalm()
		if d.violated() || d.hasRecovered() || !progressIsRequired {
			return
		}
		if now := d.session.Now(); now >= usualEnd && d.session.Judge().AwaitsRetry(usualEnd) {
			end = now.Add(cluster.ProgressBound)
		}
	}
}

// hasRecovered reports whether all clients have their results, and all running members have the commit
// index of a leader.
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
		isMember := members&serverBit(raft.ID(i+1)) != 0
		if isMember && g.Up && g.Commit < d.glances[newest-1].Commit {
			return false
		}
	}
	return true
}
