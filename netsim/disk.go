package netsim

// disk performs one write at a time. Requests during a write are combined in the next one.
type disk struct {
	pending uint64  // sequence number of the last request
	cause   EventID // the event that made this request

	// The write in progress, or the last one if the disk is not busy.
	busy    bool
	writing uint64 // its last sequence number
	began   Time
	ends    Time
}

// hasBacklog reports whether a request waits for the next write.
func (d *disk) hasBacklog() bool { return d.pending > d.writing }

// Write requests that the disk of a node make all writes up to seq durable. Requests
// during a write are combined in the next one.
func (s *Sim) Write(n NodeID, seq uint64, cause EventID) {
	nd := &s.nodes[n]
	nd.disk.pending = seq
	nd.disk.cause = cause
	if !nd.disk.busy && !nd.hardware.full {
		s.startWrite(n)
	}
}

// startWrite starts one write for all requests so far, and queues the event for its end.
func (s *Sim) startWrite(n NodeID) {
	nd := &s.nodes[n]
	d := &nd.disk
	d.busy = true
	d.writing = d.pending
	d.began = s.now
	d.ends = s.now + Time(s.DiskTime(n))

	i, it := s.queue.allocate()
	it.kind = Written
	it.node = n
	it.number = EventID(d.writing)
	it.epoch = nd.epoch
	it.at = d.ends
	it.cause = d.cause
	s.queue.enter(i, it)
}

// finishWrite ends the write in progress, and starts the next one if a request waits.
func (s *Sim) finishWrite(n NodeID) {
	nd := &s.nodes[n]
	nd.disk.busy = false
	if nd.disk.hasBacklog() && !nd.hardware.full {
		s.startWrite(n)
	}
}
