package netsim

import (
	"errors"
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"time"
)

// This file has the properties in which the machines of the nodes differ: the speed of the clock, and the
// speed and the free space of the disk.

// Drift is the error of a clock's speed, in parts per million. It is positive for a fast
// clock, negative for a slow one, and 0 for an exact one.
type Drift int32

// The limits of a clock's drift: from a tenth of the true speed to ten times that speed.
const (
	MinDrift Drift = -900_000
	MaxDrift Drift = 9_000_000
)

// ParseDrift parses a drift from -90% to +900%, with at most four decimals, such as
// "+10%", "-0.5%" or "0%".
func ParseDrift(s string) (Drift, error) {
	malformed := fmt.Errorf("%q is not a clock drift: write it like +10%% or -0.5%%", s)
	number, ok := strings.CutSuffix(s, "%")
	if !ok && number != "0" {
		return 0, malformed
	}

	sign := int64(1)
	if rest, slow := strings.CutPrefix(number, "-"); slow {
		sign, number = -1, rest
	} else {
		number = strings.TrimPrefix(number, "+")
	}

	// A percentage with exactly four decimals has the digits of its parts per million: 0.5% is 0.5000%, or 5000.
	whole, decimals, _ := strings.Cut(number, ".")
	if len(decimals) > 4 || whole == "" {
		return 0, malformed
	}
	magnitude, err := strconv.ParseUint(whole+decimals+strings.Repeat("0", 4-len(decimals)), 10, 31)
	perMillion := sign * int64(magnitude)
	switch {
	case err != nil && !errors.Is(err, strconv.ErrRange):
		return 0, malformed
	case err != nil || perMillion < int64(MinDrift) || perMillion > int64(MaxDrift):
		return 0, fmt.Errorf("%q is out of range: a clock's drift is from %v to %v", s, MinDrift, MaxDrift)
	}
	return Drift(perMillion), nil
}

// String returns the drift in the format of ParseDrift, with its sign: "+10%".
func (d Drift) String() string {
	switch {
	case d < 0:
		return "-" + Ratio(-int64(d)).String()
	case d > 0:
		return "+" + Ratio(d).String()
	}
	return "0%"
}

// True returns the real time in which a clock of this drift counts the duration counted,
// which must not be negative. For example, a timer of 300 ms takes 200 ms on a clock at +50%.
// The result is rounded down, but is at least 1 ns for a positive duration.
func (d Drift) True(counted time.Duration) time.Duration {
	return scaled(counted, uint64(Always), d.speed())
}

// speed returns the speed of a clock in parts per million of the true speed, which is Always.
func (d Drift) speed() uint64 { return uint64(int64(Always) + int64(d)) }

// scaled returns d*num/den without overflow. Its maximum is the longest duration.
func scaled(d time.Duration, num, den uint64) time.Duration {
	if d <= 0 || num == den {
		return d
	}
	hi, lo := bits.Mul64(uint64(d), num)
	if hi >= den { // the quotient needs more than 64 bits
		return time.Duration(never)
	}
	q, _ := bits.Div64(hi, lo, den)
	if q > uint64(never) {
		return time.Duration(never)
	}
	return max(time.Duration(q), 1)
}

// hardware holds the properties of a node's machine. They survive a crash.
type hardware struct {
	clock   Drift
	ownDisk bool          // the disk has its own write time
	disk    time.Duration // duration of a durable write
	full    bool          // writes wait until there is space
}

// SetClock sets the drift of a node's clock from now on. The remaining time of its timers
// changes accordingly.
func (s *Sim) SetClock(n NodeID, d Drift) {
	nd := &s.nodes[n]
	oldDrift := nd.hardware.clock
	nd.hardware.clock = d
	if oldDrift == d {
		return
	}

	for key := range nd.timers {
		t := &nd.timers[key]
		oldLeft := t.deadline.Sub(s.now)
		expiresLater := t.armed && t.deadline < never && oldLeft > 0
		if !expiresLater {
			continue
		}
		newLeft := scaled(oldLeft, oldDrift.speed(), d.speed())
		if Time(newLeft) > maxEventTime-s.now {
			t.total = newLeft
			t.deadline = never
			continue
		}

		t.total += newLeft - oldLeft
		t.deadline = s.now.Add(newLeft)
		if t.deadline < t.queuedAt { // a later deadline keeps its item: see timer
			s.queueTimer(n, key, t)
		}
	}
}

// Clock returns the drift of a node's clock.
func (s *Sim) Clock(n NodeID) Drift { return s.nodes[n].hardware.clock }

// Clocks returns the drifts of the slowest and of the fastest clock.
func (s *Sim) Clocks() (slowest, fastest Drift) {
	for i := range s.nodes {
		slowest = min(slowest, s.nodes[i].hardware.clock)
		fastest = max(fastest, s.nodes[i].hardware.clock)
	}
	return slowest, fastest
}

// SetDisk sets the duration of durable writes on one node, from the next write on.
func (s *Sim) SetDisk(n NodeID, d time.Duration) {
	h := &s.nodes[n].hardware
	h.ownDisk = true
	h.disk = d
}

// ResetDisks makes all disks use Network.Disk again.
func (s *Sim) ResetDisks() {
	for i := range s.nodes {
		s.nodes[i].hardware.ownDisk = false
	}
}

// DiskTime returns the duration of a durable write on a node.
func (s *Sim) DiskTime(n NodeID) time.Duration {
	if h := &s.nodes[n].hardware; h.ownDisk {
		return h.disk
	}
	return s.net.Disk
}

// MaxDisk returns the duration of a durable write on the slowest disk.
func (s *Sim) MaxDisk() time.Duration {
	longest := s.net.Disk
	for i := range s.nodes {
		longest = max(longest, s.DiskTime(NodeID(i)))
	}
	return longest
}

// SetFull sets whether the disk of a node is full. On a full disk, no write starts:
// requests wait in order until there is space, as in a program that retries its write. A
// write in progress finishes. Neither a crash nor a restart frees space.
func (s *Sim) SetFull(n NodeID, full bool) {
	nd := &s.nodes[n]
	nd.hardware.full = full
	if !full && !nd.disk.busy && nd.disk.hasBacklog() {
		s.startWrite(n)
	}
}

// Full reports whether the disk of a node is full.
func (s *Sim) Full(n NodeID) bool { return s.nodes[n].hardware.full }

// Writing reports whether a write is in progress, and the sequence number up to which it
// writes.
func (s *Sim) Writing(n NodeID) (seq uint64, busy bool) {
	d := &s.nodes[n].disk
	return d.writing, d.busy
}

// WriteLasts reports whether a write is in progress that began at least d ago.
func (s *Sim) WriteLasts(n NodeID, d time.Duration) bool {
	disk := &s.nodes[n].disk
	return disk.busy && s.now.Sub(disk.began) >= d
}

// WriteLeft returns the time until the write in progress ends, or 0.
func (s *Sim) WriteLeft(n NodeID) time.Duration { return max(s.nodes[n].disk.ends.Sub(s.now), 0) }
