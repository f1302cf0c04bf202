package netsim

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Bandwidth is the capacity of a link in bits per second. 0 is unlimited.
type Bandwidth int64

// The limits of a bandwidth other than 0.
const (
	MinBandwidth Bandwidth = 1000
	MaxBandwidth Bandwidth = 1_000_000_000_000
)

// bandwidthUnits lists the units with their number of zeros, the largest first.
var bandwidthUnits = [...]struct {
	name  string
	zeros int
}{{"Gbit", 9}, {"Mbit", 6}, {"kbit", 3}, {"bit", 0}}

// ParseBandwidth parses "unlimited", or a bandwidth from 1kbit to 1000Gbit, such as "10Mbit"
// or "1.5Mbit". It ignores case.
func ParseBandwidth(s string) (Bandwidth, error) {
	lower := strings.ToLower(s)
	if lower == "unlimited" {
		return 0, nil
	}
	for _, unit := range bandwidthUnits {
		num, ok := strings.CutSuffix(lower, strings.ToLower(unit.name))
		whole, frac, _ := strings.Cut(num, ".")
		if !ok || whole == "" || len(frac) > unit.zeros {
			continue
		}
		n, err := strconv.ParseUint(whole+frac+strings.Repeat("0", unit.zeros-len(frac)), 10, 63)
		if b := Bandwidth(n); err == nil && b >= MinBandwidth && b <= MaxBandwidth {
			return b, nil
		}
	}
	return 0, fmt.Errorf("%q is not a bandwidth from %v to %v: write it like 10Mbit", s, MinBandwidth, MaxBandwidth)
}

// String returns the bandwidth in the format of ParseBandwidth.
func (b Bandwidth) String() string {
	if b == 0 {
		return "unlimited"
	}
	digits := strconv.FormatInt(int64(b), 10)
	units := bandwidthUnits[:]
	for len(digits) <= units[0].zeros {
		units = units[1:]
	}
	point := len(digits) - units[0].zeros
	return strings.TrimSuffix(digits[:point]+"."+strings.TrimRight(digits[point:], "0"), ".") + units[0].name
}

// Time returns the time to transmit a number of bytes.
func (b Bandwidth) Time(bytes int) time.Duration {
	if b <= 0 {
		return 0
	}
	return scaled(time.Duration(bytes), 8*uint64(time.Second), uint64(b))
}

// transmitter sends the messages of a directed link with a limited bandwidth, one after another.
type transmitter struct {
	idleFrom    Time // end of the last transmission
	lastArrival Time // arrival of the last message, without the delay of reordering
}

// transmit occupies the link for one more message, and returns the time from which its latency counts.
func (t *transmitter) transmit(now Time, transmission, latency time.Duration) (departure Time) {
	start := max(t.idleFrom, now)
	t.idleFrom = min(start.Add(transmission), maxEventTime)

	// A message with a short latency departs later, so that it does not overtake the one before.
	t.lastArrival = max(t.lastArrival, t.idleFrom.Add(latency))
	return t.lastArrival - Time(latency)
}

// transmitters has the transmitter of each link from one node, by receiver. It grows on demand.
type transmitters []transmitter

// to returns the transmitter for a receiver. The pointer is valid until the next call.
func (ts *transmitters) to(receiver NodeID) *transmitter {
	for len(*ts) <= int(receiver) {
		*ts = append(*ts, transmitter{})
	}
	return &(*ts)[receiver]
}

// backlog returns the time until the link to a receiver is idle.
func (ts transmitters) backlog(to NodeID, now Time) time.Duration {
	if int(to) >= len(ts) {
		return 0
	}
	return max(ts[to].idleFrom.Sub(now), 0)
}

// reset makes the link to a receiver idle.
func (ts transmitters) reset(to NodeID) {
	if int(to) < len(ts) {
		ts[to] = transmitter{}
	}
}
