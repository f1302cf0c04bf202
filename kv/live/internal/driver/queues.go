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
	compaction compaction // tracks log growth since the last snapshot
}

// recorder timestamps each step and buffers it for the record.
type recorder struct {
	file  *record.Writer // nil, and so a no-op, unless Config.Record is set
	begun time.Time
	clock int64 // time of the last step; see package record
}

// setClock advances the record's clock using monotonic time, so wall clock changes don't affect it.
func (r *recorder) setClock(now time.Time) {
	r.clock = max(r.clock, r.begun.UnixNano()+int64(now.Sub(r.begun)))
}

// add records a step and returns its timestamp.
func (r *recorder) add(step record.Step) int64 {
	r.clock++
	step.Time = r.clock
	r.file.Add(step)
	return r.clock
}

// saveQueue passes the node's saves to the writer goroutine. Only one batch is written at a time, and saves that arrive
// meanwhile form the next batch (group commit). For example, while save 4 is being written, durable is 3, and saves 5
// and 6 queue up to be written together.
//
// Only the channels are shared with the writer. Each has capacity 1, so sends never block.
type saveQueue struct {
	waiting      []raft.Save
	waitingBytes int // total size of the waiting entries
	writing      bool
	writeBegan   time.Time    // only valid while writing
	durable      raft.SaveSeq // the last save known to be on disk

	batches chan []raft.Save  // to the writer
	written chan raft.SaveSeq // from the writer: the last save of a batch
}

func (q *saveQueue) add(s raft.Save) {
	q.waiting = append(q.waiting, s)
	q.waitingBytes += entriesSize(s.Entries)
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

func entriesSize(entries []raft.Entry) (bytes int) {
	for i := range entries {
		bytes += entries[i].Size()
	}
	return bytes
}

// maxHeld limits how many messages can wait for the disk. The rest are dropped.
const maxHeld = 4096

// sendQueue holds each message until the round ends and the save that it depends on is durable.
type sendQueue struct{ waiting []send }

type send struct {
	raft.Send
	time int64 // the sending step's timestamp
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

// timers maps the node's running timers to their deadlines.
type timers map[raft.TimerKey]time.Time

// earliest returns the timer that expires first. ok is false if none is running.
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
	running  bool // a snapshot has started and hasn't been received from done yet
	done     chan raft.Compact
}

// logLimit returns the log size, in bytes, that triggers a new snapshot. It grows with the state to keep the amortized
// cost per entry constant.
func (c *compaction) logLimit(stateBytes int) int { return max(c.minLog, stateBytes/8) }

func (c *compaction) noteApplied(entries []raft.Entry) { c.logBytes += entriesSize(entries) }
func (c *compaction) noteRestored()                    { c.logBytes = 0 }

// beginIfDue reports whether a snapshot is due, in which case the caller must start it. That happens when the log is
// long enough, or when the store has shrunk by over half, to free the old snapshot.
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
