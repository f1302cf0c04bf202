package hunt

import (
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// move performs a few actions around one server. Most faults also plan their own repair.
type move func(d *driver, id raft.ID)

// extraServers is the number of servers that can join a short run.
const extraServers = 2

// drawDeck chooses the moves of a run and their weights.
func (d *driver) drawDeck() {
	add := func(m move, weights ...int) {
		for range pick(d.dice, weights...) {
			d.deck = append(d.deck, m)
		}
	}
	add((*driver).write, 1, 2, 4)
	add((*driver).read, 1, 2, 4)
	add((*driver).transfer, 0, 2, 6)
	add((*driver).depose, 0, 3, 6)
	add((*driver).isolate, 0, 2, 4)
	add((*driver).cut, 0, 0, 2)
	add((*driver).timeOut, 0, 1, 3)
	add((*driver).writeMany, 0, 0, 2)
	if !d.options.Upright {
		add((*driver).crash, 0, 0, 2)
		add((*driver).restartAtOnce, 0, 0, 3)
	}
	if d.plain {
		return
	}
	add((*driver).partition, 0, 0, 2)
	add((*driver).pause, 0, 0, 1)
	add((*driver).slowDisk, 0, 0, 1)
	add((*driver).slowLink, 0, 0, 1)
	add((*driver).loseReply, 0, 0, 2)
	if !d.options.Upright {
		add((*driver).tear, 0, 0, 2)
	}
	if d.options.supports(raft.NeedsCompareAndSwap) {
		add((*driver).swap, 0, 0, 4)
	}
	if d.cfg.Snapshot > 0 {
		add((*driver).leaveBehind, 0, 4, 8)
	}
	if d.cfg.Sessions > 0 {
		add((*driver).expire, 0, 1)
	}
	if d.options.supports(raft.NeedsMembership) && !d.leases() && d.once(2) {
		add((*driver).changeMembers, 2, 6)
		add((*driver).changeWhileIsolated, 0, 4, 8)
	}
}

// repairLater plans the action that ends a fault.
func (d *driver) repairLater(repair script.Action) {
	duration := d.delay() + d.delay()
	if d.once(4) { // long enough for an election
		duration += 2 * d.cfg.Timing.ElectionMin
	}
	d.repairedAt = max(d.repairedAt, d.nextTick()+ticks(duration))
	d.after(duration, func(d *driver, _ raft.ID) { d.act(repair) }, raft.None)
}

// Old messages.

// resendTo repeats the messages that a server got from the other servers, or from a client.
func (d *driver) resendTo(id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(peer, endpoint(id))
	}
}

// resendFrom repeats the messages that a server sent to the other servers, or to a client.
func (d *driver) resendFrom(id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(endpoint(id), peer)
	}
}

// resendBothWays repeats the messages on some links of a server, in both directions.
func (d *driver) resendBothWays(id raft.ID) {
	for _, peer := range d.peers(id) {
		d.resend(peer, endpoint(id))
		d.resend(endpoint(id), peer)
	}
}

func (d *driver) resend(from, to script.Endpoint) {
	d.act(script.Resend{From: from, To: to})
	d.resends = append(d.resends, d.session.Events())
}

// peers draws the other ends of some links of a server: a client, one server, or enough servers for a
// majority.
func (d *driver) peers(id raft.ID) []script.Endpoint {
	if d.once(6) && d.cfg.Clients > 0 {
		return []script.Endpoint{{Client: d.anyClient()}}
	}
	var ends []script.Endpoint
	for other := range raft.ID(len(d.glances)) {
		if other+1 != id && !d.glances[other].Away && !d.once(4) {
			ends = append(ends, endpoint(other+1))
		}
	}
	return ends
}

// Elections.

// timeOut lets a server start an election. A lease assumes that no timer expires early, so a run with
// leases waits for its timeouts.
func (d *driver) timeOut(id raft.ID) {
	if !d.leases() {
		d.act(script.Timeout{Servers: only(id)})
	}
}

// transfer hands the leadership over, often to a former leader: only a server that leads twice can
// mistake the replies of its first term.
func (d *driver) transfer(id raft.ID) {
	if len(d.leaders) > 0 && d.once(2) {
		id = pick(d.dice, d.leaders...)
	}
	if leader := d.newestLeader(); id == leader {
		id = d.otherServer(leader)
	}
	d.act(script.Transfer{To: id})
}

// depose replaces the leader without its knowledge: it is isolated just after it has asked its
// successor to take over. An election by timeouts would leave it little time before it resigns.
func (d *driver) depose(id raft.ID) {
	leader := d.newestLeader()
	before := d.session.Events()
	d.transfer(id)
	if d.session.Events() > before {
		d.after(d.cfg.Latency.Max, (*driver).isolate, leader)
	}
}

// Faults of the network.

func (d *driver) isolate(id raft.ID) {
	d.act(script.Isolate{Servers: only(id)})
	d.repairLater(script.Heal{})
}

func (d *driver) cut(id raft.ID) {
	from, to := endpoint(id), endpoint(d.otherServer(id))
	if d.once(2) {
		from, to = to, from
	}
	d.act(script.Cut{From: from, To: to, OneWay: d.once(2)})
	d.repairLater(script.Mend{From: from, To: to})
}

// partition separates a server and one other from the rest.
func (d *driver) partition(id raft.ID) {
	d.act(script.Partition{Groups: [][]script.Endpoint{{endpoint(id), endpoint(d.otherServer(id))}}})
	d.repairLater(script.Heal{})
}

// leaveBehind isolates a follower while the log grows, so that it needs one snapshot after another.
func (d *driver) leaveBehind(id raft.ID) {
	if id == d.newestLeader() {
		id = d.otherServer(id)
	}
	d.act(script.Isolate{Servers: only(id)})
	var elapsed time.Duration
	for range 1 + d.below(4) {
		d.after(elapsed, (*driver).writeMany, id)
		elapsed += d.between(0, 2*d.cfg.Timing.Heartbeat)
	}
	d.after(elapsed, func(d *driver, _ raft.ID) { d.act(script.Heal{}) }, id)
}

func (d *driver) slowLink(id raft.ID) {
	from, to := endpoint(id), endpoint(d.otherServer(id))
	d.act(script.Latency{From: from, To: to, Range: netsim.Exactly(d.cfg.Latency.Max + d.delay())})
	d.repairLater(script.Latency{From: from, To: to, Range: d.cfg.Latency})
}

func (d *driver) loseReply(raft.ID) { d.act(script.LoseReply{}) }

// Faults of servers.

func (d *driver) crash(id raft.ID) {
	d.act(script.Crash{Servers: only(id)})
	d.repairLater(script.Restart{Servers: only(id)})
}

func (d *driver) restartAtOnce(id raft.ID) {
	d.act(script.Crash{Servers: only(id)})
	d.act(script.Restart{Servers: only(id)})
}

func (d *driver) tear(id raft.ID) {
	d.act(script.Tear{Servers: only(id)})
	d.repairLater(script.Restart{Servers: only(id)})
}

func (d *driver) pause(id raft.ID) {
	d.act(script.Pause{Servers: only(id)})
	d.repairLater(script.Resume{Servers: only(id)})
}

func (d *driver) slowDisk(id raft.ID) {
	d.act(script.SlowDisk{Servers: only(id), Write: d.delay()})
	d.repairLater(script.SlowDisk{Servers: only(id), Write: d.cfg.Disk})
}

// Changes of membership.

// changeMembers adds, promotes or removes servers.
func (d *driver) changeMembers(id raft.ID) {
	newcomer := raft.ID(d.cfg.Servers + 1 + d.below(extraServers))
	switch d.below(7) {
	case 0:
		d.act(script.Add{Servers: only(newcomer)})
	case 1:
		d.act(script.Promote{Servers: all, Joint: d.once(4)})
	case 2:
		d.act(script.Add{Servers: only(newcomer)})
		d.act(script.Promote{Servers: only(newcomer)})
	case 3, 4:
		d.remove(id)
	default:
		d.remove(id, d.otherServer(id))
	}
}

// remove takes servers out of the cluster for a while.
func (d *driver) remove(ids ...raft.ID) {
	d.act(script.Remove{Servers: only(ids...), Joint: d.once(4), Force: !d.once(4)})
	for _, id := range ids {
		d.repairLater(script.Add{Servers: only(id)})
		d.after(d.repairedAt.Sub(d.session.Now()), (*driver).promote, id)
	}
}

func (d *driver) promote(id raft.ID) { d.act(script.Promote{Servers: only(id)}) }

// changeWhileIsolated asks a leader for changes that the other servers do not learn of.
func (d *driver) changeWhileIsolated(raft.ID) {
	leader := d.newestLeader()
	d.isolate(leader)
	for range 1 + d.below(3) {
		d.changeMembers(d.otherServer(leader))
	}
}

// Operations of clients. All use one key, so that each read checks each write.

const shortKey = "x"

// newValue returns a value that no other write of the run has.
func (d *driver) newValue() string {
	d.values++
	return "v" + strconv.Itoa(d.values)
}

func (d *driver) anyClient() kv.ClientID { return kv.ClientID(1 + d.below(d.cfg.Clients)) }

// invoke starts an operation at the first idle client. With a server in via, that server gets the
// only request. Otherwise the client finds the leader and retries.
func (d *driver) invoke(op kv.Op, via raft.ID) {
	if d.options.RetriedWrites && op.Kind != kv.Get {
		via = raft.None
	}
	for i := range kv.ClientID(d.cfg.Clients) {
		if !d.session.Busy(i + 1) {
			d.act(script.Do{Client: i + 1, Op: op, Via: via})
			return
		}
	}
}

func (d *driver) write(id raft.ID) {
	op := kv.Op{Kind: pick(d.dice, kv.Put, kv.Append), Key: shortKey, Value: d.newValue()}
	if d.glances[id-1].Role != raft.Leader {
		id = raft.None
	}
	d.invoke(op, id)
}

// writeMany fills the log, so that servers make snapshots and followers fall behind.
func (d *driver) writeMany(raft.ID) { d.act(script.Fire{N: d.cfg.Clients, Key: shortKey}) }

func (d *driver) read(id raft.ID) {
	if d.glances[id-1].Role != raft.Leader {
		id = raft.None
	}
	d.invoke(kv.Op{Kind: kv.Get, Key: shortKey}, id)
}

func (d *driver) readAtOldestLeader(raft.ID) { d.read(d.oldestLeader()) }

// swap takes or releases a lock.
func (d *driver) swap(raft.ID) {
	op := kv.Op{Kind: kv.CompareAndSwap, Key: "lock", Value: "held"}
	if d.once(2) {
		op.Old, op.Value = op.Value, op.Old
	}
	d.invoke(op, raft.None)
}

func (d *driver) expire(raft.ID) { d.act(script.Expire{Client: d.anyClient()}) }
