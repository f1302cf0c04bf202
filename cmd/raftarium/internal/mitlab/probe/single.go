package probe

import (
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The first key-value lab has one server, which never crashes, and no Raft.

// bootSingle begins the life of that server. The caller holds mu.
func bootSingle(a address) {
	crashAt(a)
	l := &incarnation{address: a, fitsOnTape: true, peers: []*ClientEnd{{net: a.net, serverName: a.name, enabled: true}}}
	l.globalID = joinGroup(l.peers, 0)
	l.owner = goroutineOwner{labels: [][2]string{{"server", job.Label(l.globalID)}}, incarnation: l}
	incarnations, current[l.globalID] = append(incarnations, l), l
	emit(tape.Event{Kind: tape.Boot, Server: l.globalID, N: 1})
	emit(tape.Event{Kind: tape.Remark, Server: l.globalID, Text: job.SingleRemark})
}

// startSingle starts the server for our tests. The lab has no use for the parameters of StartKVServer.
func (d *driver) startSingle() {
	var args []reflect.Value
	for t := range startServer.Type().Ins() {
		args = append(args, reflect.Zero(t))
		if t.Kind() == reflect.Pointer {
			args[len(args)-1] = reflect.New(t.Elem())
		}
	}
	s := MakeServer()
	callOrReportDeadlock(0, "StartKVServer", func() {
		for _, object := range objectsOf(startServer.Call(args)[0]) {
			s.AddService(MakeService(object))
		}
	})
	d.net.AddServer(job.Name(0), s)
}

// triggerPlannedLoss cuts off the clerk of an operation if the test wants it to lose this kind of message. Of
// a lock, only the writes matter. The caller holds mu.
func (op *operation) triggerPlannedLoss(loss job.Op) {
	if c := op.clerk; c.plannedLoss == loss && (op.lockCall == nil || op.call.Method != tape.Get) {
		c.plannedLoss, c.unreachable = job.Wait, 1
	}
}

// awaitLoss waits until a clerk has lost the message of its trap, or is idle.
func (d *driver) awaitLoss(u *testClient) {
	set := func() bool { defer locked()(); return u.plannedLoss != job.Wait }
	for end := now() + optionalWait; now() < end && u.busy() && set(); {
		time.Sleep(baseLatency)
	}
	defer locked()()
	u.plannedLoss = job.Wait
}

// awaitSingle waits for the operations of a user, but only briefly if they need not finish.
// patrolSingle reports those that hang.
func (d *driver) awaitSingle(u *testClient) {
	blocks := func(other *testClient) bool {
		defer locked()()
		return other != nil && (other == u || thisJob.Lock) && (other.unreachable&1 == 1 || other.holdsLock && !other.busy())
	}
	for end := now() + optionalWait; u.busy() && (now() < end || !slices.ContainsFunc(d.clients[:], blocks)); {
		time.Sleep(clerkPoll)
	}
}

// checkSingleForHangs looks for an operation or a call of the lock that hangs. The caller holds mu.
func checkSingleForHangs() {
	slow := false
	for _, op := range pending {
		if now()-max(op.began, lastFault) > stuckAfter {
			failWithStuckOperation(op)
		}
		slow = slow || now()-op.began > stuckAfter/2
	}
	if !slow { // otherwise, the lock only waits for the server
		checkLockCallsForHangs()
	}
}
