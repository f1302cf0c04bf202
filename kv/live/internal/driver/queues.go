//go:build !js

package driver

import (
	"math/rand/v2"
	"slices"
	"time"

	"raftarium/kv/live/internal/record"
	"raftarium/raft"
)

// queues holds the machines' effects until the loop carries them out. No queue steps a machine or uses another queue.
type queues struct {
	record     recorder
	saves      saveQueue
	sends      sendQueue
	timers     timers
	clients    *clients
	compaction compaction // counts the applied entries that wait for a snapshot
}

// recorder gives each step a time, and buffers the step for the record.
type recorder struct {
	file  *record.Writer // nil without Config.Record; its methods then do nothing
	begun time.Time
	clock int64 // time of the last step; see package record
}

// setClock advances the record's clock, which a change of the computer's clock does not affect.
func (r *recorder) setClock(now time.Time) {
	r.clock = max(r.clock, r.begun.UnixNano()+int64(now.Sub(r.begun)))
}

// add returns the time that it has given the step.
func (r *recorder) add(step record.Step) int64 {
	r.clock++
	step.Time = r.clock
	r.file.Add(step)
	return r.clock
}

// saveQueue passes the node's saves to the goroutine that writes them. At most one batch is being written,
// and all saves that arrive meanwhile share the next one (group commit). For example, while save 4 is
// being written, durable is 3, and 5 and 6 wait. They then become durable together.
//
// The writer gets only the channels. Both have room for one element, so no send blocks.
type saveQueue struct {
	waiting      []raft.Save
	waitingBytes int // of their entries
	writing      bool
	writeBegan   time.Time    // only valid while writing
	durable      raft.SaveSeq // the last save that the disk has

	batches chan []raft.Save  // to the writer
	written chan raft.SaveSeq // from the writer: the last save of a batch
}

func (q *saveQueue) add(s raft.Save) {
	q.waiting = append(q.waiting, s)
	q.waitingBytes += size(s.Entries)
}

func (q *saveQueue) canWrite() bool { return len(q.waiting) > 0 && !q.writing }

// tryWrite passes the waiting saves to the writer, unless it is busy.
func (q *saveQueue) tryWrite(now time.Time) {
	if !q.canWrite() {
		return
	}
	q.batches <- q.waiting
	q.waiting = nil
	q.waitingBytes = 0
	q.writing = true
	q.writeBegan = now
}

func (q *saveQueue) endWrite(last raft.SaveSeq) {
	q.writing = false
	q.durable = last
}

// isSlow reports whether a write has been running for at least limit.
func (q *saveQueue) isSlow(now time.Time, limit time.Duration) bool {
	return q.writing && now.Sub(q.writeBegan) >= limit
}

func size(entries []raft.Entry) (bytes int) {
	for i := range entries {
		bytes += entries[i].Size()
	}
	return bytes
}

// maxHeld limits the messages that wait for the disk. Further ones are lost.
const maxHeld = 4096

// sendQueue holds each message until the round ends and the save that it depends on is durable.
type sendQueue struct{ waiting []send }

type send struct {
	raft.Send
	time int64 // of its step, on the record's clock
}

func (q *sendQueue) add(s send, durable raft.SaveSeq) {
	if s.After <= durable || len(q.waiting) < maxHeld {
		q.waiting = append(q.waiting, s)
	}
}

// release transmits and removes the messages whose saves are durable. They may overtake the others.
func (q *sendQueue) release(durable raft.SaveSeq, transmit func(send)) {
	isDurable := func(s send) bool { return s.After <= durable }
	for _, s := range q.waiting {
		if isDurable(s) {
			transmit(s)
		}
	}
	q.waiting = slices.DeleteFunc(q.waiting, isDurable)
}

// timers has the deadline of each running timer of the node.
type timers map[raft.TimerKey]time.Time

// earliest returns the timer that expires first. ok is false if none runs.
func (t timers) earliest() (key raft.TimerKey, ok bool) {
	var first time.Time
	for k, at := range t {
		if first.IsZero() || at.Before(first) {
			key, first = k, at
		}
	}
	return key, len(t) > 0
}

// compaction decides when the loop takes a snapshot.
type compaction struct {
	minLog   int
	logBytes int  // applied since the last snapshot, plus a head start
	running  bool // from the start of a snapshot until the loop has received it from done
	done     chan raft.Compact
}

// logLimit returns the bytes of log at which a state of some size gets a new snapshot. The limit grows
// with the state, so that the cost for each entry stays constant.
func (c *compaction) logLimit(stateBytes int) int { return max(c.minLog, stateBytes/8) }

func (c *compaction) noteApplied(entries []raft.Entry) { c.logBytes += size(entries) }
func (c *compaction) noteRestored()                    { c.logBytes = 0 }

// beginIfDue reports whether the caller must start a snapshot, because the log is long enough. A store that has
// shrunk to less than half also gets a snapshot, which frees the old one.
func (c *compaction) beginIfDue(st *raft.Status, storeSize int) bool {
	last := st.Snapshot
	shrunk := storeSize < (last.Size-c.minLog)/2 && st.Applied > last.Index
	worthwhile := c.logBytes >= c.logLimit(last.Size) || shrunk
	if c.running || !worthwhile {
		return false
	}

	// A random head start keeps the servers from writing their next snapshots at the same time.
	maxHeadStart := c.logLimit(min(last.Size, storeSize)) / 4
	c.logBytes = rand.N(maxHeadStart + 1)
	c.running = true
	return true
}

func (c *compaction) end() { c.running = false }
