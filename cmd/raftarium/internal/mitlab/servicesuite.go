package mitlab

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

const (
	restoreTest = "restore"
	faultsTest  = "faults"
)

// ServiceSuite returns our tests of the key-value service. Each needs more of the service than
// those before it, so that the first failure has the simplest cause.
func ServiceSuite() []Test {
	return []Test{
		{"basic", "reads and writes a key without faults", "§8", basic},
		{"retry", "executes an operation once if its retry arrives before the commit", "§8", retry},
		{"lost-reply", "executes an operation once if its reply is lost", "§8", lostReply},
		{"deposed", "neither reads nor confirms a write at a deposed leader", "§8", deposed},
		{"concurrent", "orders the operations of several clerks on one key", "§8", concurrent},
		{"overtake", "replies if an entry is applied before its handler waits", "§8", overtaken},
		{restoreTest, "recognizes a retry after a snapshot and a restart", "§7", restore},
		{faultsTest, "stays linearizable with random partitions, crashes and lost messages", "§8", faults},
	}
}

func isServiceTest(name string) bool { return slices.Contains(NamesOf(ServiceSuite()), name) }

// The clerks of the directed tests. c1 suffers the faults.
const (
	c1 = iota
	c2
	c3
)

// complete lets a clerk perform operations, and waits for all of its operations.
func (p *plan) complete(clerk int, ops ...job.Op) *plan {
	for _, op := range ops {
		p.set(op, clerk)
	}
	return p.set(job.Await, clerk)
}

// begin lets c1 start an operation, and waits until a leader has appended its entry.
func (p *plan) begin(op job.Op) *plan { return p.set(op, c1).set(job.Started, c1) }

func (p *plan) reach(clerk, servers int) *plan {
	p.steps = append(p.steps, job.Step{Op: job.Reach, N: clerk, Servers: servers, FromLeader: true})
	return p
}

// loseReply cuts off c1 after the start of an operation, and waits until its RPC has failed.
func (p *plan) loseReply(op job.Op) *plan { return p.begin(op).reach(c1, 0).wait(105, 120) }

// reconnect lets c1 finish its operation, and reads the result.
func (p *plan) reconnect() *plan { return p.reach(c1, everyone).complete(c1, job.Get) }

func basic(p *plan) {
	p.do(job.Elect).complete(c1, job.Get, job.Append, job.Get, job.Put, job.Append, job.Get)
	p.complete(c2, job.Get, job.Append, job.Fill).complete(c1, job.Get)
	p.complete(c1, job.Stale, job.Get)
}

func retry(p *plan) {
	// The leader gets no acknowledgements until it has appended a second entry.
	p.do(job.Elect).complete(c1, job.Put).set(job.Hold, 5000).loseReply(job.Append)
	p.reach(c1, everyone).set(job.Started, c1).do(job.Release).complete(c1, job.Get)
	// The next leader commits the entry. The clerk loses no message, and only hears of a wrong leader.
	for range 2 {
		p.set(job.Hold, 5000).begin(job.Append).wait(150, 200).on(job.Split, leader).do(job.Elect)
		p.do(job.Heal).wait(200, 300).do(job.Release).complete(c2, job.Fill).complete(c1, job.Get)
	}
	// The leader learns of the next term from a follower, and not yet that a no-op has committed its entry.
	p.set(job.Hold, 300).begin(job.Append).wait(150, 200).on(job.Split, leader).do(job.Elect).wait(2100, 2300)
	p.do(job.Heal).on(job.Split, leader).wait(300, 400).do(job.Heal).do(job.Release).do(job.Elect).complete(c2, job.Fill).complete(c1, job.Get)
}

func lostReply(p *plan) {
	p.do(job.Elect).complete(c1, job.Put)
	for _, op := range []job.Op{job.Append, job.Put, job.Get} {
		p.loseReply(op).complete(c2, job.Get, job.Append).reconnect()
	}
	p.loseReply(job.Append).complete(c2, job.Get).on(job.Crash, leader).do(job.Elect).reconnect()
	p.loseReply(job.Append).complete(c2, job.Get).on(job.Crash, everyone).on(job.Restart, everyone).do(job.Elect).reconnect()
}

// deposed sends each request just before the partition heals, so that no timeout ends its handler.
func deposed(p *plan) {
	p.do(job.Elect).complete(c1, job.Put)
	for round, op := range []job.Op{job.Append, job.Get, job.Append} {
		p.reach(c1, leader).reach(c2, everyone&^leader).on(job.Split, leader)
		if round == 2 { // another request takes the index at which the next leader may put a no-op
			p.reach(c3, leader).set(job.Fill, c3).set(job.Started, c3).reach(c3, 0)
		}
		p.do(job.Elect).complete(c2, job.Append, job.Append)
		p.begin(op).do(job.Heal).reach(c2, everyone).complete(c2, job.Append).wait(300, 400).reconnect()
	}
	p.reach(c3, everyone).complete(c3)
}

func concurrent(p *plan) { p.do(job.Elect).crowd(job.Append, job.Get, job.Append) }

// crowd lets all clerks start some operations at once, and then random ones: first without lost
// messages, and then with them.
func (p *plan) crowd(ops ...job.Op) {
	for _, loss := range []int{0, 1e5} {
		p.set(job.Loss, loss).set(job.Delay, loss/5000)
		for clerk := range job.Clerks {
			for _, op := range ops {
				p.set(op, clerk)
			}
		}
		p.set(job.Load, 30).wait(800, 1200).settle()
	}
}

func overtaken(p *plan) {
	p.do(job.Elect).complete(c1, job.Put).set(job.Overtake, 1).complete(c1, job.Append, job.Get).set(job.Overtake, 0)
	p.set(job.Stall, 30).set(job.Load, 60).wait(4000, 5000).set(job.Stall, 0).settle()
	// The leader restarts and leads again. It applies its old entries only with the next one, whose
	// handler already waits. That request needs another result than the first of the test.
	// While it is alone, its term gets ahead of the others'.
	p.on(job.Crash, everyone).on(job.Restart, leader).set(job.Hold, 0).wait(3000, 3500).on(job.Restart, everyone)
	p.do(job.Reelect).do(job.Release).complete(c1, job.Stale, job.Get)
}

func restore(p *plan) {
	fill := slices.Repeat([]job.Op{job.Fill}, 14)
	p.do(job.Elect).complete(c1, job.Put).loseReply(job.Append).complete(c2, fill...).wait(300, 400).do(job.Snapshotted)
	p.on(job.Crash, everyone).on(job.Restart, everyone).do(job.Elect).reconnect()
	// A server misses the first entry, gets it in a snapshot, and leads when the retry arrives.
	p.set(job.Hold, 0).reach(c1, everyone&^leader).reach(c2, everyone&^leader).on(job.Split, leader).do(job.Elect)
	p.loseReply(job.Append).complete(c2, fill...).do(job.Heal).wait(400, 600).do(job.Reelect).do(job.Release).reconnect()
	// All servers restart from snapshots that must have the latest writes.
	p.complete(c1, job.Append).complete(c2, fill...).complete(c1, job.Append).wait(300, 400)
	p.on(job.Crash, everyone).on(job.Restart, everyone).do(job.Elect).complete(c1, job.Get)
}

func faults(p *plan) {
	p.do(job.Elect)
	for range 4 {
		p.set(job.Loss, 1e5).set(job.Delay, 25).set(job.Load, 80).wait(300, 600)
		p.on(job.Split, p.some()).wait(500, 1500).do(job.Heal).wait(0, 500)
		p.on(job.Crash, p.some()).wait(0, 800).on(job.Restart, everyone).wait(200, 800).settle()
	}
}

// settle ends the load and the loss, waits for all clerks, and reads the result.
func (p *plan) settle() *plan {
	return p.set(job.Load, 0).set(job.Loss, 0).set(job.Delay, 0).do(job.Agree)
}
