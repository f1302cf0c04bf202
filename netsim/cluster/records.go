package cluster

import (
	"slices"

	"raftarium/netsim"
)

const recordsPerChunk = 256

const maxRecords = 1 << 24

// records is the trace: a ring buffer of the most recent events. Chunk 0 holds events 1 to 256, chunk 1 the next 256,
// and so on. A world shares its chunks with its clones, which keeps cloning cheap.
//
// Suppose a world is cloned after event 300. Both worlds read chunks 0 and 1, so neither may recycle them. The original
// keeps appending to chunk 1, because the clone reads only its first 44 records. The clone has merely borrowed that
// chunk, and copies those records before writing its own event 301.
type records struct {
	ring  []recordChunk  // see slot; it grows as needed
	limit int            // number of records that are kept, a power of two
	last  netsim.EventID // ID of the newest record
	from  netsim.EventID // earlier records were dropped

	// current is the chunk that receives the next record. It and borrowed are meaningless if that record starts a new
	// chunk.
	current  *[recordsPerChunk]netsim.Record
	borrowed bool // another world appends to current

	copied int // records that this world copied from others; only tests read it
}

// recordChunk is one slot of the ring.
type recordChunk struct {
	records *[recordsPerChunk]netsim.Record
	shared  bool // another world reads it, so it can't be recycled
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

// slot returns a chunk's index in the ring. The ring has one more chunk than limit requires, because the newest chunk
// may be almost empty.
func (r *records) slot(chunk netsim.EventID) int {
	slots := (r.limit+recordsPerChunk-1)/recordsPerChunk + 1
	return int(chunk) % slots
}

// next returns the storage for the next record. It may hold an old record, so the caller must set every field. The
// pointer is valid until the next call.
func (r *records) next() *netsim.Record {
	i := r.last % recordsPerChunk
	if i == 0 || r.borrowed {
		r.ownChunk()
	}
	r.last++
	return &r.current[i]
}

// ownChunk sets current to a chunk in which this world may write its next record.
func (r *records) ownChunk() {
	k := r.slot(r.last / recordsPerChunk)
	if k >= len(r.ring) {
		r.ring = append(r.ring, make([]recordChunk, k+1-len(r.ring))...)
	}

	// Reuse the memory of the oldest records if nobody else reads them. A borrowed chunk is always shared.
	chunk := &r.ring[k]
	if chunk.records == nil || chunk.shared {
		*chunk = recordChunk{records: new([recordsPerChunk]netsim.Record)}
	}
	if written := r.last % recordsPerChunk; written > 0 && r.borrowed {
		r.copied += copy(chunk.records[:written], r.current[:written])
	}
	r.current = chunk.records
	r.borrowed = false
}

// get returns the record of an event, if it is kept. The pointer is valid until the next call
// of next.
func (r *records) get(id netsim.EventID) (*netsim.Record, bool) {
	if id == 0 || id > r.last || id < r.from || r.last-id >= netsim.EventID(r.limit) {
		return nil, false
	}
	c := r.ring[r.slot((id-1)/recordsPerChunk)].records
	return &c[(id-1)%recordsPerChunk], true
}

// emptied returns an empty trace that continues r's numbering but shares none of its memory.
func (r *records) emptied() records {
	empty := records{limit: r.limit, last: r.last, from: r.last + 1}
	if withinChunk := r.last%recordsPerChunk != 0; withinChunk {
		empty.ownChunk()
	}
	return empty
}

// clone returns a copy-on-write trace for another world.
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
