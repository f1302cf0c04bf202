package travel

import (
	"runtime/metrics"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// checkpoint is a clone directly after an event. It never moves, and has no plan, trace or
// notes. So it serves every future that shares the event.
type checkpoint struct {
	session     *cluster.Session
	fingerprint uint64 // of the original
	bytes       int    // estimate of its own memory
	trail       *trail // the events that its cursor has computed, for estimates of memory
}

// pinnedBytes estimates the memory that a checkpoint keeps alive beside its own: chunks of
// messages, tables and executions that the original has left behind, and the old messages
// that `resend` can repeat.
const pinnedBytes = 288 << 10

// newCheckpoint copies the session of a cursor with the function clone, and measures the size of the copy.
func newCheckpoint(c *cursor, clone func(*cluster.Session) *cluster.Session) *checkpoint {
	before := allocated()
	cp := &checkpoint{session: clone(c.session), trail: c.trail}
	cp.bytes = int(allocated()-before) + pinnedBytes
	cp.fingerprint = fingerprint(c.session)
	cp.session.Follow(cp.session.Taken(), nil) // removes the plan
	return cp
}

func (c *checkpoint) event() netsim.EventID { return c.session.Events() }

// The rest of this file estimates the memory of checkpoints. The figures need not be exact, because they only
// decide how many checkpoints a run keeps.

// lastEventKeptAlive estimates the last event whose entries a checkpoint keeps from the garbage collector.
// It shares lists with its original, which continues to fill their spare capacity.
func (c *checkpoint) lastEventKeptAlive() netsim.EventID {
	spareCapacity := c.event()/4 + 16*lastingEvery // append grows a long list by about a quarter
	return min(c.trail.to, c.event()+spareCapacity)
}

// checkpointMemory estimates the bytes of a list of checkpoints. Neighbours from one cursor share some.
func checkpointMemory(list []*checkpoint) (bytes int) {
	for i, c := range list {
		bytes += c.bytes
		if i == 0 || c.trail != list[i-1].trail {
			bytes += c.trail.bytes()
		}
	}
	return bytes
}

// allocated returns the number of bytes that the program has allocated. Only a measurement can
// tell how much the Clone of a foreign machine copies. It affects the speed of seeks, not events.
func allocated() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
}

// trail is the range of events that one cursor has computed. Its checkpoints share memory.
type trail struct{ from, to netsim.EventID }

func newTrail(event netsim.EventID) *trail { return &trail{event, event} }

// bytes estimates the lists of chunks that a clone copies once, when it continues.
func (t *trail) bytes() int { return int(t.from * 2 / 3) }
