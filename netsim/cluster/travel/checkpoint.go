package travel

import (
	"runtime/metrics"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// checkpoint is a clone of a session, taken directly after an event. It never advances and has no plan, trace or notes,
// so it serves every future that shares the event.
type checkpoint struct {
	session     *cluster.Session
	fingerprint uint64 // the original session's fingerprint
	bytes       int    // estimated unshared memory
	trail       *trail // the events its cursor computed, for memory estimates
}

// pinnedBytes estimates the extra memory that a checkpoint keeps alive: message chunks, tables and executions that the
// original no longer needs, and the old messages that `resend` can repeat.
const pinnedBytes = 288 << 10

// newCheckpoint copies c's session using clone, and measures the copy's size.
func newCheckpoint(c *cursor, clone func(*cluster.Session) *cluster.Session) *checkpoint {
	before := allocated()
	cp := &checkpoint{session: clone(c.session), trail: c.trail}
	cp.bytes = int(allocated()-before) + pinnedBytes
	cp.fingerprint = fingerprint(c.session)
	cp.session.Follow(cp.session.Taken(), nil) // removes the plan
	return cp
}

func (c *checkpoint) event() netsim.EventID { return c.session.Events() }

// The rest of this file estimates checkpoint memory. The figures needn't be exact, because they only decide how many
// checkpoints a run keeps.

// lastEventKeptAlive estimates the last event whose entries c keeps from being garbage collected. c shares slices with
// the original session, which goes on filling their spare capacity.
func (c *checkpoint) lastEventKeptAlive() netsim.EventID {
	spareCapacity := c.event()/4 + 16*lastingEvery // append grows a long list by about a quarter
	return min(c.trail.to, c.event()+spareCapacity)
}

// checkpointMemory estimates the total size of list in bytes. Consecutive checkpoints from the same cursor share some
// memory.
func checkpointMemory(list []*checkpoint) (bytes int) {
	for i, c := range list {
		bytes += c.bytes
		if i == 0 || c.trail != list[i-1].trail {
			bytes += c.trail.bytes()
		}
	}
	return bytes
}

// allocated returns the total bytes that the program has allocated. Measuring is the only way to tell how much an
// unknown machine's Clone copies. The result affects seek speed, never events.
func allocated() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
}

// trail is the range of events that one cursor has computed. Its checkpoints share memory.
type trail struct{ from, to netsim.EventID }

func newTrail(event netsim.EventID) *trail { return &trail{event, event} }

// bytes estimates the size of the chunk lists that a clone copies once when it starts running.
func (t *trail) bytes() int { return int(t.from * 2 / 3) }
