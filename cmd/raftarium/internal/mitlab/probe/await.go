package probe

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

const (
	// optionalWait limits the wait for an event that a correct service need not produce.
	optionalWait = 3 * time.Second
	clerkPoll    = 5 * time.Millisecond
)

// awaitStart waits until a request of a clerk reaches Start on a leader, or the clerk is idle. It
// returns at the instant of the Start, before the entry can commit.
func (d *driver) awaitStart(id int) {
	reached := make(chan struct{})
	notify := func(f func(*try)) { defer locked()(); onStart = f }
	notify(func(t *try) {
		if t == nil || t.op.call.Client == id {
			onStart = nil
			close(reached)
		}
	})
	defer notify(nil)
	for end := now() + optionalWait; now() < end && d.clients[id].busy(); {
		select {
		case <-reached:
			return
		case <-time.After(clerkPoll):
		}
	}
}

// await waits for the operations of a user. It requires progress only if the clerk reaches a
// connected majority and no other server: the lab lets a clerk wait at a leader that is cut off.
func (d *driver) await(u *testClient) {
	if thisJob.Single {
		d.awaitSingle(u)
		return
	}
	if !u.busy() {
		return
	}
	group := d.connectedMajority()
	due := group != nil && !slices.ContainsFunc(d.nodes, func(n *node) bool {
		return n != nil && slices.Contains(group, n) != (u.unreachable>>n.id&1 == 0)
	})
	for u.busy() {
		left := u.unfinished.Load()
		advances := func(within time.Duration) bool {
			for end := now() + within; now() < end && u.unfinished.Load() == left; {
				time.Sleep(clerkPoll)
			}
			return u.unfinished.Load() < left
		}
		if advances(optionalWait) {
			continue
		}
		if !due {
			return
		}
		d.expectProgress(false)
		// A correct handler may wait until another entry takes its index, and an entry of an
		// earlier term commits only with a new one (§5.4.2). So the log must grow.
		for end := now() + stuckAfter; !advances(backupTime); {
			if now() > end {
				mu.Lock()
				failWithStuckOperation(u.last)
			}
			d.growLog()
		}
	}
}

// growLog lets a further clerk write. It reaches only the leader, and cannot get stuck elsewhere.
func (d *driver) growLog() {
	u := d.client(job.Clerks)
	d.pollLeaders(d.connectedMajority())
	if !u.busy() {
		d.enqueueOperation(u, job.Fill)
	}
	defer locked()()
	u.unreachable = ^(1 << d.leader)
}

// failWithStuckOperation reports an operation that does not return. op is nil for MakeClerk. The caller holds mu.
func failWithStuckOperation(op *operation) {
	call, server := "MakeClerk", tape.None
	if op != nil {
		call = job.Describe(&op.call)
	}
	if t := op.waitingTry(); t != nil {
		server = t.server
	}
	reached := "a connected majority"
	if thisJob.Single {
		reached = "its server"
	}
	f := job.Finding{Rule: job.Progress, Section: job.ClientSection, Lines: heldLocks(stuckAfter/2, server),
		Text: fmt.Sprintf("%s has not returned for %v, although the clerk reaches %s.", call, stuckAfter, reached)}
	if op != nil {
		f.Stuck = &op.call
	}
	if len(f.Lines) > 0 {
		f.Rule, f.Section = job.Deadlock, ""
	}
	f.Lines = append(f.Lines, listGoroutines(false, server)...)
	failNow(server, f)
}

// waitingTry returns the last try of an operation if its handler still runs. The caller holds mu.
func (op *operation) waitingTry() *try {
	for _, t := range handlers {
		if t.op == op && t.number == op.tries && t.handler.isRecorded() {
			return t
		}
	}
	return nil
}

// lastFault is the time of the last change of links or servers. It is guarded by mu.
var lastFault time.Duration

// checkClerksForHangs looks for a stuck operation in a test of the course. With shards, an operation may
// also wait for a move. The caller holds mu.
func checkClerksForHangs() {
	for _, op := range pending {
		if thisJob.Sharded || !oneServiceRuns() || now()-max(op.began, op.lastUnreachable, lastFault) <= stuckAfter {
			continue
		}
		if t := op.waitingTry(); t != nil && 2*connectedTo(t.server) > len(current) || op.tries > 0 && connectedTo(0) == len(current) {
			failWithStuckOperation(op)
		}
	}
}

// connectedTo counts the running servers that have links to and from a server, with itself.
func connectedTo(server int) (n int) {
	for i, l := range current {
		if l != nil && (cuts[server]>>i|cuts[i]>>server)&1 == 0 {
			n++
		}
	}
	return n
}
