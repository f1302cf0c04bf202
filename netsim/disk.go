package netsim

import "time"

// disk performs one write at a time. Requests during a write are combined in the next one.
type disk struct {
	owner NodeID

	// The hardware, which survives a crash.
	full       bool // requests wait until there is space
	hasOwnTime bool // ownTime replaces Network.Disk
	ownTime    time.Duration

	// The work, which a crash discards.
	requested  writeRequest // the last request
	write      write        // the write in progress, or the last one
	generation uint32       // number of crashes: see node.isObsolete
}

// writeRequest asks to make everything up to a sequence number durable.
type writeRequest struct {
	seq   uint64
	cause EventID
}

// write carries out all requests up to a sequence number.
type write struct {
	running     bool
	seq         uint64
	began, ends Time
}

// request records a request, and reports whether a write must start.
func (d *disk) request(seq uint64, cause EventID) (mustStart bool) {
	d.requested = writeRequest{seq, cause}
	return d.isReady()
}

// isReady reports whether a write can start.
func (d *disk) isReady() bool { return !d.write.running && !d.full }

// hasBacklog reports whether a request waits for the next write.
func (d *disk) hasBacklog() bool { return d.requested.seq > d.write.seq }

// startWrite starts one write for all requests so far, and queues the event for its end. The disk must be ready.
func (d *disk) startWrite(q *queue, now Time, defaultTime time.Duration) {
	d.write = write{running: true, seq: d.requested.seq, began: now, ends: now.Add(d.writeTime(defaultTime))}

	i, it := q.allocate()
	it.kind = Written
	it.node = d.owner
	it.number = EventID(d.write.seq)
	it.generation = d.generation
	it.at = d.write.ends
	it.cause = d.requested.cause
	q.enter(i, it)
}

// finishWrite ends the write in progress, and reports whether the next one must start.
func (d *disk) finishWrite() (mustStart bool) {
	d.write.running = false
	return d.hasBacklog() && d.isReady()
}

// setFull fills or frees the disk, and reports whether a write must start.
func (d *disk) setFull(full bool) (mustStart bool) {
	d.full = full
	return d.hasBacklog() && d.isReady()
}

func (d *disk) crash() {
	d.requested = writeRequest{}
	d.write = write{}
	d.generation++
}

// writeTime returns the duration of a write.
func (d *disk) writeTime(defaultTime time.Duration) time.Duration {
	if d.hasOwnTime {
		return d.ownTime
	}
	return defaultTime
}

func (d *disk) setWriteTime(t time.Duration) {
	d.hasOwnTime = true
	d.ownTime = t
}

func (d *disk) resetWriteTime() { d.hasOwnTime = false }
