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
	users  [job.Clerks + 1]*user // made on first use; the last one is for await
	values int                   // number of values that were written
	random rng
	// versions has the highest known version of each key. It is guarded by mu.
	versions map[string]int
}

// user performs operations with one Clerk, one after the other.
type user struct {
	*clerk
	object     reflect.Value
	done       chan struct{} // closed after the last operation of its queue
	unfinished atomic.Int32
	lock       reflect.Value // made on first use
	holds      bool          // its queue writes this with mu held
}

// startService starts a server of the service, and its Raft.
func startService(id int, peers []*ClientEnd, disk reflect.Value) *node {
	threshold := -1
	if task.Snapshots {
		threshold = snapshotThreshold
	}
	args := []any{peers, id, disk.Interface(), threshold}
	if startServer.Type().NumIn() == 5 {
		args = []any{peers, 0, id, disk.Interface(), threshold} // with a group
	}
	var result reflect.Value
	returns(id, "StartKVServer", func() {
		defer StartService()()
		result = callWith("StartKVServer", startServer, args...)[0]
	})
	n := &node{life: peers[id].owner}
	if n.life != nil {
		n.raft, _ = n.reader.raft.Interface().(labRaft)
	}
	if n.raft == nil {
		Refuse("StartKVServer does not start a Raft with Make.")
	}
	n.objects = objectsOf(result)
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

// user returns a user, and starts its Clerk if it is new.
func (d *driver) user(id int) *user {
	if d.users[id] != nil {
		return d.users[id]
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
	if last := len(args) - 1; task.Single {
		args[last] = reflect.ValueOf(args[last]).Index(0).Interface()
	}
	u := &user{clerk: &clerk{id: id}}
	d.users[id] = u
	time.Sleep(1013 * time.Microsecond) // some clerks take their ID from the clock
	u.enqueue(func() {                  // MakeClerk may wait for the servers
		defer (&actor{clerk: u.clerk}).enter()()
		u.object = reflect.ValueOf(callWith("MakeClerk", makeClerk, args...)[0].Interface())
		defer locked()()
		clerks[u.object.Interface()] = u.clerk
	})
	return u
}

func (u *user) enqueue(f func()) {
	previous, done := u.done, make(chan struct{})
	u.done = done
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

func (u *user) busy() bool { return u != nil && u.unfinished.Load() > 0 }

func (u *user) call(method string, args ...any) []reflect.Value {
	seq := func() int { defer locked()(); return u.seq }
	before := seq()
	results := callWith("The Clerk's "+method, u.object.MethodByName(method), args...)
	if seq() == before {
		Refuse(method + " cannot be observed, because it is not a method of *Clerk.")
	}
	return results
}

// request adds an operation to the queue of a user. No value is a part of another.
func (d *driver) request(u *user, op job.Op) {
	key, value := job.Key, ""
	if op != job.Get {
		d.values++
		value = fmt.Sprintf("[%d]", d.values)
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

func (w *workload) get(u *user, key string) {
	if results := u.call("Get", key); len(results) == 3 {
		w.raiseVersion(key, number(results[1]))
	}
}

func (w *workload) putVersion(u *user, key, value string, stale bool) {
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

// requestRandom gives one idle user a random operation.
func (d *driver) requestRandom() {
	mix := []job.Op{job.Append, job.Append, job.Append, job.Append, job.Get, job.Get, job.Get, job.Put}
	first := d.random.draw(job.Clerks)
	for i := range job.Clerks {
		if id := (first + i) % job.Clerks; d.users[id].busy() {
			continue
		} else if u := d.user(id); task.Lock {
			u.useLock(true)
			u.useLock(false)
		} else {
			d.request(u, mix[d.random.draw(len(mix))])
		}
		return
	}
}

// performForService performs a step that only service tests have. set has the servers of the step.
func (d *driver) performForService(s job.Step, set int) {
	switch s.Op {
	case job.Agree:
		for _, u := range d.users[:job.Clerks] {
			d.await(u)
		}
		d.request(d.user(0), job.Get)
		d.await(d.user(0))
	case job.Await:
		d.await(d.users[s.N])
	case job.Started:
		if task.Single {
			d.awaitLoss(d.user(s.N))
		} else {
			d.awaitStart(s.N)
		}
	case job.LoseRequest, job.LoseReply:
		u := d.user(s.N)
		defer locked()()
		u.trap = s.Op
	case job.Acquire, job.Unlock:
		d.user(s.N).useLock(s.Op == job.Acquire)
	case job.Reach:
		u := d.user(s.N)
		defer locked()()
		u.cut = ^set
	case job.Overtake:
		defer locked()()
		overtaking = s.N == 1
	case job.Snapshotted:
		d.expectSnapshot()
	default:
		d.request(d.user(s.N), s.Op)
	}
}

// expectSnapshot warns if the following restart cannot test a snapshot.
func (d *driver) expectSnapshot() {
	for _, disk := range d.disks {
		if len(savedSnapshot(disk.Interface())) > 0 {
			return
		}
	}
	defer locked()()
	warn("no snapshot", fmt.Sprintf("No server has saved a snapshot with a maxraftstate of %d. The restart does not test snapshots.", snapshotThreshold))
}
