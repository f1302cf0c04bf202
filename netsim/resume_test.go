package netsim

import (
	"math/rand/v2"
	"testing"
	"time"
)

// A lease is safe only if no message overtakes a timer that expired before it arrived. All
// durations are a few nanoseconds, so that many events share an instant.
func TestPausesKeepTheOrderOfANodesEvents(t *testing.T) {
	const nodes = 3
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		s := New(seed, nodes, calm(Exactly(2)))
		var due []Time // by the cause of an event
		var last [nodes + 1]EventID
		happened := 0

		next := func(limit Time) bool {
			var ev Event
			if !s.Next(limit, &ev) {
				return false
			}
			previous := last[ev.Node]
			tieReversed := due[ev.Cause] == due[previous] && ev.Cause < previous
			if due[ev.Cause] < due[previous] || tieReversed {
				t.Fatalf("seed %d: node %d got event %d (due at %d) after event %d (due at %d), want it before",
					seed, ev.Node, ev.Cause, due[ev.Cause], previous, due[previous])
			}
			last[ev.Node] = ev.Cause
			happened++
			return true
		}

		due = append(due, 0) // no event has the cause 0
		for range 200 {
			n := NodeID(1 + random.IntN(nodes))
			cause := EventID(len(due))
			switch random.IntN(7) {
			case 0:
				s.Send(n%nodes+1, n, nil, uint64(cause), cause)
				due = append(due, s.Now()+2)
			case 1:
				wait := time.Duration(random.IntN(4))
				s.SetTimer(n, int(cause), Exactly(wait), cause)
				due = append(due, s.Now()+Time(wait))
			case 2:
				s.Pause(n)
			case 3:
				s.Resume(n)
			case 4:
				s.AdvanceTo(s.Now() + 1)
			default:
				next(s.Now())
			}
		}

		for n := range NodeID(nodes) {
			s.Resume(n + 1)
		}
		for next(far) {
		}
		if want := len(due) - 1; happened != want {
			t.Fatalf("seed %d: got %d events, want %d", seed, happened, want)
		}
	}
}
