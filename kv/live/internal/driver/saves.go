//go:build !js

package driver

import (
	"math/rand/v2"
	"time"

	kvserver "raftarium/kv/server"
	"raftarium/raft"
)

// saveQueue passes the node's saves to the goroutine that writes them. At most one batch is being written,
// and all saves that arrive meanwhile share the next one (group commit). For example, while save 4 is
// being written, durable is 3, and 5 and 6 wait. They then become durable together.
//
// Only the loop uses its methods. Both channels have room for one element, so no send blocks.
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

// beginWrite requires canWrite.
func (q *saveQueue) beginWrite(now time.Time) {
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

func size(entries []raft.Entry) (bytes int) {
	for i := range entries {
		bytes += entries[i].Size()
	}
	return bytes
}

// write stores batches of saves. It runs on its own goroutine.
func (l *loop) write() {
	for saves := range l.saves.batches {
		var err error
		begun := time.Now()
		l.health.write.begin(begun, l.stallLimit)
		if l.beforeWrite != nil {
			err = l.beforeWrite()
		}
		if err == nil {
			err = l.disk.Write(saves)
		}
		if err != nil {
			l.stop(err)
			return
		}
		l.health.write.end()
		l.metrics.writes.Add(1)
		l.metrics.writeTime.Add(int64(time.Since(begun)))
		l.saves.written <- saves[len(saves)-1].Seq
	}
}

// snapshotPerStall is the number of bytes for which a snapshot may take one more stallLimit.
const snapshotPerStall = 32 << 20

// compaction decides when the loop takes a snapshot.
type compaction struct {
	logBytes int  // applied since the last snapshot, plus a head start
	running  bool // from the start of a snapshot until the loop has received it from done
	done     chan raft.Compact
}

// logLimit returns the bytes of log at which a state of some size gets a new snapshot. The limit grows
// with the state, so that the cost for each entry stays constant.
func (l *loop) logLimit(stateBytes int) int { return max(l.minLog, stateBytes/8) }

// compact starts a snapshot in the background, if the log is long enough. A store that has shrunk to
// less than half also gets a snapshot, which frees the old one.
func (l *loop) compact() {
	c := &l.compaction
	last := l.state.Snapshot
	storeSize := kvserver.StoreSize(l.service)
	shrunk := storeSize < (last.Size-l.minLog)/2 && l.state.Applied > last.Index
	worthwhile := c.logBytes >= l.logLimit(last.Size) || shrunk
	if c.running || !worthwhile {
		return
	}

	// A random head start keeps the servers from writing their next snapshots at the same time.
	maxHeadStart := l.logLimit(min(last.Size, storeSize)) / 4
	c.logBytes = rand.N(maxHeadStart + 1)
	c.running = true
	clone := l.service.Clone()
	l.running.Go(func() { l.writeSnapshot(clone, c.done) })
}
