package netsim

import (
	"errors"
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"time"
)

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
	bad := fmt.Errorf("%q is not a clock drift: write it like +10%% or -0.5%%", s)
	num, ok := strings.CutSuffix(s, "%")
	if !ok && num != "0" {
		return 0, bad
	}
	sign := int64(1)
	if rest, slow := strings.CutPrefix(num, "-"); slow {
		sign, num = -1, rest
	} else {
		num = strings.TrimPrefix(num, "+")
	}
	whole, frac, _ := strings.Cut(num, ".")
	if len(frac) > 4 || whole == "" {
		return 0, bad
	}
	n, err := strconv.ParseUint(whole+frac+strings.Repeat("0", 4-len(frac)), 10, 31)
	switch {
	case err != nil && !errors.Is(err, strconv.ErrRange):
		return 0, bad
	case err != nil || sign*int64(n) < int64(MinDrift) || sign*int64(n) > int64(MaxDrift):
		return 0, fmt.Errorf("%q is out of range: a clock's drift is from %v to %v", s, MinDrift, MaxDrift)
	}
	return Drift(sign * int64(n)), nil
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
// which must not be negative. The result is rounded down, but is at least 1 ns for a
// positive duration.
func (d Drift) True(counted time.Duration) time.Duration {
	return scaled(counted, uint64(Always), uint64(int64(Always)+int64(d)))
}

// scaled returns d*num/den without overflow. Its maximum is the longest duration.
func scaled(d time.Duration, num, den uint64) time.Duration {
	if d <= 0 || num == den {
		return d
	}
	hi, lo := bits.Mul64(uint64(d), num)
	if hi >= den {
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
	before := nd.hardware.clock
	nd.hardware.clock = d
	if before == d {
		return
	}
	for key := range nd.timers {
		t := &nd.timers[key]
		if left := t.deadline.Sub(s.now); t.armed && t.deadline < never && left > 0 {
			rest := scaled(left, uint64(int64(Always)+int64(before)), uint64(int64(Always)+int64(d)))
			if Time(rest) > maxEventTime-s.now {
				t.total, t.deadline = rest, never
				continue
			}
			t.total += rest - left
			t.deadline = s.now.Add(rest)
			if t.deadline < t.queuedAt {
				s.queueTimer(n, key, t)
			}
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
	h.ownDisk, h.disk = true, d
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
	most := s.net.Disk
	for i := range s.nodes {
		most = max(most, s.DiskTime(NodeID(i)))
	}
	return most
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
