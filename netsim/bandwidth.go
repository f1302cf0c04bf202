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

// linkQueue is the queue of a directed link with a limited bandwidth.
type linkQueue struct {
	idleFrom    Time // end of the last transmission
	lastArrival Time // arrival of the last message, without the delay of reordering
}

func (s *Sim) linkQueue(from, to NodeID) *linkQueue {
	nd := &s.nodes[from]
	for len(nd.linkQueues) <= int(to) {
		nd.linkQueues = append(nd.linkQueues, linkQueue{})
	}
	return &nd.linkQueues[to]
}

// Backlog returns the time that a link needs to transmit the messages in its queue.
func (s *Sim) Backlog(from, to NodeID) time.Duration {
	if queues := s.nodes[from].linkQueues; int(to) < len(queues) {
		return max(queues[to].idleFrom.Sub(s.now), 0)
	}
	return 0
}

// SendSized is like Send, for a message of so many bytes that obeys Network.Bandwidth. The
// message waits for the earlier ones on its link, is transmitted, and then has the link's
// latency. Only Network.Reorder changes the order of such messages. The queue has no limit, as
// the sender of a TCP connection sees it, and a cut empties it.
func (s *Sim) SendSized(from, to NodeID, payload any, digest uint64, bytes int, cause EventID) EventID {
	s.remember(from, to, payload, digest)
	s.largestMessage = max(s.largestMessage, bytes)
	latency := s.Latency(from, to)
	random := s.messageRandom(from, to, digest)

	departure := s.now
	if !s.IsCut(from, to) {
		q := s.linkQueue(from, to)
		start := max(q.idleFrom, s.now)
		q.idleFrom = min(start.Add(s.net.Bandwidth.Time(bytes)), maxEventTime)

		// A message with a short latency departs later, so that it does not overtake the one before.
		flightTime := Time(latency.at(random))
		q.lastArrival = max(q.lastArrival, q.idleFrom+flightTime)
		departure = q.lastArrival - flightTime
	}

	i, it := s.queue.allocate()
	number := s.initMessage(it, from, to, payload, digest, cause)
	s.sendWithFaults(i, it, departure, latency, random)
	return number
}
