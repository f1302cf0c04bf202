package probe

import (
	"fmt"
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

const (
	pollEvery    = 50 * time.Millisecond
	firstCommand = 101
)

var lastCommand = firstCommand - 1 // guarded by mu; only the driver writes it

// startResult is the result of a successful Start.
type startResult struct{ server, index int }

var startResults = map[int]startResult{} // by command; guarded by mu

// driver performs the steps of one of our tests.
type driver struct {
	workload
	net          *Network
	nodes        []*node // nil while a server is down
	persisters   []reflect.Value
	unreachable  []int // for each server, the set of those that it cannot reach
	loadInterval time.Duration
	nextLoad     time.Duration
	leader       int // the last known one
	highestTerm  int // the highest in the last call of leaders
}

func drive() {
	n := thisJob.Servers
	d := &driver{net: MakeNetwork(), nodes: make([]*node, n), persisters: make([]reflect.Value, n), unreachable: make([]int, n)}
	d.random = rng(splitMix(thisJob.Seed + 1))
	d.versions = map[string]int{}
	if !thisJob.Service {
		d.net.timeout = time.Second
	}
	for i := range n {
		if thisJob.Single {
			d.startSingle() // its node stays nil, so that no step treats it as a Raft
		} else {
			d.persisters[i] = makePersister.Call(nil)[0]
			d.restart(i)
		}
	}
	for _, s := range thisJob.Steps {
		d.perform(s)
		d.wait(s.Then + 7*time.Microsecond)
	}
	stallPercent.Store(0) // a reduced run may lack this step
	for i := range n {
		d.crash(i)
	}
}

func (d *driver) perform(s job.Step) {
	set := s.Servers
	if n := len(d.nodes); s.FromLeader {
		d.pollLeaders(d.nodes)
		set &= 1<<n - 1
		set = set<<d.leader | set>>(n-d.leader)
	}
	if s.Op >= job.Get || s.Op == job.Agree && thisJob.Service {
		d.performForService(s, set)
		return
	}
	switch s.Op {
	case job.Elect, job.Agree:
		d.expectProgress(s.Op == job.Agree)
	case job.Submit:
		for range s.N {
			d.submit(d.nodes)
		}
	case job.Load:
		d.loadInterval = time.Duration(s.N) * time.Millisecond
	case job.Loss, job.Delay, job.Late:
		d.configureNetwork(s)
	case job.Stall:
		stallPercent.Store(int32(s.N))
	case job.Hold:
		d.holdReplies(time.Duration(s.N) * time.Millisecond)
	case job.Reelect:
		d.reelect()
	case job.Release:
		d.releaseReplies()
	case job.Stay:
		d.expectStableLeader(time.Duration(s.N) * time.Millisecond)
	case job.Trimmed:
		d.expectSmallLogs()
	case job.AtVote:
		d.crashAfter(tape.RequestVote)
	case job.AtAck:
		d.crashAfter(tape.AppendEntries)
	default:
		for i := range d.nodes {
			d.performOnServer(s, i, set)
		}
		d.updateLinks()
	}
}

func (d *driver) configureNetwork(s job.Step) {
	defer locked()()
	switch s.Op {
	case job.Loss:
		d.net.lossPerMillion = s.N
	case job.Delay:
		d.net.maxDelay = time.Duration(s.N) * time.Millisecond
	case job.Late:
		d.net.latePercent = s.N
	}
}

// performOnServer performs the part of a step that concerns server i.
func (d *driver) performOnServer(s job.Step, i, set int) {
	switch chosen := set>>i&1 == 1; {
	case s.Op == job.Heal:
		d.unreachable[i] = 0
	case s.Op == job.Split && chosen:
		d.unreachable[i] |= ^set
	case s.Op == job.Split:
		d.unreachable[i] |= set
	case !chosen:
	case s.Op == job.Cut:
		d.unreachable[i] |= s.N
	case s.Op == job.Crash:
		d.crash(i)
	case s.Op == job.Restart:
		d.restart(i)
	case d.nodes[i] != nil:
		defer locked()()
		if s.Op == job.Pause && d.nodes[i].paused.CompareAndSwap(nil, new(make(chan struct{}))) {
			emit(tape.Event{Kind: tape.Pause, Server: i, N: 1})
		} else if s.Op == job.Resume && d.nodes[i].resume() {
			emit(tape.Event{Kind: tape.Pause, Server: i})
		}
	}
}

func (d *driver) reaches(from, to int) bool { return from == to || d.unreachable[from]>>to&1 == 0 }

func (d *driver) updateLinks() {
	for i := range d.nodes {
		for k := range d.nodes {
			d.net.Enable([2]int{i, k}, d.reaches(i, k))
		}
	}
}

func (d *driver) restart(i int) {
	if d.nodes[i] != nil {
		return
	}
	peers := make([]*ClientEnd, len(d.nodes))
	for k := range peers {
		peers[k] = d.net.MakeEnd([2]int{i, k})
		d.net.Connect([2]int{i, k}, job.Name(k))
	}
	d.updateLinks()
	start := startNode
	if thisJob.Service {
		start = startService
	}
	d.nodes[i] = start(i, peers, d.persisters[i])
	s := MakeServer()
	s.AddService(MakeService(d.nodes[i].raft))
	for _, object := range d.nodes[i].rpcObjects {
		s.AddService(MakeService(object))
	}
	d.net.AddServer(job.Name(i), s)
}

func (d *driver) crash(i int) {
	n := d.nodes[i]
	if n == nil {
		return
	}
	d.net.DeleteServer(job.Name(i))
	d.nodes[i], d.persisters[i] = nil, copyPersister(d.persisters[i])
	for _, object := range n.rpcObjects {
		if r, ok := object.(interface{ Kill() }); ok && !(thisJob.Service && Processes) {
			callOrReportDeadlock(i, "Kill", r.Kill)
		}
	}
}

// crashAfter restarts the next server that makes a promise, before a later write can save it.
func (d *driver) crashAfter(rpc tape.RPC) {
	promised := make(chan int, 1)
	mu.Lock()
	var repeat func()
	d.net.onAcceptedRequest = func(c *call, reply reflect.Type) {
		if c.request.RPC == rpc && (rpc == tape.RequestVote || c.request.Count() > 0) {
			d.net.onAcceptedRequest = nil
			repeat = func() { c.call(c.method, c.args.Interface(), reflect.New(reply).Interface(), site{}, true) }
			afterDelay(time.Microsecond, func() { promised <- c.receiverID })
		}
	}
	mu.Unlock()
	if rpc == tape.AppendEntries {
		d.submit(d.nodes)
	}
	select {
	case i := <-promised:
		d.crash(i)
		d.restart(i)
		if rpc == tape.RequestVote { // a duplicate of the request shows whether the server would vote anew
			Println("the network delivers a duplicate of the vote request to", job.Name(i))
			go repeat()
			time.Sleep(4 * baseLatency)
		}
	case <-time.After(3 * time.Second):
	}
}

// wait lets time pass, and submits the commands of the load.
func (d *driver) wait(length time.Duration) {
	end := now() + length
	for d.loadInterval > 0 && d.nextLoad < end {
		time.Sleep(d.nextLoad - now())
		if thisJob.Service {
			d.enqueueRandomOperation()
		} else {
			d.submit(d.nodes)
		}
		d.nextLoad = now() + d.loadInterval + 13*time.Microsecond
	}
	time.Sleep(end - now())
}

func (n *node) active() bool { return n != nil && n.paused.Load() == nil }

func (n *node) state() (term int, leads bool) {
	callOrReportDeadlock(n.id, "GetState", func() { term, leads = n.raft.GetState() })
	return term, leads
}

// pollLeaders returns the nodes that claim to lead.
func (d *driver) pollLeaders(among []*node) (list []*node) {
	highest := tape.None
	d.highestTerm = 0
	for _, n := range among {
		if !n.active() {
			continue
		}
		term, leads := n.state()
		d.highestTerm = max(d.highestTerm, term)
		if !leads {
			continue
		}
		if term == highest {
			time.Sleep(time.Second) // their heartbeats give the judge better evidence
			failAfterStep(job.Finding{Rule: "election safety", Section: "§5.2", NamesServer: true, Text: fmt.Sprintf(
				"GetState of both %s and %s has reported a leader of term %d.", job.Name(d.leader), job.Name(n.id), term)})
		}
		list = append(list, n)
		if term > highest {
			highest, d.leader = term, n.id
		}
	}
	return list
}

// submit gives each leader a new command, and reports whether one accepted it.
func (d *driver) submit(among []*node) (accepted bool) {
	for _, n := range d.pollLeaders(among) {
		mu.Lock()
		lastCommand++
		mu.Unlock()
		callOrReportDeadlock(n.id, "Start", func() {
			if index, _, ok := n.raft.Start(lastCommand); ok {
				defer locked()()
				accepted, startResults[lastCommand] = true, startResult{n.id, index}
			}
		})
	}
	return accepted
}
