package cluster

import "raftarium/netsim"

// recordsInChunk is the number of records in a chunk.
const recordsInChunk = 256

// maxRecords limits the records of a run.
const maxRecords = 1 << 24

// records keeps the newest records of a run. They are in chunks, which a world shares with
// its clones. A clone copies the pointers to the chunks, and later the records of the chunk
// that it continues.
type records struct {
	ring  []recordChunk // chunk k is at place k modulo chunks; the ring grows to that length
	limit int           // number of records that are kept, a power of two
	last  netsim.EventID
	from  netsim.EventID // earlier records were dropped
	// current is the chunk of the last record. With currentIsShared, another world writes the next
	// records in it.
	current         *[recordsInChunk]netsim.Record
	currentIsShared bool
	copied          int // records that this world copied from others
}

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
func (t *records) chunks() int { return (t.limit+recordsInChunk-1)/recordsInChunk + 1 }

// next returns the place of the next record. The caller writes all of its fields: it may hold
// an old record. The pointer is valid until the next call.
func (t *records) next() *netsim.Record {
	i := t.last % recordsInChunk
	if i == 0 || t.currentIsShared {
		t.nextChunk(int(i))
	}
	t.last++
	return &t.current[i]
}

// nextChunk provides a chunk in which this world may write from place i on.
func (t *records) nextChunk(i int) {
	k := int(t.last/recordsInChunk) % t.chunks()
	if k >= len(t.ring) {
		t.ring = append(t.ring, make([]recordChunk, k+1-len(t.ring))...)
	}
	c := &t.ring[k]
	if i > 0 || c.at == nil || c.shared {
		*c = recordChunk{at: new([recordsInChunk]netsim.Record)}
	}
	if i > 0 {
		t.copied += copy(c.at[:i], t.current[:i])
	}
	t.current, t.currentIsShared = c.at, false
}

// get returns the record of an event, if it is kept. The pointer is valid until the next call
// of next.
func (t *records) get(id netsim.EventID) (*netsim.Record, bool) {
	if id == 0 || id > t.last || id < t.from || t.last-id >= netsim.EventID(t.limit) {
		return nil, false
	}
	c := t.ring[int((id-1)/recordsInChunk)%t.chunks()].at
	return &c[(id-1)%recordsInChunk], true
}

// keep drops all but the newest n records, and the chunks that hold none of those.
func (t *records) keep(n int) {
	if n >= t.limit || netsim.EventID(n) >= t.last {
		return
	}
	t.from = max(t.from, t.last+1-netsim.EventID(n))
	ring := make([]recordChunk, len(t.ring))
	for k := (t.from - 1) / recordsInChunk; k*recordsInChunk < t.last; k++ {
		i := int(k) % t.chunks()
		ring[i] = t.ring[i]
	}
	t.ring = ring
}

// emptied returns a list that continues the numbers of t, without its records and its memory.
func (t *records) emptied() records {
	c := records{limit: t.limit, last: t.last, from: t.last + 1, currentIsShared: true}
	if t.last%recordsInChunk != 0 {
		c.current = new([recordsInChunk]netsim.Record)
		c.nextChunk(int(t.last % recordsInChunk))
	}
	return c
}

// clone returns a list of the same records for another world.
func (t *records) clone() records {
	for i := range t.ring {
		t.ring[i].shared = true
	}
	c := *t
	c.ring = append([]recordChunk(nil), t.ring...)
	c.currentIsShared, c.copied = true, 0
	return c
}
