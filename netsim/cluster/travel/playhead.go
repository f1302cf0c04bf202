package travel

import "raftarium/netsim"

// playhead is the cursor that the user sees, and its future is the current future. It is either paused, playing or
// seeking. A seek may take many calls to work.
type playhead struct {
	// Other components hold this pointer, so the playhead overwrites the cursor in place and never replaces the
	// pointer.
	*cursor

	engine      *engine
	checkpoints *checkpointStore
	health      *health // read-only
	setup       *setup

	seek  *seek // nil if no seek is in progress
	limit limit
	spent int // events used by the last call to work; see takeSpent
}

// limit is the last position in a future that the playhead may reach.
type limit struct {
	future *Future
	Moment
}

// seek is the state of a seek in progress. It normally has a single leg, to its target. In two cases, a second leg to
// finalTime follows as a new seek:
//   - A drag first shows the rough target, a cheap position near the pointer, for one frame.
//   - A file says that a future ends at {900 events, 3s}, but with different machines event 901 comes at 2s. The first
//     leg then ends at 2s, and the second continues to 3s.
type seek struct {
	target
	from      Moment // starting position, for reporting progress
	phase     seekPhase
	finalTime netsim.Time // 0 in a plain seek
}

type seekPhase uint8

const (
	toTarget         seekPhase = iota // the second leg follows only if the target is reached before finalTime
	toRoughTarget                     // the next call to work heads for the target
	afterRoughTarget                  // the next call to work starts the second leg, wherever the playhead is
)

func (p *playhead) setLimit(f *Future, m Moment) { p.limit = limit{f, m} }

// currentLimit returns the current future's limit. ok is false if it has none.
func (p *playhead) currentLimit() (m Moment, ok bool) {
	return p.limit.Moment, p.limit.future == p.future
}

// clampToLimit clamps m to the current future's limit, if any.
func (p *playhead) clampToLimit(m Moment) Moment {
	if l, ok := p.currentLimit(); ok {
		return m.atMost(l)
	}
	return m
}

// end returns the current future's last computed position, clamped to its limit.
func (p *playhead) end() Moment { return p.clampToLimit(p.future.End()) }

// play advances towards the given position, and reports whether it arrived. If a seek is in progress, it works on that
// instead.
func (p *playhead) play(to Moment, events int) (reached bool) {
	if p.seek != nil {
		p.work(events)
		return false
	}
	t := target{Moment: p.setup.clampToRun(p.clampToLimit(to)), purpose: playing}
	result := p.engine.drive(p.cursor, &t, &events)
	if result == overshot || result == untrusted {
		// A new cursor has to return to this event, usually because Clone proved faulty. Most faulty clones show up
		// within fullFingerprintUntil events, in which case the seek finishes here and the playhead doesn't appear to
		// move.
		back := eventTarget(p.session.Events())
		back.Moment = p.clampToLimit(back.Moment)
		p.restart(p.future, back)
		p.work(fullFingerprintUntil)
	}
	return result == arrived
}

// beginSeek starts a seek to t. Cursors only move forward, so it puts the playhead at the best starting point: its
// current position, a checkpoint or the start of the run.
func (p *playhead) beginSeek(t target) {
	t.Moment = p.clampToLimit(t.Moment)
	t.purpose = seeking
	*p.cursor = *p.engine.nearestCursor(p.cursor, p.future, &t)
	p.seek = &seek{target: t, from: p.position()}
}

// restart is like beginSeek, but discards the current cursor and continues in f.
func (p *playhead) restart(f *Future, t target) {
	*p.cursor = *p.engine.nearestCursor(nil, f, &t)
	p.beginSeek(t)
}

// beginDrag starts a seek that shows a rough time for one frame, and then goes on to its destination.
func (p *playhead) beginDrag(rough, destination netsim.Time) {
	p.beginSeek(timeTarget(rough))
	p.seek.phase = toRoughTarget
	p.seek.finalTime = destination
}

// enter makes f current and seeks to a position in it. The caller must have dropped the old future's caches.
func (p *playhead) enter(f *Future, to Moment) {
	p.restart(f, target{Moment: to})
	p.seek.finalTime = to.At
}

// destination returns the seek's target, or the playhead's position if there is no seek. A seek to an event is ended
// first, because its destination time isn't known yet.
func (p *playhead) destination() Moment {
	if p.seek != nil && p.seek.atEvent {
		p.endSeek()
	}
	if p.seek != nil {
		return p.seek.Moment
	}
	return p.position()
}

// work advances the seek by at most the given number of events, and reports whether it is complete.
func (p *playhead) work(events int) (done bool) {
	if p.seek == nil {
		return true
	}

	budget := events
	done, needsSecondLeg := p.workOnLeg(p.seek, &budget)
	if needsSecondLeg {
		p.beginSeek(timeTarget(p.seek.finalTime))
		done, _ = p.workOnLeg(p.seek, &budget) // a plain seek has no further leg
	}
	p.spent = events - budget

	if done {
		p.seek = nil
		p.checkpoints.dropDistant()
	}
	return done
}

// workOnLeg moves the playhead towards the target of s, and reports whether this leg is done.
func (p *playhead) workOnLeg(s *seek, budget *int) (done, needsSecondLeg bool) {
	switch {
	case s.phase == toTarget:
		done = p.engine.move(p.cursor, &s.target, budget)
		return done, done && p.position().At < s.finalTime
	case s.phase == toRoughTarget && *budget != unlimited: // otherwise no frame would show it
		p.engine.move(p.cursor, &s.target, budget)
		s.phase = afterRoughTarget
		return false, false
	}
	return true, true
}

// takeSpent returns and resets the number of events used by the last call to work.
func (p *playhead) takeSpent() (events int) {
	events, p.spent = p.spent, 0
	return events
}

func (p *playhead) isSeeking() bool { return p.seek != nil }

// progress returns how far the seek has come, from 0 to 1000. ok is false if there is no seek.
func (p *playhead) progress() (permille int, ok bool) {
	if p.seek == nil {
		return 0, false
	}
	permilleOf := func(from, now, to int64) int { return int(min(max(now-from, 0)*1000/max(to-from, 1), 1000)) }
	s, now := p.seek, p.position()
	byEvents := permilleOf(int64(s.from.Events), int64(now.Events), int64(s.Events))
	byTime := permilleOf(int64(s.from.At), int64(now.At), int64(s.At))
	return max(byEvents, byTime), true
}

func (p *playhead) cancelSeek() { p.seek = nil }

func (p *playhead) finishSeek() { p.work(unlimited) }

// endSeek ends any seek before a command that depends on the playhead's position. It completes a seek to a computed
// position, and cancels any other, which could take a very long time.
func (p *playhead) endSeek() {
	if s, end := p.seek, p.end(); s != nil && (s.Events <= end.Events || s.At <= end.At) {
		p.finishSeek()
	}
	p.cancelSeek()

	if !p.health.trusts(p.cursor) { // a faulty Clone may have corrupted it, so recompute this position
		p.beginSeek(positionTarget(p.position()))
		p.finishSeek()
	}
}
