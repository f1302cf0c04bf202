package netsim

import (
	"strconv"
	"strings"
	"time"
)

// Bandwidth is a link's capacity in bits per second. 0 means unlimited.
type Bandwidth int64

// The valid range for a non-zero Bandwidth.
const (
	MinBandwidth Bandwidth = 1000
	MaxBandwidth Bandwidth = 1_000_000_000_000
)

// bandwidthUnits lists the units and their powers of ten, largest first.
var bandwidthUnits = [...]struct {
	name  string
	zeros int
}{{"Gbit", 9}, {"Mbit", 6}, {"kbit", 3}, {"bit", 0}}

// ParseBandwidth parses "unlimited", or a bandwidth from 1kbit to 1000Gbit, such as "10Mbit"
// or "1.5Mbit". It ignores case.
func ParseBandwidth(s string) (b Bandwidth, ok bool) {
	lower := strings.ToLower(s)
	if lower == "unlimited" {
		return 0, true
	}
	for _, unit := range bandwidthUnits {
		if number, hasUnit := strings.CutSuffix(lower, strings.ToLower(unit.name)); hasUnit {
			n, ok := parseDecimal(number, unit.zeros)
			b = Bandwidth(n)
			return b, ok && b >= MinBandwidth && b <= MaxBandwidth
		}
	}
	return 0, false
}

// String formats the bandwidth in the syntax that ParseBandwidth accepts.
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

// Time returns how long it takes to transmit the given number of bytes.
func (b Bandwidth) Time(bytes int) time.Duration {
	if b <= 0 {
		return 0
	}
	return scaled(time.Duration(bytes), 8*uint64(time.Second), uint64(b))
}

// transmitter sends messages one at a time over a bandwidth-limited, directed link.
type transmitter struct {
	idleFrom    Time // when the last transmission ends
	lastArrival Time // when the last message arrives, ignoring any reordering delay
}

// transmit reserves the link for a message and returns its departure time, to which the caller adds the latency.
func (t *transmitter) transmit(now Time, transmission, latency time.Duration) (departure Time) {
	start := max(t.idleFrom, now)
	t.idleFrom = min(start.Add(transmission), maxEventTime)

	// Hold back a low-latency message so that it doesn't overtake the previous one.
	t.lastArrival = max(t.lastArrival, t.idleFrom.Add(latency))
	return t.lastArrival - Time(latency)
}

// transmitters holds a node's outgoing transmitters, indexed by receiver. It grows on demand.
type transmitters []transmitter

// to returns the transmitter for a receiver. The pointer is valid until the next call.
func (ts *transmitters) to(receiver NodeID) *transmitter {
	for len(*ts) <= int(receiver) {
		*ts = append(*ts, transmitter{})
	}
	return &(*ts)[receiver]
}

// backlog returns how much longer the link to the given receiver will be busy.
func (ts transmitters) backlog(to NodeID, now Time) time.Duration {
	if int(to) >= len(ts) {
		return 0
	}
	return max(ts[to].idleFrom.Sub(now), 0)
}

// reset clears the backlog for the given receiver.
func (ts transmitters) reset(to NodeID) {
	if int(to) < len(ts) {
		ts[to] = transmitter{}
	}
}
