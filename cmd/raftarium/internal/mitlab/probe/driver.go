package probe

import (
	"fmt"
	"reflect"
	"strconv"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The driver is the tester of our own tests. It starts the servers, and performs the steps of the job one after
// the other. job.Op describes each kind of step. These steps of a test are not those of the scheduler: one of them
// can take seconds. The driver's methods are in several files:
//
//	driver.go      the loop over the steps, and the commands for Raft
//	faults.go      crashes, pauses, partitions and a bad network
//	replyhold.go   replies that arrive in a later term
//	expect.go      the requirements on a Raft
//	workload.go    the operations of clerks
//	await.go       the waits for these operations
//	single.go      the server without Raft
//
// Our tests have only one Raft group. So the ID of a server is also its global ID, and the driver and the stalls
// use one for the other. A test of ours with several groups would have to tell them apart.

const (
	// pollEvery is the interval at which the driver checks a condition that it waits for.
	pollEvery = 50 * time.Millisecond
	// firstCommand is the first command that the driver gives to Start. Each further one is higher by 1.
	firstCommand = 101
)

// commandTable has the commands that the driver has given to Start.
type commandTable struct {
	last int // the latest one; only the driver writes it, so it may read it without mu
	// highestSent is the highest one that a request may have contained. It is too high rather than too low.
	highestSent int
	unapplied   map[int]startResult // those that a leader has accepted, and no server has applied yet
}

// startResult says at which index a leader has accepted a command.
type startResult struct{ server, index int }

// commands is guarded by mu.
var commands = commandTable{last: firstCommand - 1, unapplied: map[int]startResult{}}

// noteRequest updates highestSent for a request between two servers. args has its arguments, and m their meaning.
// The caller holds mu.
func (c *commandTable) noteRequest(m *tape.Message, args reflect.Value) {
	hasReadableEntries := m.RPC == tape.AppendEntries && layoutOf(pointee(args.Type())).has(job.Log)
	if m.RPC == tape.RequestVote || (hasReadableEntries && m.Count() == 0) {
		return
	}

	// The commands in a log increase, so the last entry has the highest one.
	command, err := strconv.Atoi(m.Last)
	isOurs := err == nil && firstCommand <= command && command <= c.last
	if !isOurs { // a snapshot, a no-op, or a request that the probe cannot read
		command = c.last
	}
	c.highestSent = max(c.highestSent, command)
}

// driver is the state of one of our tests. Its slices have an element for each server. Only the goroutine of
// the test uses it, except where the fields of workload say otherwise.
type driver struct {
	workload
	net         *Network
	nodes       []*node // nil while a server is down
	persisters  []reflect.Value
	unreachable []int // the bit set of the peers that a server cannot reach

	loadInterval time.Duration // the time between two commands of the background load, or 0 without load
	nextLoad     time.Duration // the time of its next command

	// pollLeaders sets these fields.
	leader      int // the ID of the last known leader
	highestTerm int // among the servers of the last poll
}

// drive performs one of our tests.
func drive() {
	d := newDriver()
	for id := range d.nodes {
		if thisJob.Single {
			d.startSingle() // its node stays nil, so that no step treats it as a Raft
		} else {
			d.persisters[id] = student.makePersister.Call(nil)[0]
			d.restart(id)
		}
	}

	for _, step := range thisJob.Steps {
		recordStepBegin()
		d.perform(step)
		d.wait(step.Then + 7*time.Microsecond) // the odd length keeps the next step off the instants of timers
	}

	stalls.percent.Store(0) // a reduced test may lack the step that ends the stalls
	checkForDeadlocks()
	for id := range d.nodes {
		d.crash(id)
	}
}

// recordStepBegin records the start of a step, so that a report can say how far a run has come.
func recordStepBegin() {
	mu.Lock()
	defer mu.Unlock()
	emit(tape.Event{Kind: tape.Remark, Server: tape.None, Text: job.StepRemark})
}

// newDriver returns a driver with a reliable network, on which all servers are down.
func newDriver() *driver {
	d := &driver{
		workload:    workload{random: rng(splitMix(thisJob.Seed + 1)), versions: map[string]int{}},
		net:         MakeNetwork(),
		nodes:       make([]*node, thisJob.Servers),
		persisters:  make([]reflect.Value, thisJob.Servers),
		unreachable: make([]int, thisJob.Servers),
	}
	if !thisJob.Service { // a clerk needs a short timeout, because it tries the servers one after the other
		d.net.timeout = time.Second
	}
	return d
}

// perform performs one step of the test.
func (d *driver) perform(step job.Step) {
	chosen := d.serversOf(step)
	onlyForService := step.Op >= job.Get // a new job.Op for Raft alone must therefore come before job.Get
	if onlyForService || (step.Op == job.Agree && thisJob.Service) {
		d.performForService(step, chosen)
		return
	}

	millis := time.Duration(step.N) * time.Millisecond
	switch step.Op {
	case job.Elect:
		d.performProgress(step, leaderOnly)
	case job.Agree:
		d.performProgress(step, leaderAndCommit)
	case job.Stay:
		d.expectStableLeader(millis)
	case job.Trimmed:
		d.expectSmallLogs()
	case job.Submit:
		for range step.N {
			d.submit(d.nodes)
		}
	case job.Load:
		d.loadInterval = millis
	case job.Loss, job.Delay, job.Late:
		d.configureNetwork(step)
	case job.Stall:
		stalls.percent.Store(int32(step.N))
	case job.Hold:
		d.holdReplies(millis)
	case job.Reelect:
		d.reelect()
	case job.Release:
		d.releaseReplies()
	case job.AtVote:
		d.crashAfter(tape.RequestVote)
	case job.AtAck:
		d.crashAfter(tape.AppendEntries)
	default:
		for id := range d.nodes {
			d.performOnServer(step, id, chosen)
		}
		d.updateLinks()
	}
}

// serversOf returns the servers that a step names, as a bit set of their IDs. Bits beyond the last server mean nothing.
func (d *driver) serversOf(step job.Step) int {
	if !step.FromLeader {
		return step.Servers
	}
	// Bit 0 stands for the leader, so the set is rotated by the leader's ID.
	d.pollLeaders(d.nodes)
	size := len(d.nodes)
	all := (1 << size) - 1
	set := step.Servers & all
	return (set << d.leader) | (set >> (size - d.leader))
}

// wait lets virtual time pass, and meanwhile submits the commands or operations of the background load.
func (d *driver) wait(length time.Duration) {
	end := now() + length
	for d.loadInterval > 0 && d.nextLoad < end {
		time.Sleep(d.nextLoad - now())
		if thisJob.Service {
			d.enqueueRandomOperation()
		} else {
			d.submit(d.nodes)
		}
		d.nextLoad = now() + d.loadInterval + 13*time.Microsecond // odd, so that the load drifts against the heartbeats
	}
	time.Sleep(end - now())
}

// pollLeaders calls GetState on some servers, and returns those that claim to lead, in any term. It skips servers
// that are down or paused. It ends the run if a leader has the same term as the newest leader that this poll has
// found before it.
func (d *driver) pollLeaders(among []*node) (leaders []*node) {
	leaderTerm := tape.None // the term of d.leader, once this poll has found a leader
	d.highestTerm = 0
	for _, n := range among {
		if !n.active() {
			continue
		}
		term, isLeader := n.state()
		d.highestTerm = max(d.highestTerm, term)
		if !isLeader {
			continue
		}

		if term == leaderTerm {
			failWithTwoLeaders(d.leader, n.id, term)
		}
		leaders = append(leaders, n)
		if term > leaderTerm {
			leaderTerm = term
			d.leader = n.id
		}
	}
	return leaders
}

// failWithTwoLeaders ends a run in which two servers claim to lead the same term.
func failWithTwoLeaders(first, second, term int) {
	mu.Lock()
	afterStep(func() {
		emit(tape.Event{Kind: tape.Remark, Server: first, N: term, Text: job.LeaderRemark})
		emit(tape.Event{Kind: tape.Remark, Server: second, N: term, Text: job.LeaderRemark})
	})
	mu.Unlock()

	// Their heartbeats give the judge better evidence. If none come, the judge dates the failure back to the remarks.
	time.Sleep(time.Second)
	failAfterStep(job.Finding{
		Rule:        "election safety",
		Section:     "§5.2",
		Text:        fmt.Sprintf("GetState of both %s and %s has reported a leader of term %d.", job.Name(first), job.Name(second), term),
		NamesServer: true,
	})
}

// submit gives a new command to each leader among some servers, and reports whether one has accepted it.
func (d *driver) submit(among []*node) (accepted bool) {
	for _, n := range d.pollLeaders(among) {
		mu.Lock()
		commands.last++
		command := commands.last
		mu.Unlock()

		callOrReportDeadlock(n.id, "Start", func() {
			index, _, isLeader := n.raft.Start(command)
			if !isLeader {
				return
			}
			accepted = true
			mu.Lock()
			defer mu.Unlock()
			commands.unapplied[command] = startResult{n.id, index}
		})
	}
	return accepted
}
