package netsim

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

// arrivals returns the times and the payloads of all deliveries.
func arrivals(s *Sim) (times []time.Duration, payloads []int) {
	for ev := (Event{}); s.Next(maxEventTime, &ev); {
		if ev.Kind == Delivery {
			times, payloads = append(times, s.Now().Duration()), append(payloads, ev.Payload.(int))
		}
	}
	return times, payloads
}

func TestBandwidthInBitsIsPrintedInKilobits(t *testing.T) {
	if b, ok := ParseBandwidth("9600bit"); !ok || b.String() != "9.6kbit" {
		t.Errorf("ParseBandwidth(\"9600bit\") = %v, %v; want 9.6kbit", b, ok)
	}
}

func TestMessagesQueueUpOnTheirOwnLink(t *testing.T) {
	const ms = time.Millisecond
	s := New(1, 3, Network{Latency: Exactly(5 * ms), Bandwidth: 8_000_000}) // 1,000 bytes in 1 ms
	s.SendSized(1, 2, 0, 0, 10_000, 0)
	clone := s.Clone()
	for i, s := range []*Sim{s, clone} {
		name := []string{"the original", "the clone"}[i]
		s.SendSized(1, 2, 1, 1, 1000, 0)
		s.SendSized(2, 1, 2, 2, 1000, 0)
		s.SendSized(1, 3, 3, 3, 2000, 0)
		got, _ := arrivals(s)
		expect.DeepEqual(t, name+": arrival times (1 kB on 2->1, 2 kB on 1->3, 10 kB and 1 kB on 1->2)", got, []time.Duration{6 * ms, 7 * ms, 15 * ms, 16 * ms})
	}
	expect.Equal(t, "MaxLatency() with 5ms of latency and 10ms to transmit 10 kB", s.MaxLatency(), 15*ms)
}

func TestLinkWithABandwidthKeepsTheOrder(t *testing.T) {
	s := New(1, 2, Network{Latency: Range{0, time.Second}, Bandwidth: MaxBandwidth})
	for i := range 100 {
		s.SendSized(1, 2, i, uint64(i), 10, 0)
	}
	_, got := arrivals(s)
	expect.Equal(t, "delivered messages", len(got), 100)
	if !slices.IsSorted(got) {
		t.Errorf("the messages arrived in the order %v, want 0 to 99", got)
	}
}

func TestCutEmptiesTheQueue(t *testing.T) {
	s := New(1, 2, Network{Bandwidth: 8000})
	s.SendSized(1, 2, 0, 0, 1_000_000, 0)
	s.Cut(1, 2, true)
	s.SendSized(1, 2, 1, 1, 1_000_000, 0)
	s.MendAll()
	s.SendSized(1, 2, 2, 2, 1000, 0)
	got, _ := arrivals(s)
	expect.DeepEqual(t, "arrival times, with 1 kB sent at 1 kB/s after the link was mended", got, []time.Duration{time.Second})
}

func TestParseBandwidthAcceptsOnlyValidRates(t *testing.T) {
	for text, want := range map[string]Bandwidth{"unlimited": 0, "1kbit": 1e3, "10Mbit": 1e7, "1.5Mbit": 15e5, "1.001kbit": 1001, "1000Gbit": 1e12} {
		if got, ok := ParseBandwidth(text); got != want || !ok {
			t.Errorf("ParseBandwidth(%q) = %d, %v; want %d", text, got, ok, want)
		}
		expect.Equal(t, fmt.Sprintf("Bandwidth(%d).String()", want), want.String(), text)
	}
	for _, text := range []string{"", "10", "10MB", "0Mbit", "-1Mbit", "+1Mbit", ".5Mbit", "0.9kbit", "999bit", "9600.5bit", "1.0001kbit", "1001Gbit", "99999999999999999999Gbit"} {
		if got, ok := ParseBandwidth(text); ok {
			t.Errorf("ParseBandwidth(%q) = %v, want it refused", text, got)
		}
	}
}
