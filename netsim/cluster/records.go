package cluster

import (
	"slices"

	"raftarium/netsim"
)

// recordsInChunk is the number of records in a chunk.
const recordsInChunk = 256

// maxRecords limits the records of a run.
const maxRecords = 1 << 24

// records is the trace: a ring buffer with the records of the newest events. Chunk 0 has the events 1 to 256, chunk 1
// the next 256, and so on. A world shares the chunks with its clones, so a clone is cheap.
//
// Example: a world is cloned after event 300. Both read the chunks 0 and 1, so neither may reuse their memory. The
// original goes on writing in chunk 1, because the clone reads only its first 44 records. The clone has only borrowed
// that chunk, and copies these 44 records before it writes its own event 301.
type records struct {
	ring  []recordChunk  // see slot; it grows as needed
	limit int            // number of records that are kept, a power of two
	last  netsim.EventID // of the newest record
	from  netsim.EventID // earlier records were dropped

	// current is the chunk for the next record. Both fields mean nothing if that record begins a new chunk.
	current  *[recordsInChunk]netsim.Record
	borrowed bool // another world writes its next records in current

	copied int // records that this world copied from others; only tests read it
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

// slot returns the position of a chunk in the ring. The ring has one chunk more than limit records fill, because the
// newest chunk may be almost empty.
func (r *records) slot(chunk netsim.EventID) int {
	slots := (r.limit+recordsInChunk-1)/recordsInChunk + 1
	return int(chunk) % slots
}

// next returns the place of the next record. The caller writes all of its fields: it may hold
// an old record. The pointer is valid until the next call.
func (r *records) next() *netsim.Record {
	i := r.last % recordsInChunk
	if i == 0 || r.borrowed {
		r.ownChunk()
	}
	r.last++
	return &r.current[i]
}

// ownChunk sets current to a chunk in which this world may write its next record.
func (r *records) ownChunk() {
	k := r.slot(r.last / recordsInChunk)
	if k >= len(r.ring) {
		r.ring = append(r.ring, make([]recordChunk, k+1-len(r.ring))...)
	}

	// Reuse the memory of the oldest records if nobody else reads them. A borrowed chunk is always shared.
	chunk := &r.ring[k]
	if chunk.at == nil || chunk.shared {
		*chunk = recordChunk{at: new([recordsInChunk]netsim.Record)}
	}
	if written := r.last % recordsInChunk; written > 0 && r.borrowed {
		r.copied += copy(chunk.at[:written], r.current[:written])
	}
	r.current = chunk.at
	r.borrowed = false
}

// get returns the record of an event, if it is kept. The pointer is valid until the next call
// of next.
func (r *records) get(id netsim.EventID) (*netsim.Record, bool) {
	if id == 0 || id > r.last || id < r.from || r.last-id >= netsim.EventID(r.limit) {
		return nil, false
	}
	c := r.ring[r.slot((id-1)/recordsInChunk)].at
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
		i := r.slot(k)
		ring[i] = r.ring[i]
	}
	r.ring = ring
}

// emptied returns a list that continues the numbers of r, without its records and its memory.
func (r *records) emptied() records {
	empty := records{limit: r.limit, last: r.last, from: r.last + 1}
	if withinChunk := r.last%recordsInChunk != 0; withinChunk {
		empty.ownChunk()
	}
	return empty
}

// clone returns a list of the same records for another world.
func (r *records) clone() records {
	for i := range r.ring {
		r.ring[i].shared = true
	}
	c := *r
	c.ring = slices.Clone(r.ring)
	c.borrowed = true
	c.copied = 0
	return c
}
