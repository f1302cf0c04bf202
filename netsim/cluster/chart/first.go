package chart

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
)

// firstSearch finds the first event in which two futures differ. It first brings a replay of each to their
// parting, and then steps both side by side. It can pause after any event.
type firstSearch struct {
	until netsim.Time // the search gives up after this time

	replays            [2]*travel.Replay // nil once a difference is found
	parted             bool              // both replays are at the parting or beyond
	committedAtParting raft.Index        // 0 until the replays have got there

	done  bool
	first [2]Happening // if done is set, zero means that the futures are equal up to until
}

// work continues until the search is done or the budget ends. Each call must get the same futures, and the last
// event that they share.
func (s *firstSearch) work(run *travel.Run, futures [2]*travel.Future, lastShared netsim.EventID, budget int) {
	until := max(futures[0].Until(), futures[1].Until())
	if until > s.until && s.first == [2]Happening{} { // the futures have grown, and were equal so far
		s.until = until
		s.done = false
	}
	if s.done {
		return
	}

	// Bring the replays to the place where the search continues. Usually they are there already. But if an action
	// has changed a future, replayTo makes a new replay.
	for i, f := range futures {
		event := max(lastShared, 1)
		if s.parted {
			event = s.replays[i].Events()
		}
		var arrived bool
		s.replays[i], arrived = replayTo(run, s.replays[i], f, event, &budget)
		if !arrived {
			s.parted = false
			return
		}
	}
	if !s.parted {
		s.parted = true
		s.committedAtParting = s.replays[0].Stats().Committed
	}

	const cost = 4 // of two events with their texts
	for ; !s.done && budget > 0; budget -= cost {
		s.done = s.compareNext()
	}
}

// compareNext performs one event in each future.
func (s *firstSearch) compareNext() (done bool) {
	if s.replays[0].Now() > s.until {
		return true
	}
	a, b := nextHappening(s.replays[0].Session), nextHappening(s.replays[1].Session)
	if a.At != b.At || a.Text != b.Text {
		s.first = [2]Happening{a, b}
		s.replays = [2]*travel.Replay{}
		return true
	}
	bothEnded := a.Event == 0
	return bothEnded
}

// Happening is an event in words.
type Happening struct {
	Event  netsim.EventID // 0 if the future has no further event
	At     netsim.Time
	Text   string
	Action bool // the event is an action, and not a message or a timer
}

// nextHappening performs and describes the next event that is no commentary.
func nextHappening(s *cluster.Session) Happening {
	for {
		_, noted := s.Notes(0)
		if !s.Step() {
			return Happening{}
		}
		r, ok := s.Trace(s.Events())
		if !ok {
			return Happening{}
		}
		if story.Commentary(r) {
			continue
		}
		h := Happening{r.ID, r.At, cluster.Describe(r), r.Kind == cluster.KindAction}
		if notes, _ := s.Notes(noted); len(notes) > 0 {
			h.Text = notes[0].Text
		}
		return h
	}
}
