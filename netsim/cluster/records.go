package cluster

import "raftarium/netsim"

// recordsInChunk is the number of records in a chunk.
const recordsInChunk = 256

// maxRecords limits the records of a run.
const maxRecords = 1 << 24

// records is the trace: a ring buffer with the records of the newest events. The record of event 1 is at
// place 0 of chunk 0. A world shares the chunks with its clones, so a clone is cheap: it copies the pointers
// to the chunks, and later the records of the one chunk that it continues.
type records struct {
	ring  []recordChunk  // chunk k is at place k modulo chunks; the ring grows to that length
	limit int            // number of records that are kept, a power of two
	last  netsim.EventID // of the newest record
	from  netsim.EventID // earlier records were dropped
	// current is the chunk of the last record. With currentIsShared, another world writes the next
	// records in it.
	current         *[recordsInChunk]netsim.Record
	currentIsShared bool
	copied          int // records that this world copied from others; only tests read it
}

// recordChunk is a place in the ring.
type recordChunk struct {
	at     *[recordsInChunk]netsim.Record
	shared bool // another world reads it: do not use it again for new records
}

// newRecords returns an empty list that keeps limit records, rounded up to a power of two and
// at most maxRecords.
func newRecords(limit int) records {
	size := 1
	for size < min(limit, maxRecords) {
		size *= 2
	}
	return records{limit: size}
}

// chunks is the number of chunks that hold limit records, at whatever place the last one is.
func (r *records) chunks() int { return (r.limit+recordsInChunk-1)/recordsInChunk + 1 }

// next returns the place of the next record. The caller writes all of its fields: it may hold
// an old record. The pointer is valid until the next call.
func (r *records) next() *netsim.Record {
	i := r.last % recordsInChunk
	if i == 0 || r.currentIsShared {
		r.nextChunk(int(i))
	}
	r.last++
	return &r.current[i]
}

// nextChunk provides a chunk in which this world may write from place i on.
func (r *records) nextChunk(i int) {
	k := int(r.last/recordsInChunk) % r.chunks()
	if k >= len(r.ring) {
		r.ring = append(r.ring, make([]recordChunk, k+1-len(r.ring))...)
	}
	c := &r.ring[k]

	// A start in the middle continues the chunk of another world, so it needs a copy of the records before i.
	if i > 0 || c.at == nil || c.shared {
		*c = recordChunk{at: new([recordsInChunk]netsim.Record)}
	}
	if i > 0 {
		r.copied += copy(c.at[:i], r.current[:i])
	}
	r.current = c.at
	r.currentIsShared = false
}

// get returns the record of an event, if it is kept. The pointer is valid until the next call
// of next.
func (r *records) get(id netsim.EventID) (*netsim.Record, bool) {
	if id == 0 || id > r.last || id < r.from || r.last-id >= netsim.EventID(r.limit) {
		return nil, false
	}
	c := r.ring[int((id-1)/recordsInChunk)%r.chunks()].at
	return &c[(id-1)%recordsInChunk], true
}

// keep drops all but the newest n records, and the chunks that hold none of those.
func (r *records) keep(n int) {
	if n >= r.limit || netsim.EventID(n) >= r.last {
		return
	}
	r.from = max(r.from, r.last+1-netsim.EventID(n))
	ring := make([]recordChunk, len(r.ring))
	for k := (r.from - 1) / recordsInChunk; k*recordsInChunk < r.last; k++ {
		i := int(k) % r.chunks()
		ring[i] = r.ring[i]
	}
	r.ring = ring
}

// emptied returns a list that continues the numbers of r, without its records and its memory.
func (r *records) emptied() records {
	c := records{limit: r.limit, last: r.last, from: r.last + 1, currentIsShared: true}
	if r.last%recordsInChunk != 0 {
		c.current = new([recordsInChunk]netsim.Record)
		c.nextChunk(int(r.last % recordsInChunk))
	}
	return c
}

// clone returns a list of the same records for another world.
func (r *records) clone() records {
	for i := range r.ring {
		r.ring[i].shared = true
	}
	c := *r
	c.ring = append([]recordChunk(nil), r.ring...)
	c.currentIsShared = true
	c.copied = 0
	return c
}
