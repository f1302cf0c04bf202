package probe

import (
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file has the workload's waits for the operations of clerks.

const (
	// optionalWait limits the wait for an event that a correct service need not produce.
	optionalWait = 3 * time.Second
	// clerkPoll is the interval at which the driver checks whether an operation has returned.
	clerkPoll = 5 * time.Millisecond
)

// awaitStart waits until a request of a client reaches Start on a leader, or the client is idle, but at most for
// optionalWait. It returns at the instant of that Start, so that the test's next job.Step can act before the entry
// commits.
func (w *workload) awaitStart(client int) {
	started := make(chan struct{})
	setOnStart(func(t *try) {
		if t == nil || t.op.call.Client == client { // an entry without a known try may be this client's too
			clerks.onStart = nil
			close(started)
		}
	})
	defer setOnStart(nil)

	deadline := now() + optionalWait
	for now() < deadline && w.clients[client].busy() {
		select {
		case <-started:
			return
		case <-time.After(clerkPoll):
		}
	}
}

// setOnStart sets the function that learns of each new entry. It is called with mu held.
func setOnStart(f func(*try)) {
	mu.Lock()
	defer mu.Unlock()
	clerks.onStart = f
}

// await waits until a client is idle. c may be nil. If an operation hangs although it must finish, await ends the
// run. If it hangs and need not finish, await returns.
func (w *workload) await(c *testClient) {
	if thisJob.Single {
		w.awaitSingle(c)
		return
	}
	if !c.busy() {
		return
	}

	mustFinish := w.reachesOnlyMajority(c)
	for c.busy() {
		unfinished := c.unfinished.Load()
		if c.awaitFewerThan(unfinished, optionalWait) {
			continue
		}
		if !mustFinish {
			return
		}

		// A correct handler may wait until another entry takes its index, and an entry of an earlier term commits
		// only with a new one (§5.4.2). So the operation counts as stuck only if it hangs while the log grows.
		w.expect.expectProgress(leaderOnly)
		deadline := now() + stuckAfter
		for !c.awaitFewerThan(unfinished, backupTime) {
			if now() > deadline {
				mu.Lock()
				failWithStuckOperation(c.last)
			}
			w.growLog()
		}
	}
}

// reachesOnlyMajority reports whether a client reaches all servers of a connected majority, and no other running
// server. Only then must its operations finish, because the lab lets a clerk wait at a leader that is cut off.
func (w *workload) reachesOnlyMajority(c *testClient) bool {
	majority := w.cluster.connectedMajority()
	if majority == nil {
		return false
	}
	for _, n := range w.cluster.nodes {
		if n == nil {
			continue
		}
		reachable := !inSet(c.unreachable, n.id)
		if reachable != slices.Contains(majority, n) {
			return false
		}
	}
	return true
}

// awaitFewerThan waits until the client has fewer unfinished tasks than count, but at most for limit. It reports
// whether that has happened.
func (c *testClient) awaitFewerThan(count int32, limit time.Duration) bool {
	deadline := now() + limit
	for now() < deadline && c.unfinished.Load() == count {
		time.Sleep(clerkPoll)
	}
	return c.unfinished.Load() < count
}

// growLog lets the extra client write, unless it is still busy with its last write. That client reaches only the
// leader, so that it cannot get stuck at another server. The write begins only when the driver next blocks, and so
// after this fault is set.
func (w *workload) growLog() {
	c := w.client(extraClient)
	w.cluster.pollLeaders(w.cluster.connectedMajority())
	if !c.busy() {
		w.enqueueOperation(c, job.Fill)
	}
	mu.Lock()
	defer mu.Unlock()
	c.unreachable = ^(1 << w.cluster.leader)
}

// awaitLoss waits until the planned loss of a client has happened, or the client is idle, but at most for
// optionalWait. Then it cancels the plan.
func (w *workload) awaitLoss(c *testClient) {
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
func (w *workload) awaitSingle(c *testClient) {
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
		if now() >= deadline && slices.ContainsFunc(w.clients[:], isObstacle) {
			return
		}
		time.Sleep(clerkPoll)
	}
}
