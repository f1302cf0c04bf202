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
	l := &life{address: a, observed: true, peers: []*ClientEnd{{net: a.net, server: a.name, enabled: true}}}
	l.member = join(l.peers, 0)
	l.actor = actor{labels: [][2]string{{"server", job.Label(l.member)}}, life: l}
	lives, current[l.member] = append(lives, l), l
	emit(tape.Event{Kind: tape.Boot, Server: l.member, N: 1})
	emit(tape.Event{Kind: tape.Remark, Server: l.member, Text: job.SingleRemark})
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
	returns(0, "StartKVServer", func() {
		for _, object := range objectsOf(startServer.Call(args)[0]) {
			s.AddService(MakeService(object))
		}
	})
	d.net.AddServer(job.Name(0), s)
}

// spring cuts off the clerk of an operation if the test wants it to lose this kind of message. Of
// a lock, only the writes matter. The caller holds mu.
func (op *operation) spring(loss job.Op) {
	if c := op.clerk; c.trap == loss && (op.lock == nil || op.call.Method != tape.Get) {
		c.trap, c.cut = job.Wait, 1
	}
}

// awaitLoss waits until a clerk has lost the message of its trap, or is idle.
func (d *driver) awaitLoss(u *user) {
	set := func() bool { defer locked()(); return u.trap != job.Wait }
	for end := now() + optionalWait; now() < end && u.busy() && set(); {
		time.Sleep(hop)
	}
	defer locked()()
	u.trap = job.Wait
}

// awaitSingle waits for the operations of a user, but only briefly if they need not finish.
// patrolSingle reports those that hang.
func (d *driver) awaitSingle(u *user) {
	blocks := func(other *user) bool {
		defer locked()()
		return other != nil && (other == u || task.Lock) && (other.cut&1 == 1 || other.holds && !other.busy())
	}
	for end := now() + optionalWait; u.busy() && (now() < end || !slices.ContainsFunc(d.users[:], blocks)); {
		time.Sleep(clerkPoll)
	}
}

// patrolSingle looks for an operation or a call of the lock that hangs. The caller holds mu.
func patrolSingle() {
	slow := false
	for _, op := range pending {
		if now()-max(op.began, lastFault) > stuckAfter {
			stuck(op)
		}
		slow = slow || now()-op.began > stuckAfter/2
	}
	if !slow { // otherwise, the lock only waits for the server
		patrolLocks()
	}
}
