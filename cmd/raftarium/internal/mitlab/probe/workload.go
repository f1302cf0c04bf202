package probe

import (
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// snapshotThreshold is the maxraftstate of the course's snapshot tests, in bytes.
const snapshotThreshold = 1000

// workload has the clerks of a service test.
type workload struct {
	clients       [job.Clerks + 1]*testClient // made on first use; the last one is for await
	valuesWritten int                         // number of values that were written
	random        rng
	// versions has the highest known version of each key. It is guarded by mu.
	versions map[string]int
}

// testClient performs operations with one Clerk, one after the other.
type testClient struct {
	*clerk
	studentClerk reflect.Value
	queueDone    chan struct{} // closed after the last operation of its queue
	unfinished   atomic.Int32
	lock         reflect.Value // made on first use
	holdsLock    bool          // its queue writes this with mu held
}

// startService starts a server of the service, and its Raft.
func startService(id int, peers []*ClientEnd, disk reflect.Value) *node {
	threshold := -1
	if thisJob.Snapshots {
		threshold = snapshotThreshold
	}
	args := []any{peers, id, disk.Interface(), threshold}
	if startServer.Type().NumIn() == 5 {
		args = []any{peers, 0, id, disk.Interface(), threshold} // with a group
	}
	var result reflect.Value
	callOrReportDeadlock(id, "StartKVServer", func() {
		defer StartService()()
		result = callWith("StartKVServer", startServer, args...)[0]
	})
	n := &node{incarnation: peers[id].sender}
	if n.incarnation != nil {
		n.raft, _ = n.reader.raft.Interface().(labRaft)
	}
	if n.raft == nil {
		Refuse("StartKVServer does not start a Raft with Make.")
	}
	n.rpcObjects = objectsOf(result)
	return n
}

// objectsOf returns the objects with RPC handlers in the result of StartKVServer.
func objectsOf(result reflect.Value) (objects []any) {
	if result.Kind() != reflect.Slice {
		return []any{result.Interface()}
	}
	for _, object := range result.Seq2() {
		objects = append(objects, object.Interface())
	}
	return objects
}

// callWith calls a function of the course's interface, and converts the arguments to its types.
func callWith(name string, f reflect.Value, args ...any) []reflect.Value {
	var values []reflect.Value
	for i, a := range args {
		v := reflect.ValueOf(a)
		if !f.IsValid() || f.Type().NumIn() != len(args) || !v.CanConvert(f.Type().In(i)) {
			Refuse(name + " is missing, or does not have the parameters of the course's skeleton.")
		}
		values = append(values, v.Convert(f.Type().In(i)))
	}
	return f.Call(values)
}

// versioned reports whether the service has the interface of 2025: a Put with a version, and no Append.
func versioned() bool { return makeClerk.Type().NumIn() == 2 }

// client returns a user, and starts its Clerk if it is new.
func (d *driver) client(id int) *testClient {
	if d.clients[id] != nil {
		return d.clients[id]
	}
	var ends []*ClientEnd
	var names []string
	for i := range d.nodes {
		end := fmt.Sprint("clerk ", id, " to ", i)
		ends, names = append(ends, d.net.MakeEnd(end)), append(names, job.Name(i))
		d.net.Connect(end, job.Name(i))
		d.net.Enable(end, true)
	}
	args := []any{ends}
	if versioned() {
		if MakeClient == nil {
			Refuse("The tester has no function makeClntTo. Restore the course's tester1/clnts.go.")
		}
		args = []any{MakeClient(d.net), names}
	}
	if last := len(args) - 1; thisJob.Single {
		args[last] = reflect.ValueOf(args[last]).Index(0).Interface()
	}
	u := &testClient{clerk: &clerk{id: id}}
	d.clients[id] = u
	time.Sleep(1013 * time.Microsecond) // some clerks take their ID from the clock
	u.enqueue(func() {                  // MakeClerk may wait for the servers
		defer (&goroutineOwner{clerk: u.clerk}).adoptGoroutine()()
		u.studentClerk = reflect.ValueOf(callWith("MakeClerk", makeClerk, args...)[0].Interface())
		defer locked()()
		clerks[u.studentClerk.Interface()] = u.clerk
	})
	return u
}

func (u *testClient) enqueue(f func()) {
	previous, done := u.queueDone, make(chan struct{})
	u.queueDone = done
	u.unfinished.Add(1)
	go func() {
		if previous != nil {
			<-previous
		}
		time.Sleep(time.Microsecond) // so that the stage shows the order of the operations
		f()
		u.unfinished.Add(-1)
		close(done)
	}()
}

func (u *testClient) busy() bool { return u != nil && u.unfinished.Load() > 0 }

func (u *testClient) call(method string, args ...any) []reflect.Value {
	seq := func() int { defer locked()(); return u.seq }
	before := seq()
	results := callWith("The Clerk's "+method, u.studentClerk.MethodByName(method), args...)
	if seq() == before {
		Refuse(method + " cannot be observed, because it is not a method of *Clerk.")
	}
	return results
}

// enqueueOperation adds an operation to the queue of a user. No value is a part of another.
func (d *driver) enqueueOperation(u *testClient, op job.Op) {
	key, value := job.Key, ""
	if op != job.Get {
		d.valuesWritten++
		value = fmt.Sprintf("[%d]", d.valuesWritten)
	}
	if op == job.Fill {
		key, value = job.OtherKey, strings.Repeat(".", snapshotThreshold/10)+value
	}
	u.enqueue(func() {
		switch {
		case op == job.Get:
			d.get(u, key)
		case versioned():
			d.putVersion(u, key, value, op == job.Stale)
		case op == job.Append:
			u.call("Append", key, value)
		default:
			u.call("Put", key, value)
		}
	})
}

// raiseVersion notes that a key has reached a version, and returns its highest known one.
func (w *workload) raiseVersion(key string, version int) int {
	defer locked()()
	w.versions[key] = max(w.versions[key], version)
	return w.versions[key]
}

func (w *workload) get(u *testClient, key string) {
	if results := u.call("Get", key); len(results) == 3 {
		w.raiseVersion(key, readInt(results[1]))
	}
}

func (w *workload) putVersion(u *testClient, key, value string, stale bool) {
	version := w.raiseVersion(key, 0)
	if stale && version > 0 {
		version--
	} else if stale {
		version++
	}
	if statuses[u.call("Put", key, value, version)[0].String()] == tape.OK {
		w.raiseVersion(key, version+1)
	} else {
		w.get(u, key)
	}
}

// enqueueRandomOperation gives one idle user a random operation.
func (d *driver) enqueueRandomOperation() {
	mix := []job.Op{job.Append, job.Append, job.Append, job.Append, job.Get, job.Get, job.Get, job.Put}
	first := d.random.draw(job.Clerks)
	for i := range job.Clerks {
		if id := (first + i) % job.Clerks; d.clients[id].busy() {
			continue
		} else if u := d.client(id); thisJob.Lock {
			u.useLock(true)
			u.useLock(false)
		} else {
			d.enqueueOperation(u, mix[d.random.draw(len(mix))])
		}
		return
	}
}

// performForService performs a step that only service tests have. set has the servers of the step.
func (d *driver) performForService(s job.Step, set int) {
	switch s.Op {
	case job.Agree:
		for _, u := range d.clients[:job.Clerks] {
			d.await(u)
		}
		d.enqueueOperation(d.client(0), job.Get)
		d.await(d.client(0))
	case job.Await:
		d.await(d.clients[s.N])
	case job.Started:
		if thisJob.Single {
			d.awaitLoss(d.client(s.N))
		} else {
			d.awaitStart(s.N)
		}
	case job.LoseRequest, job.LoseReply:
		u := d.client(s.N)
		defer locked()()
		u.plannedLoss = s.Op
	case job.Acquire, job.Unlock:
		d.client(s.N).useLock(s.Op == job.Acquire)
	case job.Reach:
		u := d.client(s.N)
		defer locked()()
		u.unreachable = ^set
	case job.Overtake:
		defer locked()()
		delayHandlers = s.N == 1
	case job.Snapshotted:
		d.expectSnapshot()
	default:
		d.enqueueOperation(d.client(s.N), s.Op)
	}
}

// expectSnapshot warns if the following restart cannot test a snapshot.
func (d *driver) expectSnapshot() {
	for _, disk := range d.persisters {
		if len(savedSnapshot(disk.Interface())) > 0 {
			return
		}
	}
	defer locked()()
	warn("no snapshot", fmt.Sprintf("No server has saved a snapshot with a maxraftstate of %d. The restart does not test snapshots.", snapshotThreshold))
}
