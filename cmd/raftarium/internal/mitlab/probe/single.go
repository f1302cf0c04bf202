package probe

import (
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The first key-value lab has a single server, which never crashes, and no Raft. Its only faults are lost
// messages. This file has the parts of the probe and of the driver that differ for that lab.

// bootSingle begins the incarnation of the single server. There is no Make, so the probe calls this function
// when the server joins the network, and treats it as a group of one. The caller holds mu.
func bootSingle(a address) {
	crashAt(a)
	ownEnd := &ClientEnd{net: a.net, serverName: a.name, enabled: true}
	inc := &incarnation{address: a, fitsOnTape: true, peers: []*ClientEnd{ownEnd}}
	inc.globalID = joinGroup(inc.peers, 0)
	inc.owner = goroutineOwner{labels: [][2]string{{"server", job.Label(inc.globalID)}}, incarnation: inc}
	servers.incarnations = append(servers.incarnations, inc)
	servers.running[inc.globalID] = inc

	emit(tape.Event{Kind: tape.Boot, Server: inc.globalID, N: 1})
	emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.SingleRemark})
}

// startSingle starts the server for our tests. The lab has no use for the parameters of StartKVServer, so they
// get empty values.
func (d *driver) startSingle() {
	var args []reflect.Value
	for t := range student.startServer.Type().Ins() {
		if t.Kind() == reflect.Pointer {
			args = append(args, reflect.New(t.Elem()))
		} else {
			args = append(args, reflect.Zero(t))
		}
	}

	server := MakeServer()
	callOrReportDeadlock(0, "StartKVServer", func() {
		result := student.startServer.Call(args)[0]
		for _, object := range objectsOf(result) {
			server.AddService(MakeService(object))
		}
	})
	d.net.AddServer(job.Name(0), server)
}

// noPlannedLoss is the value of clerk.plannedLoss if the test has planned none. It is the zero job.Op.
const noPlannedLoss = job.Wait

// triggerPlannedLoss cuts the clerk of an operation off from the server, if the test has planned this kind of loss
// for it. The probe calls it with job.LoseRequest before a request leaves, and with job.LoseReply when a request has
// arrived. The clerk stays cut off until a step job.Reach. The caller holds mu.
func (op *operation) triggerPlannedLoss(loss job.Op) {
	c := op.clerk
	readOfLock := op.lockCall != nil && op.call.Method == tape.Get // only a lost Put is hard for a Lock
	if c.plannedLoss == loss && !readOfLock {
		c.plannedLoss = noPlannedLoss
		c.unreachable = 1 << 0 // the single server has the ID 0
	}
}

// awaitLoss waits until the planned loss of a client has happened, or the client is idle, but at most for
// optionalWait. Then it cancels the plan.
func (d *driver) awaitLoss(c *testClient) {
	stillPlanned := func() bool {
		mu.Lock()
		defer mu.Unlock()
		return c.plannedLoss != noPlannedLoss
	}
	deadline := now() + optionalWait
	for now() < deadline && c.busy() && stillPlanned() {
		time.Sleep(baseLatency)
	}

	mu.Lock()
	defer mu.Unlock()
	c.plannedLoss = noPlannedLoss
}

// awaitSingle waits until a client is idle. If the client has a good reason not to finish, it waits only for
// optionalWait. Otherwise it needs no limit, because checkSingleForHangs ends a run that hangs.
func (d *driver) awaitSingle(c *testClient) {
	// A client cannot finish if it is cut off. In a test of the lock, any other client can be in its way too.
	isObstacle := func(other *testClient) bool {
		mu.Lock()
		defer mu.Unlock()
		if other == nil || (other != c && !thisJob.Lock) {
			return false
		}
		cutOff := inSet(other.unreachable, 0)
		keepsLock := other.holdsLock && !other.busy()
		return cutOff || keepsLock
	}

	deadline := now() + optionalWait
	for c.busy() {
		if now() >= deadline && slices.ContainsFunc(d.clients[:], isObstacle) {
			return
		}
		time.Sleep(clerkPoll)
	}
}
