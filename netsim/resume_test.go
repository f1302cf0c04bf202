package netsim

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// A lease is safe only if no message overtakes a timer that expired before it arrived. All
// durations are a few nanoseconds, so that many events share an instant.
func TestPausesKeepTheOrderOfANodesEvents(t *testing.T) {
	const nodes = 3
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			s := New(seed, nodes, reliable(Exactly(2)))
			var due []Time // by the cause of an event
			var last [nodes + 1]EventID
			happened := 0

			next := func(limit Time) bool {
				var ev Event
				if !s.Next(limit, &ev) {
					return false
				}
				previous := last[ev.Node]
				if due[ev.Cause] < due[previous] {
					t.Fatalf("node %d got an event due at %v after one due at %v, want the earlier one first", ev.Node, due[ev.Cause], due[previous])
				}
				if due[ev.Cause] == due[previous] && ev.Cause < previous {
					t.Fatalf("node %d got event %d after event %d, both due at %v; want ties in the order of scheduling", ev.Node, ev.Cause, previous, due[previous])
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
				t.Fatalf("after resuming all nodes, %d events have happened, want all %d scheduled ones", happened, want)
			}
		})
	}
}
