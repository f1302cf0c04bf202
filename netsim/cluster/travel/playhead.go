package travel

import "raftarium/netsim"

// playhead is the cursor that the user sees. Its future is the current one. It either rests, plays, or
// carries out a seek, which may take many calls of work.
type playhead struct {
	// Other parts of the run keep this pointer to read it. So the playhead overwrites its cursor, and
	// never replaces the pointer.
	*cursor

	engine      *engine
	checkpoints *checkpointStore
	health      *health // read-only
	setup       *setup

	seek  *seek // nil if no seek is in progress
	limit limit
	spent int // the events of the last call of work; see takeSpent
}

// limit is the last moment of a future that the playhead may reach.
type limit struct {
	future *Future
	Moment
}

// seek is a move of the playhead in progress. It is one leg, to its target. In two cases, a second leg to
// finalTime follows, as a new seek:
//   - A drag first shows a cheap instant near the pointer, the rough target, for one frame of the interface.
//   - A file says that a future ends at {900 events, 3s}, but with other machines event 901 comes at 2s.
//     The first leg then ends at 2s, and the second goes on to 3s.
type seek struct {
	target
	from      Moment // the start, for the progress that Seeking reports
	stage     seekStage
	finalTime netsim.Time // 0 in a plain seek
}

type seekStage uint8

const (
	toTarget         seekStage = iota // the second leg follows only if the target is reached before finalTime
	toRoughTarget                     // the next call of work heads for the target
	afterRoughTarget                  // the next call of work starts the second leg, wherever the playhead is
)

func (p *playhead) setLimit(f *Future, m Moment) { p.limit = limit{f, m} }

// horizon returns the limit of the current future. ok is false if it has none.
func (p *playhead) horizon() (m Moment, ok bool) { return p.limit.Moment, p.limit.future == p.future }

// clampToLimit returns m, or the limit of the current future if that is earlier.
func (p *playhead) clampToLimit(m Moment) Moment {
	if l, ok := p.horizon(); ok {
		return m.atMost(l)
	}
	return m
}

// end returns the newest computed instant of the current future, up to its limit.
func (p *playhead) end() Moment { return p.clampToLimit(p.future.End()) }

// play moves forward to a moment, and reports whether it has arrived. During a seek it works on that instead.
func (p *playhead) play(to Moment, events int) (reached bool) {
	if p.seek != nil {
		p.work(events)
		return false
	}
	t := target{Moment: p.setup.clampToRun(p.clampToLimit(to)), purpose: playing}
	result := p.engine.drive(p.cursor, &t, &events)
	if result == missed || result == damaged {
		// A new cursor must return to this event, usually because a Clone has proved wrong. Most wrong
		// clones show within compareUntil events, so this seek is then done at once, and the playhead stays.
		back := eventTarget(p.session.Events())
		back.Moment = p.clampToLimit(back.Moment)
		p.restart(p.future, back)
		p.work(compareUntil)
	}
	return result == arrived
}

// beginSeek puts the playhead at the start of the shortest way to t, because it can only move forward.
// That start is its present position, a checkpoint, or the start of the run.
func (p *playhead) beginSeek(t target) {
	t.Moment = p.clampToLimit(t.Moment)
	t.purpose = seeking
	*p.cursor = *p.engine.nearestCursor(p.cursor, p.future, &t)
	p.seek = &seek{target: t, from: p.moment()}
}

// restart is like beginSeek, but discards the present position, and continues in f.
func (p *playhead) restart(f *Future, t target) {
	*p.cursor = *p.engine.nearestCursor(nil, f, &t)
	p.beginSeek(t)
}

// beginDrag starts a seek that shows a rough time for one frame, and then goes on to its destination.
func (p *playhead) beginDrag(rough, destination netsim.Time) {
	p.beginSeek(timeTarget(rough))
	p.seek.stage = toRoughTarget
	p.seek.finalTime = destination
}

// enter makes a future current and seeks a moment of it. The caller must have dropped the caches of the old one.
func (p *playhead) enter(f *Future, to Moment) {
	p.restart(f, target{Moment: to})
	p.seek.finalTime = to.At
}

// destination returns the target of the seek, or else the position of the playhead. It first ends a seek to
// an event, because that does not know the time of its destination yet.
func (p *playhead) destination() Moment {
	if p.seek != nil && p.seek.atEvent {
		p.endSeek()
	}
	if p.seek != nil {
		return p.seek.Moment
	}
	return p.moment()
}

// work computes at most so many events of the seek, and reports whether it is complete.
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
	case s.stage == toTarget:
		done = p.engine.move(p.cursor, &s.target, budget)
		return done, done && p.moment().At < s.finalTime
	case s.stage == toRoughTarget && *budget != unlimited: // otherwise no frame would show it
		p.engine.move(p.cursor, &s.target, budget)
		s.stage = afterRoughTarget
		return false, false
	}
	return true, true
}

// takeSpent returns the number of events in the last call of work, and resets it.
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
	s, now := p.seek, p.moment()
	byEvents := permilleOf(int64(s.from.Events), int64(now.Events), int64(s.Events))
	byTime := permilleOf(int64(s.from.At), int64(now.At), int64(s.At))
	return max(byEvents, byTime), true
}

func (p *playhead) cancelSeek() { p.seek = nil }

func (p *playhead) finishSeek() { p.work(unlimited) }

// endSeek ends the seek before a command that starts from the playhead. It completes a seek to a
// computed instant, and cancels any other, which could take very long.
func (p *playhead) endSeek() {
	if s, end := p.seek, p.end(); s != nil && (s.Events <= end.Events || s.At <= end.At) {
		p.finishSeek()
	}
	p.cancelSeek()

	if !p.health.trusts(p.cursor) { // a wrong Clone may have damaged it, so compute this moment again
		p.beginSeek(momentTarget(p.moment()))
		p.finishSeek()
	}
}
