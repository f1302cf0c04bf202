package travel

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Comparison describes the differences between two futures.
type Comparison struct {
	A         string `json:"a"` // A and B are the futures' names
	B         string `json:"b"`
	ForkPoint Moment `json:"parting"`
	// First is the first event that differs, or nil if there is none before the longer future ends.
	First *Difference `json:"first"`
	// Differences compares the states at time At.
	At          netsim.Time  `json:"at_ns"`
	Differences []Difference `json:"differences"`
}

// Difference is a fact, such as "leader" or "term of S2", with its value in each future.
type Difference struct {
	What string `json:"what"`
	A    string `json:"a"`
	B    string `json:"b"`
}

const none = "none"

// maxCompareEvents limits the new events that a comparison computes, because the user can't interrupt it.
const maxCompareEvents = 1_000_000

var errTooFar = fmt.Errorf("the comparison needs more than %d new events: go to an earlier time, or play both futures up to here", maxCompareEvents)

// comparer performs one comparison using private cursors. Both futures' forks must be known.
type comparer struct {
	engine  *engine
	futures []*Future // used to number futures in errors
	budget  int       // new events left to compute
}

// fillIn sets First and Differences in an otherwise complete result.
func (c *comparer) fillIn(result Comparison, a, b *Future) (Comparison, error) {
	inA, err := c.factsAt(a, result.At)
	if err != nil {
		return Comparison{}, err
	}
	inB, err := c.factsAt(b, result.At)
	if err != nil {
		return Comparison{}, err
	}
	result.First = c.firstDifference(a, b, result.ForkPoint)
	if c.budget <= 0 {
		return Comparison{}, errTooFar
	}

	all := maps.Clone(inA)
	maps.Copy(all, inB)
	for _, what := range slices.Sorted(maps.Keys(all)) {
		if inA[what] != inB[what] {
			result.Differences = append(result.Differences, Difference{what, cmp.Or(inA[what], none), cmp.Or(inB[what], none)})
		}
	}
	return result, nil
}

// privateCursor returns a new cursor at an already computed position in f.
func (c *comparer) privateCursor(f *Future, t target) *cursor {
	private := c.engine.nearestCursor(nil, f, &t)
	c.engine.move(private, &t, new(unlimited))
	return private
}

// factsAt returns f's facts after all events up to time t.
func (c *comparer) factsAt(f *Future, t netsim.Time) (map[string]string, error) {
	s := c.privateCursor(f, target{Moment: Moment{f.end.Events, min(t, f.end.At)}}).session
	for reached := false; !reached; { // AdvanceWithin stops at each violation
		if c.budget <= 0 {
			return nil, errTooFar
		}
		before := s.Events()
		reached = s.AdvanceWithin(t, netsim.EventID(c.budget))
		c.budget -= int(s.Events() - before)
	}
	if err := s.Full(); err != nil && s.Now() < t {
		return nil, fmt.Errorf("future %d does not reach %v: %w", slices.Index(c.futures, f)+1, t, err)
	}
	return facts(s), nil
}

// firstDifference steps two futures from their fork point until they differ. That happens at the very next event,
// unless the step at the fork point is skipped.
func (c *comparer) firstDifference(a, b *Future, forkPoint Moment) *Difference {
	start := eventTarget(forkPoint.Events)
	cursorA, cursorB := c.privateCursor(a, start), c.privateCursor(b, start)
	for end := max(a.Until(), b.Until()); cursorA.session.Now() <= end && c.budget > 0; {
		event := cursorA.session.Events() + 1
		if event > min(a.end.Events, b.end.Events) {
			c.budget -= 2 // one event in each future; known events are free
		}
		moreA, moreB := cursorA.session.Step(), cursorB.session.Step()
		if cursorA.session.Digest() != cursorB.session.Digest() {
			return &Difference{fmt.Sprintf("event %d", event), describeEvent(cursorA, event), describeEvent(cursorB, event)}
		}
		if !moreA && !moreB {
			break
		}
	}
	return nil
}

// describeEvent formats the time and description of c's last event, or returns none if that isn't the given event.
func describeEvent(c *cursor, event netsim.EventID) string {
	if c.session.Events() != event {
		return none
	}
	text := "an event without narration"
	if notes, ok := c.keptNotes(event); ok {
		text = notes[0].Text
	} else if rec, ok := c.session.Trace(event); ok {
		text = cluster.Describe(rec)
	}
	return fmt.Sprintf("%v: %s", c.session.Now(), text)
}

// facts returns the facts to compare, by name. Key values come from the running server that has applied the most.
func facts(s *cluster.Session) map[string]string {
	var v cluster.View
	s.View(&v)
	values := map[string]string{
		"committed entries":   fmt.Sprint(v.Stats.Committed),
		"answered operations": fmt.Sprint(v.Stats.Puts + v.Stats.Appends + v.Stats.Gets + v.Stats.CompareAndSwaps),
	}
	if l := v.Leader(); l != nil {
		values["leader"] = words.Name(l.ID)
	}
	if list := v.Verdict.Violations; len(list) > 0 {
		values["first violation"] = string(list[0].Property)
	} else if v.Verdict.Undecided() {
		values["first violation"] = "undecided"
	}

	newest := new(cluster.ServerView)
	for i := range v.Servers {
		server := &v.Servers[i]
		suffix := fmt.Sprintf(" of S%d", server.ID)
		values["term"+suffix] = fmt.Sprint(server.Raft.Term)
		values["state"+suffix] = "crashed"
		if server.Up {
			values["commit index"+suffix] = fmt.Sprint(server.Raft.Commit)
			values["state"+suffix] = server.Raft.Role.String()
		}
		if server.Paused {
			values["state"+suffix] += ", paused"
		}
		if server.KV.Applied > newest.KV.Applied {
			newest = server
		}
	}
	for _, k := range newest.KV.Keys {
		values["value of "+script.Visible(k.Key)] = strconv.Quote(string(k.Value))
	}
	return values
}
