package netsim

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

func TestParseDriftRoundTripsAndRefusesInvalidText(t *testing.T) {
	for text, want := range map[string]Drift{
		"+10%": 100_000, "-0.5%": -5000, "0%": 0, "0": 0, "25%": 250_000, "-90%": MinDrift, "+900%": MaxDrift, "+0.0001%": 1,
	} {
		d, ok := ParseDrift(text)
		if !ok || d != want {
			t.Errorf("ParseDrift(%q) = %d ppm, %v; want %d ppm", text, d, ok, want)
			continue
		}
		if again, ok := ParseDrift(d.String()); !ok || again != d {
			t.Errorf("%q is formatted as %q, which parses to %d (ok %v), want %d", text, d, again, ok, d)
		}
	}
	for _, text := range []string{"", "10", "%", "+%", "-91%", "901%", "1.23456%", "a%", "--1%", "+-1%", "99999999999%"} {
		if d, ok := ParseDrift(text); ok {
			t.Errorf("ParseDrift(%q) = %v, want it refused", text, d)
		}
	}
}

func TestDriftConvertsClockTimeToTrueTime(t *testing.T) {
	for d, want := range map[Drift]time.Duration{0: time.Second, 1_000_000: 500 * time.Millisecond, -500_000: 2 * time.Second} {
		if got := d.True(time.Second); got != want {
			t.Errorf("with a drift of %v, 1s on the clock takes %v, want %v", d, got, want)
		}
	}
	expect.Equal(t, "true length of 1ns on the fastest clock", MaxDrift.True(1), 1)
	expect.Equal(t, "true length of forever on the slowest clock", MinDrift.True(time.Duration(never)), time.Duration(never))
}

// fired runs a Sim to its end and returns the times at which timers of the node expired.
func fired(s *Sim, n NodeID) (times []Time) {
	var ev Event
	for s.Next(Time(time.Hour), &ev) {
		if ev.Kind == Timer && ev.Node == n {
			times = append(times, s.Now())
		}
	}
	return times
}

func TestTimersRunByTheClockOfTheirNode(t *testing.T) {
	s := New(1, 2, Network{})
	s.SetClock(1, 1_000_000)
	for n := NodeID(1); n <= 2; n++ {
		s.SetTimer(n, 0, Exactly(100*time.Millisecond), 0)
	}
	c := s.Clone()
	expect.DeepEqual(t, "expiry of a 100ms timer at double speed", fired(s, 1), []Time{Time(50 * time.Millisecond)})
	expect.DeepEqual(t, "expiry of a 100ms timer without drift", fired(c, 2), []Time{Time(100 * time.Millisecond)})
}

func TestSetClockRescalesRunningTimers(t *testing.T) {
	for drift, want := range map[Drift]time.Duration{
		1_000_000: 70 * time.Millisecond, -500_000: 160 * time.Millisecond,
	} {
		t.Run(fmt.Sprintf("100ms timer, drift %v from 40ms on", drift), func(t *testing.T) {
			s := New(1, 1, Network{})
			s.SetTimer(1, 0, Exactly(100*time.Millisecond), 0)
			s.AdvanceTo(Time(40 * time.Millisecond))
			s.SetClock(1, drift)
			left, _, running := s.TimerLeft(1, 0)
			expect.Equal(t, "the timer is running", running, true)
			expect.Equal(t, "time left", left, want-40*time.Millisecond)
			expect.DeepEqual(t, "expiry times", fired(s.Clone(), 1), []Time{Time(want)})
			// After another change back, the timer is the same as without any change.
			s.SetClock(1, 0)
			expect.DeepEqual(t, "expiry times after undoing the drift", fired(s, 1), []Time{Time(100 * time.Millisecond)})
		})
	}
}

func TestSetDiskAffectsOneDiskUntilReset(t *testing.T) {
	s := New(1, 2, Network{Disk: time.Millisecond})
	s.SetDisk(1, 20*time.Millisecond)
	s.Crash(1) // does not change the disk
	expect.Equal(t, "DiskTime(1) after SetDisk and a crash", s.DiskTime(1), 20*time.Millisecond)
	expect.Equal(t, "DiskTime of the untouched node 2", s.DiskTime(2), time.Millisecond)
	expect.Equal(t, "MaxDisk()", s.MaxDisk(), 20*time.Millisecond)
	s.Write(1, 1, 0)
	var ev Event
	expect.Equal(t, "an event follows the write", s.Next(Time(time.Second), &ev), true)
	expect.Equal(t, "the event's kind", ev.Kind, Written)
	expect.Equal(t, "time of the write", s.Now(), Time(20*time.Millisecond))
	s.ResetDisks()
	expect.Equal(t, "DiskTime(1) after the reset", s.DiskTime(1), time.Millisecond)
}

func TestOnAFullDiskWritesWaitInOrder(t *testing.T) {
	s := New(1, 1, Network{Disk: 10 * time.Millisecond})
	var ev Event
	s.Write(1, 1, 0)
	s.SetFull(1, true)
	s.Write(1, 2, 0)
	if !s.Next(Time(time.Second), &ev) {
		t.Fatal("no write finished, want write 1, which began before the disk was full")
	}
	expect.Equal(t, "number of the write that finished on the full disk", ev.Key, 1)
	s.Write(1, 3, 0)
	if s.Next(Time(time.Second), &ev) {
		t.Fatalf("got the event %+v while the disk is full, want none", ev)
	}
	full := s.AppendState(nil)
	s.AdvanceTo(Time(time.Second))
	s.SetFull(1, false)
	if string(full) == string(s.AppendState(nil)) {
		t.Error("the encoded state is the same with a full and a free disk, want them to differ")
	}
	seq, busy := s.Writing(1)
	expect.Equal(t, "the disk is writing once there is space", busy, true)
	expect.Equal(t, "number of the write in progress (2 and 3 are batched)", seq, 3)
	expect.Equal(t, "a write finishes once there is space", s.Next(Time(2*time.Second), &ev), true)
	expect.Equal(t, "number of the finished write", ev.Key, 3)
	expect.Equal(t, "time of the write", s.Now(), Time(1010*time.Millisecond))

	// A crash discards the waiting writes, but frees no space.
	s.SetFull(1, true)
	s.Write(1, 4, 0)
	s.Crash(1)
	s.Write(1, 1, 0)
	expect.Equal(t, "the disk is full after a crash", s.Full(1), true)
	expect.Equal(t, "a write finishes on the full disk", s.Next(Time(time.Hour), &ev), false)
	s.SetFull(1, false)
	if expect.Equal(t, "a write finishes after a crash, once there is space", s.Next(Time(time.Hour), &ev), true) {
		expect.Equal(t, "number of the write that finished after the crash", ev.Key, 1)
	}
}
