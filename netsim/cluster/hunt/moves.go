package hunt

import (
	"slices"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// move performs a few actions involving server id. It does nothing if the code or the cluster's state doesn't allow
// them.
type move func(d *driver, id raft.ID)

// extraServers is the number of servers that can join a short run.
const extraServers = 2

// repairAll ends the faults that do not end by themselves.
func repairAll(d *driver, _ raft.ID) {
	for _, repair := range d.pendingRepairs {
		d.act(repair)
	}
	d.pendingRepairs = nil
}

// Old messages.

// resendTo replays messages that a server received from other servers or from a client.
func resendTo(d *driver, id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(peer, endpoint(id))
	}
}

// resendFrom replays messages that a server sent to other servers or to a client.
func resendFrom(d *driver, id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(endpoint(id), peer)
	}
}

// resendBothWays replays the messages on some of a server's links, in both directions.
func resendBothWays(d *driver, id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(peer, endpoint(id))
		d.resend(endpoint(id), peer)
	}
}

// resendOneLink replays messages that a server received from one other server.
func resendOneLink(d *driver, id raft.ID) { d.resend(endpoint(d.otherServer(id)), endpoint(id)) }

// resendWithoutLeader replays old messages to a follower while the leader is cut off, so that the leader cannot correct
// their effect.
func resendWithoutLeader(d *driver, _ raft.ID) {
	leader := d.newestLeader()
	d.separate(leader)
	resendOneLink(d, d.otherServer(leader))
}

// Elections.

// timeOut makes a server start an election. A lease assumes that no timer expires before the minimum election timeout,
// so with leases the move waits for that time.
func timeOut(d *driver, id raft.ID) {
	if wait := d.timeoutDelay(id); wait > 0 {
		d.after(wait, timeOutIfAllowed, id)
		return
	}
	d.act(script.Timeout{Servers: only(id)})
}

func timeOutIfAllowed(d *driver, id raft.ID) {
	if d.timeoutDelay(id) <= 0 {
		d.act(script.Timeout{Servers: only(id)})
	}
}

// replaceLeader cuts the leader off and makes a follower time out as early as allowed. It throws in one extra move, and
// holds off further random moves until the election.
func replaceLeader(d *driver, _ raft.ID) {
	leader := d.newestLeader()
	d.separate(leader)
	successor := d.otherServer(leader)
	disturbance := pick[move](d.dice, restartAtOnce, resendOneLink, pick(d.dice, d.movePool...))
	d.after(d.between(0, d.cfg.Timing.Heartbeat), disturbance, d.otherServer(successor))
	d.after(0, timeOut, successor)
	d.keepQuietFor(d.timeoutDelay(successor))
}

// campaign makes a follower start an election that reaches only a bare majority.
func campaign(d *driver, id raft.ID) {
	if d.glances[id-1].Role == raft.Leader {
		id = d.otherServer(id)
	}
	var minority []raft.ID
	for range d.cfg.Servers - raft.Quorum(d.cfg.Servers) {
		minority = append(minority, d.otherServer(id))
	}
	d.separate(minority...)
	timeOut(d, id)
	if d.oneIn(2) { // it may have missed a term
		d.after(0, timeOut, id)
	}
}

// transfer hands leadership over, often to a former leader, because only a server that leads twice can mistake replies
// from its earlier term for current ones.
func transfer(d *driver, id raft.ID) {
	if len(d.watcher.leaders) > 0 && d.oneIn(2) {
		id = pick(d.dice, d.watcher.leaders...)
	}
	id = d.avoiding(d.newestLeader(), id)
	d.act(script.Transfer{To: id})
}

// depose replaces the leader without its knowledge, by isolating it just after it asks a successor to take over. If we
// waited for an election timeout instead, the old leader would have little time left before stepping down.
func depose(d *driver, id raft.ID) {
	leader := d.newestLeader()
	before := d.session.Events()
	transfer(d, id)
	if d.session.Events() > before { // the session has accepted the transfer
		d.after(d.cfg.Latency.Max, isolate, leader)
	}
}

// Network faults.

func isolate(d *driver, id raft.ID) {
	d.act(script.Isolate{Servers: only(id)})
	d.repairLater(script.Heal{})
}

func cut(d *driver, id raft.ID) {
	from, to := endpoint(id), endpoint(d.otherServer(id))
	if d.oneIn(2) {
		from, to = to, from
	}
	d.act(script.Cut{From: from, To: to, OneWay: d.oneIn(2)})
	d.repairLater(script.Mend{From: from, To: to})
}

// split divides the network in one of several ways.
func split(d *driver, id raft.ID) {
	switch d.below(5) {
	case 0:
		cut(d, id)
	case 1:
		d.act(script.Bridge{Server: d.otherServer(id)})
		d.repairLater(script.Heal{})
	case 2:
		d.separate(id, d.otherServer(id))
	default:
		d.separate(id)
	}
}

// leaveBehind isolates a follower while the log grows, so that it needs one snapshot after another.
func leaveBehind(d *driver, id raft.ID) {
	id = d.avoiding(d.newestLeader(), id)
	d.act(script.Isolate{Servers: only(id)})
	var elapsed time.Duration
	for range 1 + d.below(4) {
		d.after(elapsed, writeMany, id)
		elapsed += d.between(0, 2*d.cfg.Timing.Heartbeat)
	}
	d.after(elapsed, func(d *driver, _ raft.ID) { d.act(script.Heal{}) }, id)
}

// leaveFarBehind makes a follower miss a value that spans many chunks. The follower is down for so long that the leader
// no longer keeps entries for it, so it needs a snapshot when it returns.
func leaveFarBehind(d *driver, id raft.ID) {
	id = d.avoiding(d.newestLeader(), id)
	d.act(script.Crash{Servers: only(id)})

	absence := 2 * d.cfg.Timing.ElectionMax
	value := d.newValue() + strings.Repeat("a", (2+d.below(12))*d.cfg.Snapshot)
	put := kv.Op{Kind: kv.Put, Key: shortKey, Value: value}
	d.after(absence, func(d *driver, _ raft.ID) { d.invoke(put, raft.None) }, id)
	absence += 2 * d.cfg.Timing.Heartbeat
	d.after(absence, func(d *driver, id raft.ID) { d.act(script.Restart{Servers: only(id)}) }, id)
	d.keepQuietFor(absence + 2*d.cfg.Timing.Heartbeat)
}

// slowLinks delays messages on some of a server's links.
func slowLinks(d *driver, id raft.ID) {
	extra := pick(d.dice, d.delay(), d.between(0, d.cfg.Timing.Heartbeat))
	slow := netsim.Exactly(d.cfg.Latency.Max + extra)
	for _, peer := range d.peers(id) {
		d.act(script.Latency{From: endpoint(id), To: peer, Range: slow})
		d.repairLater(script.Latency{From: endpoint(id), To: peer, Range: d.cfg.Latency})
	}
}

func loseReply(d *driver, _ raft.ID) { d.act(script.LoseReply{}) }

// Server faults.

func crash(d *driver, id raft.ID) {
	d.act(script.Crash{Servers: only(id)})
	d.repairLater(script.Restart{Servers: only(id)})
}

func restartAtOnce(d *driver, id raft.ID) {
	d.act(script.Crash{Servers: only(id)})
	d.act(script.Restart{Servers: only(id)})
}

// restartAndTimeOut restarts a server, which then starts an election as early as allowed.
func restartAndTimeOut(d *driver, id raft.ID) {
	restartAtOnce(d, id)
	timeOut(d, id)
	d.keepQuietFor(d.timeoutDelay(id))
}

// restartAll crashes and restarts every server, so that only the disks survive.
func restartAll(d *driver, _ raft.ID) {
	if !d.options.Upright {
		d.act(script.Crash{Servers: all})
		d.act(script.Restart{Servers: all})
	}
}

func tear(d *driver, id raft.ID) {
	d.act(script.Tear{Servers: only(id)})
	d.repairLater(script.Restart{Servers: only(id)})
}

func pause(d *driver, id raft.ID) {
	d.act(script.Pause{Servers: only(id)})
	d.repairLater(script.Resume{Servers: only(id)})
}

func slowDisk(d *driver, id raft.ID) {
	d.act(script.SlowDisk{Servers: only(id), Write: d.delay()})
	d.repairLater(script.SlowDisk{Servers: only(id), Write: d.cfg.Disk})
}

// Membership changes.

// changeMembers adds, promotes, demotes or removes servers.
func changeMembers(d *driver, id raft.ID) {
	if !d.options.supports(raft.NeedsMembership) || d.readsByLease() {
		return
	}
	newcomer := raft.ID(d.cfg.Servers + 1 + d.below(extraServers))
	switch d.below(9) {
	case 0:
		d.act(script.Add{Servers: only(newcomer)})
	case 1:
		d.act(script.Promote{Servers: all, Joint: d.oneIn(4)})
	case 2:
		d.act(script.Add{Servers: only(newcomer)})
		d.act(script.Promote{Servers: only(newcomer)})
	case 3, 4:
		d.remove(id)
	case 5, 6:
		d.act(script.Demote{Servers: only(id), Joint: d.oneIn(4), Force: !d.oneIn(4)})
		d.repairLater(script.Promote{Servers: only(id)})
	default:
		d.remove(id, d.otherServer(id))
	}
}

func promote(d *driver, id raft.ID) { d.act(script.Promote{Servers: only(id)}) }

// shrink leaves a server as the only voter, or as one of two. The others are removed or become
// learners, together or one after another.
func shrink(d *driver, id raft.ID) {
	if !d.options.supports(raft.NeedsMembership) {
		return
	}
	second := id
	if d.oneIn(2) {
		second = d.otherServer(id)
	}
	var others []raft.ID
	for i, g := range d.glances {
		if other := raft.ID(i + 1); !g.Away && other != id && other != second {
			others = append(others, other)
		}
	}
	if len(others) == 0 {
		return
	}

	demote := d.oneIn(3)
	groupSize := pick(d.dice, 1, len(others))
	for group := range slices.Chunk(others, groupSize) {
		if demote {
			d.act(script.Demote{Servers: only(group...), Joint: d.oneIn(4), Force: true})
		} else {
			d.act(script.Remove{Servers: only(group...), Joint: d.oneIn(4), Force: true})
		}
	}
}

// grow makes one of the first three servers a voter.
func grow(d *driver, _ raft.ID) {
	if d.options.supports(raft.NeedsMembership) {
		id := raft.ID(1 + d.below(3))
		d.act(script.Add{Servers: only(id)})
		promote(d, id)
	}
}

// changeWhileIsolated asks a leader for changes that the other servers do not learn of.
func changeWhileIsolated(d *driver, _ raft.ID) {
	leader := d.newestLeader()
	isolate(d, leader)
	for range 1 + d.below(3) {
		changeMembers(d, d.otherServer(leader))
	}
}

// shortKey is the key for a short run's Gets, Puts and Appends. They share it so that every read checks every write.

const shortKey = "x"

// write starts a Put or an Append, sent via server id if that is a leader.
func write(d *driver, id raft.ID) {
	op := kv.Op{Kind: pick(d.dice, kv.Put, kv.Append), Key: shortKey, Value: d.newValue()}
	if d.glances[id-1].Role != raft.Leader {
		id = raft.None
	}
	d.invoke(op, id)
}

// writeMany fills the log, so that servers take snapshots and followers fall behind.
func writeMany(d *driver, _ raft.ID) { d.act(script.Fire{N: d.cfg.Clients, Key: shortKey}) }

// read starts a Get, sent via server id if that is a leader.
func read(d *driver, id raft.ID) {
	if d.glances[id-1].Role != raft.Leader {
		id = raft.None
	}
	d.invoke(kv.Op{Kind: kv.Get, Key: shortKey}, id)
}

// readHere sends a read to server id whatever its role, because it may be leader by the time the request arrives.
func readHere(d *driver, id raft.ID) { d.invoke(kv.Op{Kind: kv.Get, Key: shortKey}, id) }

func readAtOldestLeader(d *driver, _ raft.ID) { read(d, d.oldestLeader()) }

// writeLarge writes a value big enough to cause a snapshot by itself.
func writeLarge(d *driver, _ raft.ID) {
	value := d.newValue() + strings.Repeat("a", d.cfg.Snapshot)
	d.invoke(kv.Op{Kind: kv.Put, Key: shortKey, Value: value}, raft.None)
}

// fillWindow has an idle client start as many writes as its window allows.
func fillWindow(d *driver, _ raft.ID) {
	client := d.anyClient()
	if d.session.Busy(client) {
		return
	}
	for range d.cfg.Window {
		op := kv.Op{Kind: kv.Append, Key: shortKey, Value: d.newValue()}
		if d.options.supports(raft.NeedsCompareAndSwap) && d.oneIn(2) {
			op = d.lockOperation()
		}
		d.act(script.Do{Client: client, Op: op})
	}
}

func swap(d *driver, _ raft.ID) {
	if d.options.supports(raft.NeedsCompareAndSwap) {
		d.invoke(d.lockOperation(), raft.None)
	}
}

// expire ends a random client's session.
func expire(d *driver, _ raft.ID) { d.act(script.Expire{Client: d.anyClient()}) }
