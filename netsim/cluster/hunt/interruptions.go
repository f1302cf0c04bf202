package hunt

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// These short-run moves start a recovery in the middle of a snapshot transfer, election or membership change. d.after
// schedules their later stages, and d.keepQuietFor holds off random moves until then.

// restartDuringSnapshot restarts a follower that has just received a chunk, and ends all other faults. The follower has
// lost its partial snapshot, so the same leader must notice that and begin again.
func restartDuringSnapshot(d *driver, id raft.ID) {
	if d.violated() {
		return
	}
	d.endAllFaults()
	restartAtOnce(d, id)
	d.requireService()
}

// restartAtChunks registers [restartDuringSnapshot] as a reaction to snapshot chunks.
func restartAtChunks(d *driver) {
	const percent = 20
	d.reactor.add(gotKind(raft.KindInstallSnapshot), restartDuringSnapshot, percent)
}

// interruptElections leaves the leader with an entry that nobody else has. Another server starts a few
// elections, each before the last has ended, and the recovery interrupts them. The longest log and the
// highest term are then often on different servers.
func interruptElections(d *driver, _ raft.ID) {
	leader := d.newestLeader()
	d.act(script.Isolate{Servers: only(leader)})
	write(d, leader)

	// Followers reject candidates until they haven't heard from the leader for the minimum timeout.
	candidate := d.otherServer(leader)
	hop := d.hopTime()
	elapsed := max(d.session.EarliestTimeout(candidate).Sub(d.session.Now()), 0) + hop
	for range 1 + d.below(3) {
		d.after(elapsed, timeOut, candidate)
		elapsed += d.cfg.Latency.Max + d.between(hop, 2*hop)
	}
	d.after(elapsed, recoverMajority, candidate)
	d.keepQuietFor(elapsed)
}

// interruptChange adds a learner, changes the membership again while some servers are cut off, and recovers partway
// through that change. The servers then often disagree on the configuration.
func interruptChange(d *driver, _ raft.ID) {
	if !d.options.supports(raft.NeedsMembership) || d.readsByLease() {
		return
	}
	newcomer := raft.ID(d.cfg.Servers + 1 + d.below(extraServers))
	d.act(script.Add{Servers: only(newcomer)})

	hop := d.hopTime()
	change := 8 * hop // the learner has usually caught up by then
	interruption := change + d.between(0, 6*hop)
	d.after(change, changeWithoutMinority, newcomer)
	d.after(interruption, recoverMajority, d.newestLeader())
	d.keepQuietFor(interruption)
}
