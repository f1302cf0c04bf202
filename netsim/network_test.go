package netsim

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

const ms = time.Millisecond

// timedEvent is an event with the time at which it happened.
type timedEvent struct {
	Event
	at time.Duration
}

// timeline executes all events, and returns them with their times.
func timeline(s *Sim) (all []timedEvent) {
	var ev Event
	for s.Next(far, &ev) {
		all = append(all, timedEvent{ev, s.Now().Duration()})
	}
	return all
}

// delayOf returns the time that a new message needs over a link.
func delayOf(s *Sim, from, to NodeID) time.Duration {
	sent := s.Now().Duration()
	s.Send(from, to, nil, 1, 0)
	return timeline(s)[0].at - sent
}

func TestCutsListsUnmendedLinks(t *testing.T) {
	type link struct{ from, to NodeID }
	random := rand.New(rand.NewPCG(1, 1))
	nodes := []NodeID{1, 2, 63, 64, MaxNodes}
	s := New(1, MaxNodes, reliable(Exactly(ms)))
	want := map[link]Cut{}
	for step := range 300 {
		l := link{nodes[random.IntN(len(nodes))], nodes[random.IntN(len(nodes))]}
		switch choice := random.IntN(20); {
		case choice == 0:
			s.MendAll()
			clear(want)
		case choice < 8:
			s.Cut(l.from, l.to, false)
			delete(want, l)
		default:
			s.Cut(l.from, l.to, true)
			if _, wasCut := want[l]; !wasCut {
				want[l] = Cut{l.from, l.to, s.Now()}
			}
		}

		sorted := slices.SortedFunc(maps.Values(want), func(a, b Cut) int { return int(a.From-b.From)*1000 + int(a.To-b.To) })
		if !slices.Equal(s.Cuts(), sorted) {
			t.Fatalf("step %d: Cuts():\n got %+v\nwant %+v", step, s.Cuts(), sorted)
		}
		for _, to := range nodes {
			_, isCut := want[link{l.from, to}]
			s.Send(l.from, to, nil, 1, 0)
			if lost := timeline(s)[0].Kind == Lost; lost != isCut {
				t.Fatalf("step %d: message from %d to %d lost = %v, but link cut = %v; want them equal", step, l.from, to, lost, isCut)
			}
			if got := s.IsCut(l.from, to); got != isCut {
				t.Fatalf("step %d: IsCut(%d, %d) = %v, want %v", step, l.from, to, got, isCut)
			}
		}
	}
}

func TestLinkLatencyLastsUntilNetworkLatencyChanges(t *testing.T) {
	s := New(1, 3, reliable(Exactly(ms)))
	for _, step := range []struct {
		name               string
		change             func()
		there, back, worst time.Duration
	}{
		{"one direction", func() { s.SetLatency(1, 2, Exactly(9*ms)) }, 9 * ms, ms, 9 * ms},
		{"the same link again", func() { s.SetLatency(1, 2, Exactly(5*ms)) }, 5 * ms, ms, 5 * ms},
		{"another disk", func() { s.SetNetwork(Network{Latency: Exactly(ms), Disk: time.Second}) }, 5 * ms, ms, 5 * ms},
		{"another latency", func() { s.SetNetwork(reliable(Exactly(2 * ms))) }, 2 * ms, 2 * ms, 2 * ms},
		{"a faster link", func() { s.SetLatency(2, 1, Exactly(ms)) }, 2 * ms, ms, 2 * ms},
	} {
		step.change()
		expect.Equal(t, "delay from 1 to 2 after setting "+step.name, delayOf(s, 1, 2), step.there)
		expect.Equal(t, "delay from 2 to 1 after setting "+step.name, delayOf(s, 2, 1), step.back)
		expect.Equal(t, "MaxLatency() after setting "+step.name, s.MaxLatency(), step.worst)
	}

	s.SetLatency(3, 1, Exactly(time.Second))
	if got := s.MaxLatencyOf(func(from, _ NodeID) bool { return from != 3 }); got != 2*ms {
		t.Errorf("without the slow link, the longest latency is %v, want 2ms", got)
	}
}

func TestFaultsHappenWithinTheirRangeOfTime(t *testing.T) {
	latency := Exactly(10 * ms)
	for _, c := range []struct {
		name string
		net  Network
		cut  bool
		want Range
	}{
		{"a cut loses a message halfway", Network{Latency: latency}, true, Exactly(5 * ms)},
		{"a random loss is on the way", Network{Latency: latency, Loss: Always}, false, Range{2 * ms, 8 * ms}},
		{"reordering adds one to four latencies", Network{Latency: latency, Reorder: Always}, false, Range{20 * ms, 50 * ms}},
		{"reordering adds at least a millisecond", Network{Reorder: Always}, false, Range{ms, 4 * ms}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := New(1, 2, c.net)
			s.Cut(1, 2, c.cut)
			for i := range uint64(200) {
				s.Send(1, 2, nil, i, 0)
			}
			all := timeline(s)
			got := Range{all[0].at, all[len(all)-1].at}
			margin := (c.want.Max - c.want.Min) / 10
			if got.Min < c.want.Min || got.Min > c.want.Min+margin {
				t.Errorf("the first event of 200 messages is at %v, want %v", got.Min, Range{c.want.Min, c.want.Min + margin})
			}
			if got.Max < c.want.Max-margin || got.Max > c.want.Max {
				t.Errorf("the last event of 200 messages is at %v, want %v", got.Max, Range{c.want.Max - margin, c.want.Max})
			}
		})
	}
}

func TestADuplicateHasItsOwnLatency(t *testing.T) {
	s := New(1, 2, Network{Latency: Range{ms, time.Second}, Duplicate: Always})
	s.Send(1, 2, "m", 1, 0)
	all := timeline(s)
	if expect.Len(t, "events of a duplicated message", all, 2) && all[0].at == all[1].at {
		t.Errorf("the message and its copy both arrive at %v, want different times", all[0].at)
	}
	for _, ev := range all {
		if due := ev.Flight().Due.Duration(); ev.at != due {
			t.Errorf("message %d arrives at %v, but was due at %v", ev.Number, ev.at, due)
		}
	}
}

func TestEachWayOfSendingNumbersAndDescribesItsMessage(t *testing.T) {
	s := New(1, 2, reliable(Exactly(4*ms)))
	s.Send(2, 1, nil, 0, 0)
	s.Send(2, 1, nil, 0, 0)
	drain(s, far) // the free places of the queue now have another order than the numbers
	s.Send(1, 2, "plain", 1, 11)
	s.Resend(1, 2, 12)
	s.SendSized(1, 2, "sized", 2, 100, 13)
	s.SendRecorded(1, 2, "recorded", 3, 14, 4*ms, 0)
	s.SendRecordedCopy(1, 2, "recorded", 3, 15, 4*ms, 0)

	var want []Flight
	due := Time(8 * ms)
	for i, payload := range []string{"plain", "plain", "sized", "recorded", "recorded"} {
		want = append(want, Flight{
			Number: EventID(3 + i), From: 1, To: 2, Sent: Time(4 * ms), Due: due, LostAt: due,
			Copy: i == 1 || i == 4, Cause: EventID(11 + i), Payload: payload,
		})
	}
	expect.DeepEqual(t, "messages in flight", s.InFlight(nil), want)
	expect.Equal(t, "Messages()", s.Messages(), 7)
	var arrived []Flight
	for _, ev := range drain(s, far) {
		arrived = append(arrived, ev.Flight())
	}
	expect.DeepEqual(t, "delivered messages", arrived, want)
}

func TestDropOnTheWayLosesAllMessagesWithThePayload(t *testing.T) {
	dropped, other := new(int), new(int)
	s := New(1, 3, reliable(Exactly(10*ms)))
	s.Send(1, 2, dropped, 1, 0)
	s.Send(1, 3, dropped, 1, 0)
	s.Send(1, 2, other, 2, 0)
	s.AdvanceTo(Time(2 * ms))
	expect.Equal(t, "the first DropOnTheWay finds a message", s.DropOnTheWay(dropped), true)
	expect.Equal(t, "the second DropOnTheWay finds a message", s.DropOnTheWay(dropped), false)
	all := timeline(s)
	if len(all) != 3 {
		t.Fatalf("the events are %+v, want two losses and a delivery", all)
	}
	expect.Equal(t, "event of the message with another payload", all[2].Kind, Delivery)
	for _, ev := range all[:2] {
		expect.Equal(t, fmt.Sprint("reason for the loss of message ", ev.Number), ev.Why(), LostDropped)
		expect.Equal(t, fmt.Sprint("time of the loss of message ", ev.Number), ev.at, 6*ms)
	}
}

func TestUndeliveredHasTheMessagesThatCanStillArrive(t *testing.T) {
	s := New(1, 3, reliable(Exactly(ms)))
	s.Pause(2)
	s.Send(1, 2, "held", 1, 0)
	s.Send(3, 2, "held too", 2, 0)
	s.SetTimer(2, 0, Exactly(ms), 0)
	drain(s, far)
	s.Send(1, 3, "in flight", 3, 0)
	s.Drop(s.Send(1, 3, "dropped", 4, 0))

	want := []any{"in flight", "held", "held too"}
	for n := 1; n <= len(want); n++ {
		var got []any
		for payload := range s.Undelivered {
			if got = append(got, payload); len(got) == n && n < len(want) {
				break
			}
		}
		if !slices.Equal(got, want[:n]) {
			t.Errorf("the first %d undelivered messages are %q, want %q", n, got, want[:n])
		}
	}
	calls := 0
	s.Flights(func(Flight) bool { calls++; return false })
	if calls != 1 {
		t.Errorf("Flights yields %d messages to a loop that ends at the first, want 1", calls)
	}
}

func TestARecordingDecidesTheFateOfItsMessages(t *testing.T) {
	s := New(1, 3, Network{Latency: Exactly(time.Second), Loss: Always})
	s.PlayBack()
	s.SendRecorded(1, 2, "arrives", 1, 0, 7*ms, 0)
	s.SendRecorded(1, 3, "lost", 2, 0, 7*ms, 2*ms)
	s.Cut(1, 2, true)
	s.Pause(2)
	s.SendRecorded(1, 2, "cut", 3, 0, 7*ms, 3*ms)

	type fate struct {
		Payload any
		Loss    Loss
		At      time.Duration
	}
	var got []fate
	for _, ev := range timeline(s) {
		got = append(got, fate{ev.Payload, ev.Why(), ev.at})
	}
	want := []fate{{"lost", LostRandomly, 2 * ms}, {"cut", LostCut, 3 * ms}, {"arrives", NotLost, 7 * ms}}
	expect.DeepEqual(t, "fates of the recorded messages", got, want)
}

func TestLoseTurnsADeliveryIntoALoss(t *testing.T) {
	s := New(1, 2, reliable(Exactly(ms)))
	s.Send(1, 2, "m", 1, 0)
	ev := drain(s, far)[0]
	ev.Lose(LostDown, 5)
	f := ev.Flight()
	expect.Equal(t, "the event's kind", ev.Kind, Lost)
	expect.Equal(t, "reason for the loss", f.Lost, LostDown)
	expect.Equal(t, "time of the loss", f.LostAt, 5)
}

func TestBacklogIsTheTimeToTransmitTheQueue(t *testing.T) {
	s := New(1, 3, Network{Bandwidth: 8000}) // a byte in a millisecond
	s.SendSized(1, 2, nil, 1, 10, 0)
	s.SendSized(1, 2, nil, 2, 20, 0)
	s.AdvanceTo(Time(4 * ms))
	expect.Equal(t, "Backlog(1, 2), 4ms after queueing 30ms of data", s.Backlog(1, 2), 26*ms)
	expect.Equal(t, "backlog of the unused link 2->1", s.Backlog(2, 1), 0)
	expect.Equal(t, "backlog of the unused link 1->3", s.Backlog(1, 3), 0)
}
