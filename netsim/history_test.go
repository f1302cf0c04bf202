package netsim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// resent returns the payloads of the copies that a Resend delivers, in the order of their arrival.
func resent(s *Sim, from, to NodeID) (payloads []int) {
	const cause = 1 << 40
	s.Resend(from, to, cause)
	var ev Event
	for s.Next(maxEventTime, &ev) {
		if ev.Cause == cause && ev.Kind == Delivery && ev.Peer == from && ev.Node == to && ev.Flight().Copy {
			payloads = append(payloads, ev.Payload.(int))
		}
	}
	return payloads
}

// modelledLink is a network with the expected history of its link from 1 to 2.
type modelledLink struct {
	sim  *Sim
	want []int
}

func (l *modelledLink) send(m int, sized bool) {
	if sized {
		l.sim.SendSized(1, 2, m, Mix(uint64(m), 1), 10, 0)
	} else {
		l.sim.Send(1, 2, m, Mix(uint64(m), 1), 0)
	}
	l.sim.Send(2, 1, -m, uint64(m), 0)
	l.want = append(slices.DeleteFunc(l.want, func(old int) bool { return old == m }), m)
	l.want = l.want[max(len(l.want)-ResendLimit, 0):]
}

func TestResendRepeatsTheLastDistinctMessagesOfEachClone(t *testing.T) {
	for seed := range uint64(slow.Count(6, 30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			net := Network{Latency: Range{time.Millisecond, 9 * time.Millisecond}, Loss: Percent(30), Duplicate: Percent(20), Reorder: Percent(20)}
			links := []*modelledLink{{sim: New(seed, 2, net)}}
			kinds := 1 + r.IntN(3*ResendLimit)
			for round := range 40 {
				l := links[r.IntN(len(links))]
				for range r.IntN(2*maxHistoryLength) >> r.IntN(10) {
					l.send(r.IntN(kinds), seed%2 == 0)
				}
				l.sim.Cut(1, 2, r.IntN(2) == 0)
				if r.IntN(3) == 0 {
					links = append(links, &modelledLink{l.sim.Clone(), slices.Clone(l.want)})
				}
				l = links[r.IntN(len(links))]
				if got := resent(l.sim, 1, 2); !slices.Equal(got, l.want) {
					t.Fatalf("round %d: payloads that Resend(1, 2) delivered, oldest first:\n got %v\nwant %v", round, got, l.want)
				}
			}
		})
	}
}

func TestResendRepeatsAtMost64Messages(t *testing.T) {
	s := New(1, 2, Network{Latency: Exactly(time.Millisecond)})
	for m := range 100 {
		s.Send(1, 2, m, uint64(m)<<8, 0) // all digests compete for one slot
	}
	got := resent(s, 1, 2)
	if len(got) != 64 {
		t.Fatalf("got %d resent messages, want 64: %+v", len(got), got)
	}
	expect.Equal(t, "first resent message (the last 64 of 0 to 99)", got[0], 36)
	if !slices.IsSorted(got) {
		t.Errorf("resent %v, want ascending order", got)
	}
	expect.Equal(t, "HasSent on the unused reverse link", s.HasSent(2, 1), false)
	expect.Equal(t, "messages resent on the unused reverse link", s.Resend(2, 1, 0), 0)
}
