package netsim

import "time"

// disk performs one write at a time. Requests that arrive during a write are batched into the next.
type disk struct {
	owner NodeID

	// Hardware state, which survives a crash.
	full         bool // requests wait until there is space
	hasOverride  bool // timeOverride replaces Network.Disk
	timeOverride time.Duration

	// Pending work, which a crash discards.
	requested  writeRequest // the last request
	write      write        // the write in progress, or the last one
	generation uint32       // incremented by each crash; see node.isStale
}

// writeRequest asks for everything up to seq to be made durable.
type writeRequest struct {
	seq   uint64
	cause EventID
}

// write is a disk operation that covers all requests up to seq.
type write struct {
	running     bool
	seq         uint64
	began, ends Time
}

// request records a write request, and reports whether the caller must call startWrite.
func (d *disk) request(seq uint64, cause EventID) (mustStart bool) {
	d.requested = writeRequest{seq, cause}
	return d.isReady()
}

// isReady reports whether a write can start.
func (d *disk) isReady() bool { return !d.write.running && !d.full }

// hasBacklog reports whether any request is waiting for the next write.
func (d *disk) hasBacklog() bool { return d.requested.seq > d.write.seq }

// startWrite starts a write covering all pending requests, and schedules its completion. The disk must be ready.
func (d *disk) startWrite(q *queue, now Time, defaultTime time.Duration) {
	d.write = write{running: true, seq: d.requested.seq, began: now, ends: now.Add(d.writeTime(defaultTime))}

	i, it := q.allocate()
	it.kind = Written
	it.node = d.owner
	it.number = EventID(d.write.seq)
	it.generation = d.generation
	it.at = d.write.ends
	it.cause = d.requested.cause
	q.schedule(i, it)
}

// finishWrite ends the write in progress, and reports whether the next one must start.
func (d *disk) finishWrite() (mustStart bool) {
	d.write.running = false
	return d.hasBacklog() && d.isReady()
}

// setFull sets whether the disk is full, and reports whether the caller must call startWrite.
func (d *disk) setFull(full bool) (mustStart bool) {
	d.full = full
	return d.hasBacklog() && d.isReady()
}

func (d *disk) crash() {
	d.requested = writeRequest{}
	d.write = write{}
	d.generation++
}

func (d *disk) writeTime(defaultTime time.Duration) time.Duration {
	if d.hasOverride {
		return d.timeOverride
	}
	return defaultTime
}

func (d *disk) setWriteTime(t time.Duration) {
	d.hasOverride = true
	d.timeOverride = t
}

func (d *disk) resetWriteTime() { d.hasOverride = false }
