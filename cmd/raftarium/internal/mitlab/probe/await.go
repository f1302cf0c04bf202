package probe

import (
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file implements the steps in which the workload waits for clerk operations.

const (
	// optionalWait limits the wait for an event that a correct service need not produce.
	optionalWait = 3 * time.Second
	// clerkPoll is the interval at which the driver checks whether an operation has returned.
	clerkPoll = 5 * time.Millisecond
)

// awaitStart waits up to optionalWait for the client's request to reach Start on a leader, or for the client to go
// idle. It returns at the exact time of that Start, so that the next job.Step can act before the entry commits.
func (w *workload) awaitStart(client int) {
	started := make(chan struct{})
	setOnStart(func(t *attempt) {
		if t == nil || t.op.call.Client == client { // an unattributed entry might be this client's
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

// setOnStart installs f as the callback for new entries. f runs with mu held.
func setOnStart(f func(*attempt)) {
	mu.Lock()
	defer mu.Unlock()
	clerks.onStart = f
}

// await waits until c, which may be nil, is idle. If an operation hangs, await fails the run if the operation is
// required to finish, and otherwise gives up.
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

		// A correct handler may wait until another entry takes its index, and an entry of an earlier term commits only
		// with a new one (§5.4.2). The operation therefore counts as stuck only if it hangs while the log grows.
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

// reachesOnlyMajority reports whether the running servers that c can reach are exactly a connected majority. Otherwise
// its operations needn't finish, because the lab allows a clerk to wait at a partitioned leader.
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

// awaitFewerThan waits up to limit for c's unfinished tasks to drop below count, and reports whether they did.
func (c *testClient) awaitFewerThan(count int32, limit time.Duration) bool {
	deadline := now() + limit
	for now() < deadline && c.unfinished.Load() == count {
		time.Sleep(clerkPoll)
	}
	return c.unfinished.Load() < count
}

// growLog has the extra client write, unless its last write is still pending. That client is connected only to the
// leader, so it can't get stuck at another server. The write starts when the driver next blocks, by which time the
// restriction is in place.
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

// awaitLoss waits up to optionalWait for c's planned loss to happen, or for c to go idle. Then it cancels the loss.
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

// awaitSingle is await for the single server. If c has a good reason not to finish, it gives up after optionalWait.
// Otherwise it needs no timeout, because checkSingleForHangs ends a hung run.
func (w *workload) awaitSingle(c *testClient) {
	// A disconnected client can't finish. In a lock test, any other client can block it too.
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
