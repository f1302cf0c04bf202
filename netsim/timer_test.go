package netsim

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestATimerFiresOnceAtItsLastSetting(t *testing.T) {
	s := New(1, 2, reliable(Exactly(time.Millisecond)))
	var ev Event
	s.SetTimer(1, 0, Exactly(10*time.Millisecond), 1)
	s.AdvanceTo(Time(5 * time.Millisecond))
	s.SetTimer(1, 0, Exactly(10*time.Millisecond), 2) // later: moved
	s.SetTimer(1, 1, Exactly(2*time.Millisecond), 3)
	s.SetTimer(2, 0, Exactly(20*time.Millisecond), 4)
	s.SetTimer(2, 0, Exactly(1*time.Millisecond), 5) // earlier: replaced
	type firing struct {
		at    time.Duration
		node  NodeID
		key   uint64
		cause EventID
	}
	var got []firing
	for s.Next(far, &ev) {
		got = append(got, firing{s.Now().Duration(), ev.Node, ev.Key, ev.Cause})
	}
	want := []firing{{6 * time.Millisecond, 2, 0, 5}, {7 * time.Millisecond, 1, 1, 3}, {15 * time.Millisecond, 1, 0, 2}}
	if !slices.Equal(got, want) {
		t.Errorf("the timers fired as %v, want %v (time in ns, node, key, cause)", got, want)
	}
}

func TestACancelledTimerDoesNotFireAndCanBeSetAgain(t *testing.T) {
	s := New(1, 1, reliable(Exactly(time.Millisecond)))
	s.SetTimer(1, 0, Exactly(5*time.Millisecond), 0)
	s.CancelTimer(1, 0)
	if all := drain(s, far); len(all) != 0 {
		t.Fatalf("events after CancelTimer: got %+v, want none", all)
	}
	s.SetTimer(1, 0, Exactly(5*time.Millisecond), 0)
	s.CancelTimer(1, 0)
	s.SetTimer(1, 0, Exactly(50*time.Millisecond), 9)
	if all := drain(s, far); expect.Len(t, "events after setting a cancelled timer again", all, 1) {
		expect.Equal(t, "the event's cause, given by the last SetTimer", all[0].Cause, 9)
	}
	s.CancelTimer(1, 7) // does not exist
}

func TestExpireFiresARunningTimerImmediately(t *testing.T) {
	s := New(1, 1, reliable(Exactly(time.Millisecond)))
	expect.Equal(t, "Expire of a stopped timer", s.Expire(1, 0), false)
	s.SetTimer(1, 0, Exactly(time.Second), 0)
	expect.Equal(t, "Expire of a running timer", s.Expire(1, 0), true)
	expect.Len(t, "timer events after Expire", drain(s, far), 1)
	expect.Equal(t, "time of the timeout", s.Now(), 0)
}

func TestATimerThatExpiresSaysHowLongItWaited(t *testing.T) {
	s := New(1, 1, reliable(Exactly(time.Millisecond)))
	s.SetTimer(1, 0, Exactly(time.Second), 0)
	s.AdvanceTo(Time(300 * time.Millisecond))
	s.Expire(1, 0)
	if all := drain(s, far); expect.Len(t, "events after Expire", all, 1) {
		expect.Equal(t, "Waited of a 1s timer that was expired at 300ms", all[0].Waited, 300*time.Millisecond)
	}
}

func TestTimerWithOverflowingDeadlineNeverFires(t *testing.T) {
	s := New(1, 1, reliable(Exactly(time.Millisecond)))
	s.AdvanceTo(Time(time.Hour))
	s.SetTimer(1, 0, Exactly(time.Minute), 0)
	s.SetTimer(1, 0, Exactly(math.MaxInt64), 0)
	s.SetTimer(1, 1, Range{Min: 0, Max: math.MaxInt64}, 0)
	s.SetTimer(1, 2, Exactly(time.Second), 0)
	all := drain(s, far)
	if len(all) != 1 {
		t.Fatalf("got %d events, want only the 1s timer: %+v", len(all), all)
	}
	expect.Equal(t, "key of the timer that fired", all[0].Key, 2)
	expect.Equal(t, "time of the timeout", s.Now(), Time(time.Hour+time.Second))
	if _, _, running := s.TimerLeft(1, 0); !running {
		t.Error("the endless timer is stopped, want it running")
	}
	s.SetTimer(1, 0, Exactly(time.Second), 0)
	if all := drain(s, far); expect.Len(t, "events after resetting the endless timer to 1s", all, 1) {
		expect.Equal(t, "key of the timer that fired after the reset", all[0].Key, 0)
	}
}

func TestDeferredEventsKeepTimeMonotonic(t *testing.T) {
	// The result must not depend on the number of steps. The event of the paused node
	// happens at the time of Resume.
	for _, steps := range [][]Time{{6}, {5, 6}, {1, 2, 3, 4, 5, 6}} {
		t.Run(fmt.Sprint("paused while advancing to ", steps), func(t *testing.T) {
			s := New(1, 2, reliable(Exactly(5)))
			s.Send(1, 2, nil, 77, 0)
			s.SetTimer(2, 0, Exactly(3), 0)
			s.Pause(2)
			for _, at := range steps {
				s.AdvanceTo(at)
			}
			s.Resume(2)
			all := drain(s, far)
			if len(all) != 2 {
				t.Fatalf("got %d events, want 2: %+v", len(all), all)
			}
			expect.Equal(t, "first event", all[0].Kind, Timer)
			expect.Equal(t, "second event", all[1].Kind, Delivery)
			expect.Equal(t, "time after the deferred events", s.Now(), 6)
		})
	}
}

func TestAdvanceToStopsAtAnEvent(t *testing.T) {
	s := New(1, 2, reliable(Exactly(5)))
	s.Send(1, 2, nil, 77, 0)
	s.SetTimer(2, 0, Exactly(2), 0)
	s.SetTimer(2, 0, Exactly(8), 0) // moved: nothing happens at 2
	s.AdvanceTo(100)
	expect.Equal(t, "time after AdvanceTo(100) with a message due at 5", s.Now(), 5)
	expect.Equal(t, "events left after AdvanceTo (the message and the timer)", len(drain(s, far)), 2)
	expect.Equal(t, "time of the last event", s.Now(), 8)
}

func TestResumeDeliversDeferredEventsInOrder(t *testing.T) {
	s := New(1, 2, reliable(Exactly(time.Millisecond)))
	s.SetTimer(1, 1, Exactly(3*time.Millisecond), 0)
	s.SetTimer(1, 0, Exactly(2*time.Millisecond), 0)
	s.Send(2, 1, "first", 1, 0)
	s.Pause(1)
	s.Write(1, 1, 0)
	// The disk continues without its process.
	if all := drain(s, Time(time.Second)); len(all) != 1 || all[0].Kind != Written {
		t.Fatalf("while paused: %+v, want only the write", all)
	}
	s.AdvanceTo(Time(time.Second))
	s.Resume(1)
	all := drain(s, far)
	if len(all) != 3 {
		t.Fatalf("got %d events after Resume, want 3: %+v", len(all), all)
	}
	expect.Equal(t, "the first event's payload", all[0].Payload, "first")
	expect.Equal(t, "the second event's timer", all[1].Key, 0)
	expect.Equal(t, "the third event's timer", all[2].Key, 1)
	expect.Equal(t, "time of the events", s.Now(), Time(time.Second))
}
