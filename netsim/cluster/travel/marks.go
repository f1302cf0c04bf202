package travel

import "raftarium/netsim"

// mark describes an event in two bytes: two flags, and 14 bits of the digest after it. Digests
// are chained, so a difference that one mark misses shows in the next.
type mark uint16

const (
	markNoted   mark = 1 << iota // the event has notes
	markNotable                  // one of its notes is notable, so SeekNotable stops at it
	markFlags   = markNoted | markNotable
)

// record handles the event that a cursor has just computed. It adds the mark of a new event to
// f, and compares that of a known one.
func (r *Run) record(c *cursor, f *Future) mark {
	digest := c.session.Digest()
	m := mark(digest^digest>>48) &^ markFlags
	notes, next := c.session.Notes(c.nextNote)
	c.nextNote = next
	c.eventAt = c.session.Now()
	for i := range notes {
		m |= markNoted
		if notes[i].Notable() {
			m |= markNotable
		}
	}

	event := c.session.Events()
	f = f.owner(event)
	if i := int(event - f.fork.Events - 1); i < len(f.marks) { // the event is known
		if f.marks[i] != m && r.mismatch(c, f) {
			f.marks[i] = m
		}
		return m
	}

	f.marks = append(f.marks, m)
	if c.isClone && f.firstEventByClone == 0 {
		f.firstEventByClone = event
	}
	if len(notes) > 0 {
		r.unobservedNotes = append(r.unobservedNotes, notes...)
	}
	return m
}

// previous returns the last event up to from that has a flag, or 0.
func (f *Future) previous(from netsim.EventID, flag mark) netsim.EventID {
	for from > 0 {
		f = f.owner(from)
		for i := min(int(from-f.fork.Events), len(f.marks)); i > 0; i-- {
			if f.marks[i-1]&flag != 0 {
				return f.fork.Events + netsim.EventID(i)
			}
		}
		from = f.fork.Events
	}
	return 0
}

// following returns the first computed event after the given one that has a flag, or 0.
func (f *Future) following(after netsim.EventID, flag mark) (found netsim.EventID) {
	f = f.nearestForked()
	// Each ancestor has earlier events, so its result replaces that of its child.
	for last := f.end.Events; last > after; f, last = f.parent, f.fork.Events {
		for e := max(after, f.fork.Events); e < last; e++ {
			if f.marks[e-f.fork.Events]&flag != 0 {
				found = e + 1
				break
			}
		}
	}
	return found
}
