package travel

import (
	"runtime/metrics"

	"raftarium/netsim"
)

// This file estimates the memory of single checkpoints. The figures need not be exact, because they only
// decide how many checkpoints a run keeps.

// pinnedBytes estimates the memory that a checkpoint keeps alive beside its own: chunks of
// messages, tables and executions that the original has left behind, and the old messages
// that `resend` can repeat.
const pinnedBytes = 288 << 10

// trail is the range of events that one cursor has computed. Its checkpoints share memory.
type trail struct{ from, to netsim.EventID }

func newTrail(event netsim.EventID) *trail { return &trail{event, event} }

// bytes estimates the lists of chunks that a clone copies once, when it continues.
func (t *trail) bytes() int { return int(t.from * 2 / 3) }

// lastEventKeptAlive estimates the last event whose entries a checkpoint keeps from the garbage collector.
// It shares lists with its original, which continues to fill their spare capacity.
func (c *checkpoint) lastEventKeptAlive() netsim.EventID {
	spareCapacity := c.event()/4 + 16*lastingEvery // append grows a long list by about a quarter
	return min(c.trail.to, c.event()+spareCapacity)
}

// allocated returns the number of bytes that the program has allocated. Only a measurement can
// tell how much the Clone of a foreign machine copies. It affects the speed of seeks, not events.
func allocated() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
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
