package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A short run judges progress by waiting. The driver accuses nobody: it only makes a majority healthy
// and lets time pass, and the checkers apply the same bounds as in any other run.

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

// restartDuringSnapshot restarts a follower that has just received a chunk, and ends all other faults. The
// follower has lost its part of the snapshot, so the same leader must notice that and begin again.
func restartDuringSnapshot(d *driver, id raft.ID) {
	if d.violated() {
		return
	}
	d.endAllFaults()
	restartAtOnce(d, id)
	d.requireService()
}

// restartAtChunks makes [restartDuringSnapshot] a reaction to some chunks.
func restartAtChunks(d *driver) {
	m := gotKind(raft.KindInstallSnapshot)
	d.reactions[m] = append(d.reactions[m], reaction{restartDuringSnapshot, 20})
}

// requireService starts an operation and waits for the recovery. The servers that are down return afterwards.
func (d *driver) requireService() {
	d.invoke(kv.Op{Kind: kv.Put, Key: shortKey, Value: d.newValue()}, raft.None)

	reactionsLeft := d.reactionsLeft
	d.awaitRecovery()
	d.plannedMoves = nil // the driver does not react while it waits
	d.reactionsLeft = reactionsLeft

	d.repairedAt = d.session.Now()
	d.after(0, func(d *driver, _ raft.ID) { d.act(script.Restart{Servers: all}) }, raft.None)
	d.scheduleNextMove()
}

// endAllFaults restores the servers, the rules and the network, and drops all planned moves.
func (d *driver) endAllFaults() {
	d.plannedMoves = nil
	d.openRepairs = nil
	repairs := []script.Action{script.Heal{}, script.Resume{Servers: all}, script.Restart{Servers: all}}
	for _, repair := range repairs {
		if !d.session.Ignores(repair) {
			d.act(repair)
		}
	}
	// Only a change of the latency resets single links, so it differs from the last one.
	d.recoveries++
	d.cfg.Latency = netsim.Exactly(time.Millisecond + time.Duration(d.recoveries%2)*tick.Duration())
	d.act(script.Latency{Range: d.cfg.Latency})
	d.act(script.Disk{Write: d.cfg.Disk})
	if d.cfg.Reorder != 0 {
		d.act(script.Reorder{})
		d.cfg.Reorder = 0
	}
	if len(d.disabledRules) > 0 {
		slices.Sort(d.disabledRules)
		d.act(script.With{Rules: slices.Compact(d.disabledRules)})
		d.disabledRules = nil
	}
}

// newestContender returns the leader or candidate with the highest term, or None.
func (d *driver) newestContender() raft.ID {
	newest := raft.None
	for i, g := range d.glances {
		contends := g.Up && g.Role != raft.Follower
		if contends && (newest == raft.None || g.Term > d.glances[newest-1].Term) {
			newest = raft.ID(i + 1)
		}
	}
	return newest
}

// awaitRecovery lets time pass until the cluster has recovered, a property is violated, or the checkers
// require no progress, for example because a pending change has cost the majority. It also awaits the end of
// a client's pause, because the checkers postpone their verdict until then.
func (d *driver) awaitRecovery() {
	usualEnd := d.session.Now().Add(maxRecoveryTime)
	end := usualEnd
	lastEvent := d.session.Events() + maxRecoveryEvents
	for d.session.Now() < end && d.session.Events() < lastEvent {
		d.passTime(d.nextTick() + ticks(d.cfg.Timing.Heartbeat/2))
		if d.violated() || d.hasRecovered() || !d.session.Judge().IsCalm() {
			return
		}
		if d.session.Now() >= usualEnd && d.session.Judge().AwaitsRetry(usualEnd) {
			// The verdict on a client comes with the next check of the judge, within one bound.
			end = max(end, d.session.Now().Add(cluster.ProgressBound))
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

// slowElectionTime is the further time in which a cluster may end a stall by an election.
const slowElectionTime = 20 * time.Second

// isSlowElection reports whether a finished short run has the one stall that a correct Raft can have: it
// lacks pre-vote, the membership has changed, nobody leads, and it commits again if it goes on. Example: S3
// has missed the promotion of S2, so it raises its term again and again without asking S2. S2 needs the vote
// of S3, and gets it only if it times out twice while S3 does not. With pre-vote, S3 would keep its term.
func isSlowElection(code cluster.Code, s *cluster.Session) bool {
	stalledAt, hasLeader := highestCommit(s)
	membershipChanged := s.Judge().Reconfigured() > 0
	if hasLeader || !membershipChanged || s.Final().Violations[0].Property != check.Progress {
		return false
	}

	usesPreVote := false
	observe := func(rec *netsim.Record) {
		if _, ok := rec.Payload.(*raft.PreVote); ok {
			usesPreVote = true
		}
	}
	replay, err := cluster.Open(code, scenarioOf(s), cluster.Options{Trace: -1, NoProgress: true, Observe: observe})
	if err != nil {
		return false
	}
	replay.AdvanceWithin(s.Now().Add(slowElectionTime), s.Events()+maxRecoveryEvents)
	commit, _ := highestCommit(replay)
	return commit > stalledAt && !usesPreVote
}

// highestCommit returns the highest commit index of the running servers, and whether one of them leads.
func highestCommit(s *cluster.Session) (commit raft.Index, hasLeader bool) {
	for id := range raft.ID(script.MaxServers) {
		if g := s.Glance(id + 1); g.Up {
			commit = max(commit, g.Commit)
			hasLeader = hasLeader || g.Role == raft.Leader
		}
	}
	return commit, hasLeader
}

// interruptElections leaves the leader with an entry that nobody else has. Another server starts a few
// elections, each before the last has ended, and the recovery interrupts them. The longest log and the
// highest term are then often on different servers.
func interruptElections(d *driver, _ raft.ID) {
	leader := d.newestLeader()
	d.act(script.Isolate{Servers: only(leader)})
	write(d, leader)

	// The followers refuse a candidate until they have missed their leader for the minimum timeout.
	candidate := d.otherServer(leader)
	hop := d.cfg.Latency.Max + d.cfg.Disk
	elapsed := max(d.session.EarliestTimeout(candidate).Sub(d.session.Now()), 0) + hop
	for range 1 + d.below(3) {
		d.after(elapsed, timeOut, candidate)
		elapsed += d.cfg.Latency.Max + d.between(hop, 2*hop)
	}
	d.after(elapsed, recoverMajority, candidate)
	d.quietUntil = d.nextTick() + ticks(elapsed)
}

// interruptChange adds a learner, changes the membership again while some servers are cut off, and
// recovers at some point of that change. The servers then often disagree on the configuration.
func interruptChange(d *driver, _ raft.ID) {
	if !d.options.supports(raft.NeedsMembership) || d.readsByLease() {
		return
	}
	newcomer := raft.ID(d.cfg.Servers + 1 + d.below(extraServers))
	d.act(script.Add{Servers: only(newcomer)})

	hop := d.cfg.Latency.Max + d.cfg.Disk
	change := 8 * hop // the learner has usually caught up by then
	interruption := change + d.between(0, 6*hop)
	d.after(change, changeWithoutMinority, newcomer)
	d.after(interruption, recoverMajority, d.newestLeader())
	d.quietUntil = d.nextTick() + ticks(interruption)
}
