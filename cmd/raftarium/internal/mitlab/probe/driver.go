package probe

import (
	"cmp"
	"reflect"
	"strconv"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The driver runs our own tests. It starts the servers and performs the job's steps in order; job.Op describes each
// kind. Unlike a scheduler step, a test step can take seconds. The driver delegates to three parts:
//
//	testCluster    the servers and their network: commands, crashes, pauses and partitions (testcluster.go)
//	expectations   what we require of a Raft (expect.go)
//	workload       issuing clerk operations (workload.go) and waiting for them (await.go)
//
// Our tests have only one Raft group, so a server's ID equals its global ID, and the driver and the stalls use them
// interchangeably. A test with several groups would have to distinguish them.

const (
	// pollEvery is the driver's polling interval.
	pollEvery = 50 * time.Millisecond
	// firstCommand is the first command that the driver passes to Start. Later commands count up from it.
	firstCommand = 101
)

// commandTable tracks the commands that the driver has passed to Start.
type commandTable struct {
	last int // the latest command; only the driver writes it, and may read it without mu
	// highestSent is an upper bound on the commands that requests have carried.
	highestSent int
	sawEntries  bool                // some AppendEntries had a readable field for its entries
	unapplied   map[int]startResult // commands accepted by a leader but not yet applied anywhere
	// firstApply, unless it's nil, is closed when the next of those commands is applied.
	firstApply chan struct{}
}

// startResult records which leader accepted a command, and at what index.
type startResult struct{ server, index int }

// commands is guarded by mu.
var commands = commandTable{last: firstCommand - 1, unapplied: map[int]startResult{}}

// noteRequest updates highestSent for a Raft request. m is the decoded form of args. The caller holds mu.
func (c *commandTable) noteRequest(m *tape.Message, args reflect.Value) {
	hasReadableEntries := m.RPC == tape.AppendEntries && layoutOf(pointee(args.Type())).has(job.Log)
	c.sawEntries = c.sawEntries || hasReadableEntries
	if m.RPC == tape.RequestVote || (hasReadableEntries && m.Count() == 0) {
		return
	}

	// Commands increase along the log, so the last entry's is the highest.
	command, err := strconv.Atoi(m.Last)
	isOurs := err == nil && firstCommand <= command && command <= c.last
	if !isOurs { // a snapshot, a no-op, or a request that the probe cannot read
		command = c.last
	}
	c.highestSent = max(c.highestSent, command)
}

// noteApply removes command from unapplied, and returns its entry there, if any. The caller holds mu.
func (c *commandTable) noteApply(command int) (start startResult, isFirst bool) {
	start, isFirst = c.unapplied[command]
	delete(c.unapplied, command)
	if isFirst && c.firstApply != nil {
		close(c.firstApply)
		c.firstApply = nil
	}
	return start, isFirst
}

// driver holds the state of one of our tests. Only the test's goroutine uses it and its parts, except where workload's
// field comments say otherwise.
type driver struct {
	cluster  *testCluster
	expect   *expectations
	workload *workload

	loadInterval time.Duration // time between background commands, or 0 for no load
	nextLoad     time.Duration // when the next background command is due
}

// drive performs one of our tests.
func drive() {
	d := newDriver()
	for id := range d.cluster.nodes {
		if thisJob.Single {
			d.cluster.startSingle() // its node stays nil, so that no step treats it as a Raft
		} else {
			d.cluster.persisters[id] = student.makePersister.Call(nil)[0]
			d.cluster.restart(id)
		}
	}

	for _, step := range thisJob.Steps {
		recordRemark(job.StepRemark) // so that a report can say how far a run got
		d.perform(step)
		d.wait(step.Then + 7*time.Microsecond) // the odd offset keeps the next step from coinciding with timers
	}

	stalls.percent.Store(0) // a reduced test may lack the step that ends the stalls
	checkForDeadlocks()
	for id := range d.cluster.nodes {
		d.cluster.crash(id)
	}
}

func newDriver() *driver {
	cluster := newTestCluster()
	expect := &expectations{cluster: cluster}
	return &driver{
		cluster:  cluster,
		expect:   expect,
		workload: &workload{cluster: cluster, expect: expect, random: rng(splitMix(thisJob.Seed + 1)), versions: map[string]int{}},
	}
}

func (d *driver) perform(step job.Step) {
	chosen := d.cluster.serversOf(step)
	onlyForService := step.Op >= job.Get // any new Raft-only job.Op must be declared before job.Get
	if onlyForService || (step.Op == job.Agree && thisJob.Service) {
		d.workload.performForService(step, chosen)
		return
	}

	millis := time.Duration(step.N) * time.Millisecond
	switch step.Op {
	case job.Elect:
		d.expect.performProgress(step, leaderOnly)
	case job.Agree:
		d.expect.performProgress(step, leaderAndCommit)
	case job.Stay:
		d.expect.expectStableLeader(millis)
	case job.Trimmed:
		d.expect.expectSmallLogs()
	case job.Submit:
		for range step.N {
			d.cluster.submit(d.cluster.nodes)
		}
	case job.Load:
		d.loadInterval = millis
	case job.Loss, job.Delay, job.Late:
		d.cluster.configureNetwork(step)
	case job.Stall:
		stalls.percent.Store(int32(step.N))
	case job.Hold:
		d.cluster.holdReplies(millis)
	case job.Reelect:
		d.cluster.reelect()
	case job.Release:
		d.cluster.releaseMessages()
	case job.Mark:
		d.cluster.mark(chosen)
	case job.Favor:
		d.cluster.favor(millis)
	case job.KeepLog:
		d.cluster.stopSnapshots(chosen)
	case job.AtApply:
		d.awaitFirstApply(chosen)
	case job.HoldAcks:
		d.cluster.holdAcknowledgements()
	case job.SplitVote:
		d.cluster.holdVotes()
		d.cluster.releaseMessages()
	case job.HoldVotes:
		d.cluster.holdVotes()
	case job.Compact:
		d.expect.commitUntilSnapshot()
	case job.AtSaves:
		d.crashAfterSaves(millis)
	case job.AtVote:
		d.cluster.crashAfter(tape.RequestVote)
	case job.AtAck:
		d.cluster.crashAfter(tape.AppendEntries)
	default:
		for id := range d.cluster.nodes {
			d.cluster.performOnServer(step, id, chosen)
		}
		d.cluster.updateLinks()
	}
}

// awaitFirstApply waits up to a second for any server to apply a command that none has applied before, and keeps
// submitting the background load. It returns at that exact time, so that the next job.Step can act before the servers
// repair or save anything. Until then, it stalls the saves of the chosen servers, a bitmask.
func (d *driver) awaitFirstApply(chosen int) {
	const limit = time.Second
	for id, n := range d.cluster.nodes {
		if n != nil && inSet(chosen, id) {
			n.stallsSaves.Store(true)
			defer n.stallsSaves.Store(false)
		}
	}

	applied := make(chan struct{})
	mu.Lock()
	commands.firstApply = applied
	mu.Unlock()

	for deadline := now() + limit; now() < deadline; {
		if d.loadInterval > 0 {
			d.cluster.submit(d.cluster.nodes)
		}
		select {
		case <-applied:
			return
		case <-time.After(cmp.Or(d.loadInterval, limit)):
		}
	}
}

// crashAfterSaves waits for the given time, in which servers crash right after some of their saves. It restarts them
// within pollEvery.
func (d *driver) crashAfterSaves(length time.Duration) {
	end := now() + length
	for now() < end {
		setSaveCrashes(d.cluster)
		d.wait(pollEvery)
		setSaveCrashes(nil) // so that no server is left half crashed when the step ends

		for id, n := range d.cluster.nodes {
			if n != nil && n.crashed.Load() {
				d.cluster.crash(id)
				d.cluster.restart(id)
			}
		}
	}
}

// wait lets virtual time pass while submitting the background load.
func (d *driver) wait(length time.Duration) {
	end := now() + length
	for d.loadInterval > 0 && d.nextLoad < end {
		time.Sleep(d.nextLoad - now())
		if thisJob.Service {
			d.workload.enqueueRandomOperation()
		} else {
			d.cluster.submit(d.cluster.nodes)
		}
		d.nextLoad = now() + d.loadInterval + 13*time.Microsecond // odd, so that the load drifts against the heartbeats
	}
	time.Sleep(end - now())
}
