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

// A future stores the marks of the events after its fork. With the fork at event 100 and three marks,
// firstMarked is 101, lastMarked is 103, and markOf(101) is marks[0]. An ancestor has the earlier marks.

func (f *Future) firstMarked() netsim.EventID { return f.fork.Events + 1 }

func (f *Future) lastMarked() netsim.EventID { return f.fork.Events + netsim.EventID(len(f.marks)) }

func (f *Future) markOf(event netsim.EventID) *mark { return &f.marks[event-f.firstMarked()] }

// record handles the event that a cursor has just computed. It adds the mark of a new event to
// its future, and compares that of a known one.
func (r *Run) record(c *cursor) mark {
	notes := c.finishEvent()
	digest := c.session.Digest()
	m := mark(digest^digest>>48) &^ markFlags
	for i := range notes {
		m |= markNoted
		if notes[i].Notable() {
			m |= markNotable
		}
	}

	event := c.session.Events()
	owner := c.future.owner(event)
	if isReplay := event <= owner.lastMarked(); isReplay {
		if *owner.markOf(event) != m {
			r.blameMismatch(event, c.touchedByClone() || owner.dependsOnClone(event))
			if !c.touchedByClone() {
				*owner.markOf(event) = m // this cursor continues, so its events count from now on
			}
		}
		return m
	}

	owner.marks = append(owner.marks, m)
	if c.isClone && owner.firstEventByClone == 0 {
		owner.firstEventByClone = event
	}
	if len(notes) > 0 {
		r.unobservedNotes = append(r.unobservedNotes, notes...)
	}
	return m
}

// previous returns the last event up to and including last that has a flag, or 0.
func (f *Future) previous(last netsim.EventID, flag mark) netsim.EventID {
	for last > 0 {
		owner := f.owner(last)
		for event := min(last, owner.lastMarked()); event >= owner.firstMarked(); event-- {
			if *owner.markOf(event)&flag != 0 {
				return event
			}
		}
		last = owner.fork.Events
	}
	return 0
}

// following returns the first computed event after the given one that has a flag, or 0.
func (f *Future) following(after netsim.EventID, flag mark) (found netsim.EventID) {
	// Each ancestor has earlier events, so its result replaces that of its child. The loop ends at the
	// root at the latest, whose fork is 0.
	last := f.End().Events // the last event of f that owner stores
	for owner := f.nearestForked(); last > after; owner = owner.parent {
		for event := max(after+1, owner.firstMarked()); event <= last; event++ {
			if *owner.markOf(event)&flag != 0 {
				found = event
				break
			}
		}
		last = owner.fork.Events
	}
	return found
}
