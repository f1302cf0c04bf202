package mitlab

import (
	"math/rand/v2"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/script"
)

// plan collects the steps of one of our tests, which the probe performs later. Each method appends steps, and returns
// the plan for the next call.
//
// A printed replay command names a seed and the numbers of some steps. So add new steps and random draws only at the
// end of a test. The number of steps must not depend on the size of the cluster, which a reduction changes.
type plan struct {
	servers int
	random  *rand.Rand
	steps   []job.Step
}

// steps returns the steps of one of our tests.
func steps(test string, cfg script.Config) []job.Step {
	p := &plan{servers: cfg.Servers, random: rand.New(rand.NewPCG(cfg.Seed, 0))}
	for _, t := range allTests() {
		if t.Name == test {
			t.write(p)
			return p.steps
		}
	}
	p.randomRun(cfg)
	return p.steps
}

const ms = time.Millisecond

// A set of servers has a bit for each position. Position 0 is the last known leader when the step begins, and the
// other servers follow it in a ring. If S4 leads five servers, the positions 0 to 4 are S4, S5, S1, S2 and S3.
const (
	nobody   = 0
	leader   = 1 << 0
	follower = 1 << 1
	everyone = 1<<script.MaxServers - 1
)

// span returns the set of count servers from a position on. The probe ignores positions beyond the cluster.
func span(first, count int) int { return (1<<count - 1) << first }

func allBut(servers int) int { return everyone &^ servers }

// minoritySize is the size of the largest minority: 2 of 5 or 6 servers.
func (p *plan) minoritySize() int { return (p.servers - 1) / 2 }

func (p *plan) minorityWithLeader() int  { return span(0, p.minoritySize()) }
func (p *plan) minorityOfFollowers() int { return span(1, p.minoritySize()) }
func (p *plan) randomServers() int       { return p.random.IntN(everyone) }

// between draws a number from least to most, both included.
func (p *plan) between(least, most int) int { return least + p.random.IntN(most-least+1) }

func (p *plan) add(steps ...job.Step) *plan {
	p.steps = append(p.steps, steps...)
	return p
}

// do, set and on append a step without an argument, with a number, or with a set of servers.
func (p *plan) do(op job.Op) *plan         { return p.add(job.Step{Op: op}) }
func (p *plan) set(op job.Op, n int) *plan { return p.add(job.Step{Op: op, N: n}) }
func (p *plan) on(op job.Op, servers int) *plan {
	return p.add(job.Step{Op: op, Servers: servers, FromLeader: true})
}

// wait lets a random time pass, in whole milliseconds.
func (p *plan) wait(least, most time.Duration) *plan {
	millis := p.between(int(least/ms), int(most/ms))
	return p.add(job.Step{Op: job.Wait, Then: time.Duration(millis) * ms})
}

// These steps wait for a connected majority, and fail the test if it does not elect a leader or apply a new command.

func (p *plan) expectLeader() *plan { return p.do(job.Elect) }
func (p *plan) expectCommit() *plan { return p.do(job.Agree) }

// These steps wait in the same way, but the test goes on if they time out.

func (p *plan) awaitLeader() *plan { return p.add(job.Step{Op: job.Elect, Optional: true}) }
func (p *plan) awaitCommit() *plan { return p.add(job.Step{Op: job.Agree, Optional: true}) }

// These steps take no time. cutOff separates some servers from the others until heal.

func (p *plan) submit(commands int) *plan { return p.set(job.Submit, commands) }
func (p *plan) cutOff(servers int) *plan  { return p.on(job.Split, servers) }
func (p *plan) heal() *plan               { return p.do(job.Heal) }
func (p *plan) crash(servers int) *plan   { return p.on(job.Crash, servers) }
func (p *plan) restart(servers int) *plan { return p.on(job.Restart, servers) }
func (p *plan) rebootAll() *plan          { return p.crash(everyone).restart(everyone) }

// off ends one of the following settings, which otherwise last until the end of the test.
const off = 0

func (p *plan) loadEvery(d time.Duration) *plan { return p.set(job.Load, int(d/ms)) }
func (p *plan) delayUpTo(d time.Duration) *plan { return p.set(job.Delay, int(d/ms)) }
func (p *plan) lossPercent(n int) *plan         { return p.set(job.Loss, n*1_000_000/100) }
func (p *plan) lateReplyPercent(n int) *plan    { return p.set(job.Late, n) }
func (p *plan) stallPercent(n int) *plan        { return p.set(job.Stall, n) }

// holdReplies keeps back the replies that are sent to the leader within a time from now, until release. It also
// marks that leader, and reelect lets the marked server win another term.
func (p *plan) holdReplies(d time.Duration) *plan { return p.set(job.Hold, int(d/ms)) }
func (p *plan) markLeader() *plan                 { return p.holdReplies(0) }
func (p *plan) reelect() *plan                    { return p.do(job.Reelect) }
func (p *plan) release() *plan                    { return p.do(job.Release) }

func (p *plan) unreliableNetwork() *plan {
	return p.lossPercent(10).delayUpTo(30 * ms).lateReplyPercent(30)
}

func (p *plan) endFaults() *plan {
	return p.lossPercent(off).delayUpTo(off).lateReplyPercent(off).heal().restart(everyone)
}

// reorderRequests delays the requests of about one heartbeat, so that they arrive after many later ones.
func (p *plan) reorderRequests() *plan {
	const delay = 1200 * ms
	p.loadEvery(50*ms).delayUpTo(delay).wait(100*ms, 160*ms)
	return p.delayUpTo(off).wait(delay, delay).loadEvery(off)
}

// stallWhileCuttingOff delays random goroutines under load, and cuts off each set of servers for a while.
func (p *plan) stallWhileCuttingOff(sets ...int) {
	p.stallPercent(20).loadEvery(50 * ms)
	for _, servers := range sets {
		p.cutOff(servers).wait(1000*ms, 1600*ms).heal().wait(500*ms, 800*ms)
	}
	const untilStallsEnd = 700 * ms
	p.stallPercent(off).loadEvery(off).wait(untilStallsEnd, untilStallsEnd).expectCommit()
}

// enqueue gives a clerk operations, which it performs in order while the test goes on.
func (p *plan) enqueue(clerk int, ops ...job.Op) *plan {
	for _, op := range ops {
		p.set(op, clerk)
	}
	return p
}

// complete is like enqueue, but waits until the clerk has finished these and all its earlier operations.
func (p *plan) complete(clerk int, ops ...job.Op) *plan {
	return p.enqueue(clerk, ops...).set(job.Await, clerk)
}

// awaitEntry waits until a leader has appended an entry for a request of a clerk.
func (p *plan) awaitEntry(clerk int) *plan { return p.set(job.Started, clerk) }

// begin lets c1 start an operation, and waits for its entry.
func (p *plan) begin(op job.Op) *plan { return p.enqueue(c1, op).awaitEntry(c1) }

// reach connects a clerk to these servers only. cutOff and heal do not affect clerks.
func (p *plan) reach(clerk, servers int) *plan {
	return p.add(job.Step{Op: job.Reach, N: clerk, Servers: servers, FromLeader: true})
}

func (p *plan) awaitFailedRPC() *plan   { return p.wait(105*ms, 120*ms) }
func (p *plan) awaitReplication() *plan { return p.wait(150*ms, 200*ms) }
func (p *plan) awaitHeartbeats() *plan  { return p.wait(300*ms, 400*ms) }

// loseReply gets an operation of c1 into the log, and then disconnects c1, which keeps retrying.
func (p *plan) loseReply(op job.Op) *plan { return p.begin(op).reach(c1, nobody).awaitFailedRPC() }

// reconnect lets the retry of c1 arrive, and then reads the key, which shows a write that took effect twice.
func (p *plan) reconnect() *plan { return p.reach(c1, everyone).complete(c1, job.Get) }

// settle ends the load and the loss, waits for all clerks, and reads the key.
func (p *plan) settle() *plan {
	return p.loadEvery(off).lossPercent(off).delayUpTo(off).do(job.Agree)
}

// crowd lets all clerks start some operations at once, and then random ones: first without lost
// messages, and then with them.
func (p *plan) crowd(ops ...job.Op) {
	round := func(percent int, delay time.Duration) {
		p.lossPercent(percent).delayUpTo(delay)
		for clerk := range job.Clerks {
			p.enqueue(clerk, ops...)
		}
		p.loadEvery(30*ms).wait(800*ms, 1200*ms).settle()
	}
	round(off, off)
	round(10, 20*ms)
}

// interrupt lets c1 start an operation, and cuts it off with the loss of a request or a reply.
func (p *plan) interrupt(loss, op job.Op) *plan { return p.set(loss, c1).begin(op).awaitFailedRPC() }
