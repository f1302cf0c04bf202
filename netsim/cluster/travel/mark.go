package travel

import "raftarium/netsim/cluster"

// mark summarises an event in two bytes: two flags, and 14 bits of the digest after it. Digests are chained, so a
// difference that one mark misses shows up in later marks.
type mark uint16

const (
	markNoted   mark = 1 << iota // the event has notes
	markNotable                  // one of its notes is notable, so SeekNotable stops at it
	markFlags   = markNoted | markNotable
)

// newMark returns the mark for an event, given its notes and the session's digest afterwards.
func newMark(digest uint64, notes []cluster.Note) mark {
	m := mark(digest^digest>>48) &^ markFlags
	for i := range notes {
		m |= markNoted
		if notes[i].Notable() {
			m |= markNotable
		}
	}
	return m
}
