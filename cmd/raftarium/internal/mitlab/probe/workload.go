package probe

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file implements the driver's service steps: starting the student's servers and giving operations to clients.

// snapshotThreshold is the maxraftstate of the course's snapshot tests, in bytes.
const snapshotThreshold = 1000

// extraClient is the ID of the client that growLog uses. Steps can't refer to it.
const extraClient = job.Clerks

// workload is the driver's state for the clients of a service test.
type workload struct {
	cluster *testCluster
	expect  *expectations

	clients       [job.Clerks + 1]*testClient // by ID; nil until first use
	valuesWritten int                         // makes each written value unique
	random        rng                         // chooses the background operations
	// versions maps each key to its highest known version. Client goroutines use it, so it is guarded by mu.
	versions map[string]int
}

// startService calls the student's StartKVServer to start one key-value server and its Raft.
func startService(id int, peers []*ClientEnd, persister reflect.Value) *node {
	maxRaftState := -1 // no snapshots
	if thisJob.Snapshots {
		maxRaftState = snapshotThreshold
	}
	args := []any{peers, id, persister.Interface(), maxRaftState}
	if student.startServer.Type().NumIn() == 5 { // since 2025, the second parameter is the gid
		args = []any{peers, 0, id, persister.Interface(), maxRaftState}
	}

	var result reflect.Value
	callOrReportDeadlock(id, "StartKVServer", func() {
		end := StartService()
		defer end()
		result = callWith("StartKVServer", student.startServer, args...)[0]
	})

	// If the service called Make, Boot set sender and reader on this goroutine, so no lock is needed.
	n := &node{incarnation: peers[id].sender}
	if n.incarnation != nil {
		n.raft, _ = n.reader.raft.Interface().(labRaft)
	}
	if n.raft == nil {
		Refuse("StartKVServer didn't call Make to start a Raft.")
	}
	n.rpcObjects = objectsOf(result)
	return n
}

// objectsOf returns the RPC receivers in StartKVServer's result, which is a single server or, from 2025 on, a slice.
func objectsOf(result reflect.Value) (objects []any) {
	if result.Kind() != reflect.Slice {
		return []any{result.Interface()}
	}
	for _, object := range result.Seq2() {
		objects = append(objects, object.Interface())
	}
	return objects
}

// performForService performs a service-only step, or job.Agree in a service test. For most steps, N is a client ID.
// chosen is the bitmask of the step's servers.
func (w *workload) performForService(step job.Step, chosen int) {
	switch step.Op {
	case job.Agree:
		for _, c := range w.clients[:job.Clerks] {
			w.await(c)
		}
		reader := w.client(0)
		w.enqueueOperation(reader, job.Get)
		w.await(reader)
	case job.Await:
		w.await(w.clients[step.N])
	case job.Started:
		if thisJob.Single {
			w.awaitLoss(w.client(step.N))
		} else {
			w.awaitStart(step.N)
		}
	case job.LoseRequest, job.LoseReply:
		c := w.client(step.N)
		mu.Lock()
		c.plannedLoss = step.Op
		mu.Unlock()
	case job.Acquire, job.Unlock: // job.Unlock calls Release, whereas job.Release is about held replies
		w.client(step.N).useLock(step.Op == job.Acquire)
	case job.Reach:
		c := w.client(step.N)
		mu.Lock()
		c.unreachable = ^chosen
		mu.Unlock()
	case job.HoldRequest:
		c := w.client(step.N)
		mu.Lock()
		w.cluster.net.requestHold.holdClerkRequest(c.clerk, chosen)
		mu.Unlock()
	case job.Overtake:
		mu.Lock()
		clerks.delayHandlers = step.N == 1
		mu.Unlock()
	case job.Snapshotted:
		w.expectSnapshot()
	default:
		w.enqueueOperation(w.client(step.N), step.Op)
	}
}

// client returns the client with the given ID, connecting it and creating its Clerk on first use.
func (w *workload) client(id int) *testClient {
	if w.clients[id] != nil {
		return w.clients[id]
	}
	args := w.connectClerk(id)
	c := &testClient{clerk: &clerk{id: id}}
	w.clients[id] = c
	time.Sleep(clockSeedGap)
	c.enqueue(func() { c.makeClerk(args) }) // as a task, because MakeClerk may wait for the servers
	return c
}

// connectClerk gives a client an end to each server, and returns the arguments for the student's MakeClerk.
func (w *workload) connectClerk(id int) (args []any) {
	var ends []*ClientEnd
	var names []string // server names
	for server := range w.cluster.nodes {
		end := fmt.Sprint("clerk ", id, " to ", server)
		ends = append(ends, w.cluster.net.MakeEnd(end))
		names = append(names, job.Name(server))
		w.cluster.net.Connect(end, job.Name(server))
		w.cluster.net.Enable(end, true)
	}

	if !versioned() {
		if thisJob.Single {
			return []any{ends[0]}
		}
		return []any{ends}
	}
	// From 2025 on, a Clerk gets server names, plus a tester client that creates its ends.
	if MakeClient == nil {
		Refuse("The tester has no function makeClntTo. Restore the lab's original tester1/clnts.go.")
	}
	if thisJob.Single {
		return []any{MakeClient(w.cluster.net), names[0]}
	}
	return []any{MakeClient(w.cluster.net), names}
}

// enqueueOperation queues a job.Get, job.Put, job.Append, job.Fill or job.Stale for c. The values are "[1]", "[2]" and
// so on. None is a substring of another, so the checkers can find each Append in a result.
func (w *workload) enqueueOperation(c *testClient, op job.Op) {
	key := job.Key
	value := ""
	if op != job.Get {
		w.valuesWritten++
		value = fmt.Sprintf("[%d]", w.valuesWritten)
	}
	if op == job.Fill {
		key = job.OtherKey
		value = strings.Repeat(".", snapshotThreshold/10) + value
	}

	c.enqueue(func() {
		switch {
		case op == job.Get:
			w.get(c, key)
		case versioned():
			w.putVersion(c, key, value, op == job.Stale)
		case op == job.Append:
			c.call("Append", key, value)
		default:
			c.call("Put", key, value)
		}
	})
}

// raiseVersion notes that key has reached version, and returns its highest known version.
func (w *workload) raiseVersion(key string, version int) int {
	mu.Lock()
	defer mu.Unlock()
	w.versions[key] = max(w.versions[key], version)
	return w.versions[key]
}

// get has c read key, and notes the version if the service has versions.
func (w *workload) get(c *testClient, key string) {
	if results := c.call("Get", key); len(results) == 3 { // the value, the version and Err
		w.raiseVersion(key, readInt(results[1]))
	}
}

// putVersion has c write key with its highest known version, or deliberately with a wrong one. Unless the Put returns
// OK, c then reads the key to learn its version.
func (w *workload) putVersion(c *testClient, key, value string, wrongVersion bool) {
	version := w.raiseVersion(key, 0)
	if wrongVersion && version > 0 {
		version--
	} else if wrongVersion {
		version++
	}

	err := c.call("Put", key, value, version)[0].String()
	if statuses[err] == tape.OK {
		w.raiseVersion(key, version+1)
	} else {
		w.get(c, key)
	}
}

// randomOperations is the background load's operation mix, weighted by repetition.
var randomOperations = []job.Op{job.Append, job.Append, job.Append, job.Append, job.Get, job.Get, job.Get, job.Put}

// enqueueRandomOperation gives a random operation to a random idle client, if there is one. In a lock test, the client
// acquires and releases the lock instead.
func (w *workload) enqueueRandomOperation() {
	first := w.random.draw(job.Clerks)
	for i := range job.Clerks {
		id := (first + i) % job.Clerks
		if w.clients[id].busy() {
			continue
		}
		c := w.client(id)
		if thisJob.Lock {
			c.useLock(true)
			c.useLock(false)
		} else {
			w.enqueueOperation(c, randomOperations[w.random.draw(len(randomOperations))])
		}
		return
	}
}

// maxWritesForSnapshot is how many more writes a service may need for its first snapshot. They fill at least twenty
// times maxraftstate, whereas the course's tests allow eight times.
const maxWritesForSnapshot = 200

// expectSnapshot grows the log until a server has saved a snapshot, because the restart that follows is meant to test
// one. It fails the run if the log just keeps growing.
func (w *workload) expectSnapshot() {
	for range maxWritesForSnapshot {
		if w.mayHaveSnapshot() {
			return
		}
		w.growLog()
		if !w.clients[extraClient].awaitFewerThan(1, optionalWait) {
			break
		}
	}
	if w.mayHaveSnapshot() {
		return
	}

	for id, n := range w.cluster.nodes {
		disk, readable := w.cluster.persisters[id].Interface().(interface{ ReadRaftState() []byte })
		if !readable || n == nil {
			continue
		}
		if size := len(disk.ReadRaftState()); size > maxWritesForSnapshot*snapshotThreshold/10 {
			n.fail(job.Finding{
				Rule: job.LogSize,
				Text: fmt.Sprintf("%s's saved state had %d bytes, but no server had saved a snapshot. The service must take one when that state approaches maxraftstate, which was %d (§7).",
					job.Name(id), size, snapshotThreshold),
				NamesServer: true,
			})
		}
	}

	// The saved state stays small, so it may contain the snapshot.
	mu.Lock()
	defer mu.Unlock()
	warn("no snapshot", fmt.Sprintf("No server saved a snapshot, although maxraftstate was %d. So this test's restart may not have checked snapshots.", snapshotThreshold))
}

// mayHaveSnapshot reports whether any Persister holds a snapshot, or doesn't let the probe look.
func (w *workload) mayHaveSnapshot() bool {
	return slices.ContainsFunc(w.cluster.persisters, func(persister reflect.Value) bool {
		disk, readable := persister.Interface().(snapshotReader)
		return !readable || len(disk.ReadSnapshot()) > 0
	})
}
