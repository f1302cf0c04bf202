package mitlab

import (
	"math/rand/v2"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/script"
)

// plan builds the steps of one of our tests, for the probe to perform later. Its methods append steps and can be
// chained.
//
// A printed replay command refers to a seed and step numbers, so add new steps and random draws only at the end of a
// test. The number of steps must not depend on the cluster size, which reduction changes.
type plan struct {
	servers int
	random  *rand.Rand
	steps   []job.Step
}

// testSteps returns the steps of the named test.
func testSteps(test string, cfg script.Config) []job.Step {
	p := &plan{servers: cfg.Servers, random: rand.New(rand.NewPCG(cfg.Seed, 0))}
	if test == stickyClerkRun {
		strandClerks(p)
		return p.steps
	}
	for _, t := range allTests() {
		if t.Name == test {
			t.addSteps(p)
			return p.steps
		}
	}
	p.randomRun(cfg)
	return p.steps
}

const ms = time.Millisecond

// A server set is a bitmask of positions. Position 0 is the last known leader when the step begins, and the other
// servers follow it, wrapping around. If S4 leads five servers, positions 0 to 4 are S4, S5, S1, S2 and S3.
const (
	nobody   = 0
	leader   = 1 << 0
	follower = 1 << 1
	everyone = 1<<script.MaxServers - 1
)

// span returns the set of count positions starting at first. The probe ignores positions beyond the cluster.
func span(first, count int) int { return (1<<count - 1) << first }

func allBut(servers int) int { return everyone &^ servers }

// minoritySize is the size of the largest minority: 2 of 5 or 6 servers.
func (p *plan) minoritySize() int { return (p.servers - 1) / 2 }

func (p *plan) minorityWithLeader() int  { return span(0, p.minoritySize()) }
func (p *plan) minorityOfFollowers() int { return span(1, p.minoritySize()) }
func (p *plan) randomServers() int       { return p.random.IntN(everyone) }

// between returns a random number in [lo, hi].
func (p *plan) between(lo, hi int) int { return lo + p.random.IntN(hi-lo+1) }

func (p *plan) add(steps ...job.Step) *plan {
	p.steps = append(p.steps, steps...)
	return p
}

// do, set and on append a step that takes no argument, a number and a server set, respectively.
func (p *plan) do(op job.Op) *plan         { return p.add(job.Step{Op: op}) }
func (p *plan) set(op job.Op, n int) *plan { return p.add(job.Step{Op: op, N: n}) }
func (p *plan) on(op job.Op, servers int) *plan {
	return p.add(job.Step{Op: op, Servers: servers, FromLeader: true})
}

// wait pauses for a random whole number of milliseconds in [lo, hi].
func (p *plan) wait(lo, hi time.Duration) *plan {
	millis := p.between(int(lo/ms), int(hi/ms))
	return p.add(job.Step{Op: job.Wait, Then: time.Duration(millis) * ms})
}

// The expect steps fail the test unless a connected majority elects a leader or applies a new command.

func (p *plan) expectLeader() *plan { return p.do(job.Elect) }
func (p *plan) expectCommit() *plan { return p.do(job.Agree) }

// The await steps wait in the same way, but the test continues if they time out.

func (p *plan) awaitLeader() *plan { return p.add(job.Step{Op: job.Elect, Optional: true}) }
func (p *plan) awaitCommit() *plan { return p.add(job.Step{Op: job.Agree, Optional: true}) }

// awaitApply waits, at most a second, for the instant at which a command is first applied on any server.
func (p *plan) awaitApply() *plan { return p.do(job.AtApply) }

// awaitApplyBeforeSave is like awaitApply, but meanwhile it stalls the servers' goroutines that are about to save.
func (p *plan) awaitApplyBeforeSave(servers int) *plan { return p.on(job.AtApply, servers) }

// These steps take no time. cutOff partitions the given servers from the rest until heal.

func (p *plan) submit(commands int) *plan { return p.set(job.Submit, commands) }
func (p *plan) cutOff(servers int) *plan  { return p.on(job.Split, servers) }
func (p *plan) heal() *plan               { return p.do(job.Heal) }
func (p *plan) crash(servers int) *plan   { return p.on(job.Crash, servers) }
func (p *plan) restart(servers int) *plan { return p.on(job.Restart, servers) }
func (p *plan) rebootAll() *plan          { return p.crash(everyone).restart(everyone) }

// off disables any of the following settings, which otherwise last until the test ends.
const off = 0

func (p *plan) loadEvery(d time.Duration) *plan { return p.set(job.Load, int(d/ms)) }
func (p *plan) delayUpTo(d time.Duration) *plan { return p.set(job.Delay, int(d/ms)) }
func (p *plan) lossPercent(n int) *plan         { return p.set(job.Loss, n*1_000_000/100) }
func (p *plan) lateReplyPercent(n int) *plan    { return p.set(job.Late, n) }
func (p *plan) stallPercent(n int) *plan        { return p.set(job.Stall, n) }

// holdReplies intercepts the replies sent to the leader during the next d, and holds them until release. It also marks
// the leader, so that reelect can let it win another term.
func (p *plan) holdReplies(d time.Duration) *plan { return p.set(job.Hold, int(d/ms)) }
func (p *plan) markLeader() *plan                 { return p.holdReplies(0) }
func (p *plan) reelect() *plan                    { return p.do(job.Reelect) }
func (p *plan) release() *plan                    { return p.do(job.Release) }

// favor waits for d, and meanwhile drops all requests except the marked server's.
func (p *plan) favor(d time.Duration) *plan { return p.set(job.Favor, int(d/ms)) }

func (p *plan) unreliableNetwork() *plan {
	return p.lossPercent(10).delayUpTo(30 * ms).lateReplyPercent(30)
}

func (p *plan) endFaults() *plan {
	return p.lossPercent(off).delayUpTo(off).lateReplyPercent(off).heal().restart(everyone)
}

// reorderRequests delays about one heartbeat's worth of requests, so that many later ones overtake them.
func (p *plan) reorderRequests() *plan {
	const delay = 1200 * ms
	p.loadEvery(50*ms).delayUpTo(delay).wait(100*ms, 160*ms)
	return p.delayUpTo(off).wait(delay, delay).loadEvery(off)
}

// crashAfterSaves cuts off a follower under load, and then lets it catch up. Throughout, servers crash right after
// some of their saves, and restart.
func (p *plan) crashAfterSaves(loadInterval time.Duration) *plan {
	const cutOffMillis, healedMillis = 2000, 700
	p.loadEvery(loadInterval).cutOff(follower).set(job.AtSaves, cutOffMillis)
	return p.heal().set(job.AtSaves, healedMillis).loadEvery(off)
}

// stallWhileCuttingOff delays random goroutines and services under load, and cuts off each set of servers for a while.
func (p *plan) stallWhileCuttingOff(sets ...int) {
	p.stallPercent(20).loadEvery(50 * ms)
	for _, servers := range sets {
		p.cutOff(servers).wait(1000*ms, 1600*ms).heal().wait(500*ms, 800*ms)
	}
	const untilStallsEnd = 700 * ms
	p.stallPercent(off).loadEvery(off).wait(untilStallsEnd, untilStallsEnd).expectCommit()
}

// enqueue queues operations for a clerk, which performs them in order while the test continues.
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

// awaitEntry waits until a leader has appended an entry for the clerk's request.
func (p *plan) awaitEntry(clerk int) *plan { return p.set(job.Started, clerk) }

// begin has c1 start an operation, and waits for its entry.
func (p *plan) begin(op job.Op) *plan { return p.enqueue(c1, op).awaitEntry(c1) }

// connectClerk connects a clerk to the given servers only. cutOff and heal don't affect clerks.
func (p *plan) connectClerk(clerk, servers int) *plan {
	return p.add(job.Step{Op: job.Reach, N: clerk, Servers: servers, FromLeader: true})
}

// awaitFailedRPC and the next two waits rely on two timings: a disconnected clerk's RPC fails within 100 ms, and that
// is also the usual heartbeat interval.
func (p *plan) awaitFailedRPC() *plan   { return p.wait(105*ms, 120*ms) }
func (p *plan) awaitReplication() *plan { return p.wait(150*ms, 200*ms) }
func (p *plan) awaitHeartbeats() *plan  { return p.wait(300*ms, 400*ms) }

// loseReply gets c1's operation into the log and then disconnects c1, which keeps retrying.
func (p *plan) loseReply(op job.Op) *plan {
	return p.begin(op).connectClerk(c1, nobody).awaitFailedRPC()
}

// reconnect lets c1's retry through, and then reads the key to expose a write that took effect twice.
func (p *plan) reconnect() *plan { return p.connectClerk(c1, everyone).complete(c1, job.Get) }

// settle turns off the load, loss and delay, waits for all clerks, and reads the key.
func (p *plan) settle() *plan {
	return p.loadEvery(off).lossPercent(off).delayUpTo(off).do(job.Agree)
}

// runAllClerks has all clerks run ops concurrently, followed by random operations. It does so first on a reliable
// network and then on a lossy one.
func (p *plan) runAllClerks(ops ...job.Op) {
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

// interrupt has c1 start op, and disconnects it once its request or reply is lost. loss is job.LoseRequest or
// job.LoseReply.
func (p *plan) interrupt(loss, op job.Op) *plan { return p.set(loss, c1).begin(op).awaitFailedRPC() }
