package probe

import (
	"reflect"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file has the driver's steps that cause and repair faults.

// configureNetwork performs job.Loss, job.Delay or job.Late.
func (d *driver) configureNetwork(step job.Step) {
	mu.Lock()
	defer mu.Unlock()
	switch step.Op {
	case job.Loss:
		d.net.lossPerMillion = step.N
	case job.Delay:
		d.net.maxDelay = time.Duration(step.N) * time.Millisecond
	case job.Late:
		d.net.latePercent = step.N
	}
}

// performOnServer performs the part of a step that concerns one server. chosen is the bit set of the servers that
// the step names. Changed links take effect at the next updateLinks.
func (d *driver) performOnServer(step job.Step, id, chosen int) {
	if step.Op == job.Heal {
		d.unreachable[id] = 0
		return
	}
	if !inSet(chosen, id) {
		if step.Op == job.Split {
			d.unreachable[id] |= chosen
		}
		return
	}

	switch step.Op {
	case job.Split:
		d.unreachable[id] |= ^chosen
	case job.Cut:
		d.unreachable[id] |= step.N
	case job.Crash:
		d.crash(id)
	case job.Restart:
		d.restart(id)
	default:
		if n := d.nodes[id]; n != nil {
			n.pauseOrResume(step.Op)
		}
	}
}

// pauseOrResume performs job.Pause or job.Resume. It ignores other steps, and those that change nothing.
func (n *node) pauseOrResume(op job.Op) {
	mu.Lock()
	defer mu.Unlock()
	if op == job.Pause && n.pause() {
		emit(tape.Event{Kind: tape.Pause, Server: n.id, N: 1})
	}
	if op == job.Resume && n.resume() {
		n.delayedUntil = max(n.delayedUntil, now())
		emit(tape.Event{Kind: tape.Pause, Server: n.id, N: 0})
	}
}

// reaches reports whether the link from one server to another is intact.
func (d *driver) reaches(from, to int) bool { return from == to || !inSet(d.unreachable[from], to) }

// endName returns the driver's name for the end from one server to another.
func endName(from, to int) any { return [2]int{from, to} }

// updateLinks enables or disables each end between the servers, according to d.unreachable.
func (d *driver) updateLinks() {
	for from := range d.nodes {
		for to := range d.nodes {
			d.net.Enable(endName(from, to), d.reaches(from, to))
		}
	}
}

// restart starts a server from its Persister, unless it is running.
func (d *driver) restart(id int) {
	if d.nodes[id] != nil {
		return
	}
	peers := make([]*ClientEnd, len(d.nodes))
	for peer := range peers {
		peers[peer] = d.net.MakeEnd(endName(id, peer))
		d.net.Connect(endName(id, peer), job.Name(peer))
	}
	d.updateLinks()

	var n *node
	if thisJob.Service {
		n = startService(id, peers, d.persisters[id])
	} else {
		n = startNode(id, peers, d.persisters[id])
	}
	d.nodes[id] = n

	server := MakeServer()
	server.AddService(MakeService(n.raft))
	for _, object := range n.rpcObjects {
		server.AddService(MakeService(object))
	}
	d.net.AddServer(job.Name(id), server)
}

// crash stops a server as the course's tester does, unless it is down.
func (d *driver) crash(id int) {
	n := d.nodes[id]
	if n == nil {
		return
	}
	d.net.DeleteServer(job.Name(id))
	d.nodes[id] = nil
	d.persisters[id] = copyPersister(d.persisters[id])

	if thisJob.Service && Processes { // that tester ends the process, and does not call Kill
		return
	}
	for _, object := range n.rpcObjects {
		if killable, ok := object.(interface{ Kill() }); ok {
			callOrReportDeadlock(id, "Kill", killable.Kill)
		}
	}
}

// copyPersister returns a Persister with the same contents, which the crashed server cannot write to.
func copyPersister(persister reflect.Value) reflect.Value {
	for _, name := range []string{"Copy", "Checkpoint"} {
		if method := persister.MethodByName(name); method.IsValid() {
			return method.Call(nil)[0]
		}
	}
	Refuse("The Persister has no method Copy or Checkpoint. Restore the course's persister.go.")
	return persister
}

// crashAfter crashes and restarts the next server that grants a vote or acknowledges entries, as rpc selects.
// It does so directly after the reply, so that the server loses whatever it has not saved before replying.
// It returns without a crash if no such reply is sent within 3 s. The callback may then still run once, without effect.
func (d *driver) crashAfter(rpc tape.RPC) {
	replier := make(chan int, 1)
	var repeatRequest func()

	mu.Lock()
	d.net.onAcceptedRequest = func(c *call, replyType reflect.Type) {
		isHeartbeat := c.request.RPC == tape.AppendEntries && c.request.Count() == 0
		if c.request.RPC != rpc || isHeartbeat {
			return
		}
		voter := incarnationAt(c.address())
		if c.mayBePreVote() && !voter.hasVotedFor(c.sender.id, c.request.Term) { // a pre-vote leaves nothing to save
			return
		}
		d.net.onAcceptedRequest = nil
		repeatRequest = func() { c.roundTrip(c.method, c.args.Interface(), reflect.New(replyType).Interface(), site{}, true) }
		afterDelay(time.Microsecond, func() { replier <- c.receiverID })
	}
	mu.Unlock()

	if rpc == tape.AppendEntries {
		d.submit(d.nodes)
	}
	select {
	case id := <-replier:
		d.crash(id)
		d.restart(id)
		if rpc == tape.RequestVote { // a duplicate of the request shows whether the server would vote anew
			Println("the network delivers a duplicate of the vote request to", job.Name(id))
			go repeatRequest()
			time.Sleep(4 * baseLatency) // the longest round trip
		}
	case <-time.After(3 * time.Second):
	}
}

// hasVotedFor reports whether the last recorded state of a server has a vote. inc may be nil. The caller holds mu.
func (inc *incarnation) hasVotedFor(candidate, term int) bool {
	return inc != nil && inc.reader.last != nil && inc.reader.last.Vote == candidate && inc.reader.last.Term == term
}
