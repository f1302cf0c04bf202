package names_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
)

func TestServersLinksAndClocksAreFormatted(t *testing.T) {
	expect.Equal(t, "Servers(1, 12)", names.Servers([]raft.ID{1, 12}), "S1 S12")
	expect.Equal(t, "Link(c2, s3)", names.Link(script.Endpoint{Client: 2}, script.Endpoint{Server: 3}), "C2 → S3")
	expect.Equal(t, "Clock(62.045s)", names.Clock(62045*time.Millisecond), "1:02.045")
}

func TestPrintableKeepsWholeCharactersWithinItsLimit(t *testing.T) {
	for limit, want := range map[int]string{-1: "", 2: "a", 3: "aä", 9: "aäb"} {
		if got := names.Printable("a\nä\x00b", limit); got != want {
			t.Errorf(`Printable("a\nä\x00b", %d) = %q, want %q`, limit, got, want)
		}
	}
}

func TestClockFormatsMinutesSecondsAndMilliseconds(t *testing.T) {
	for d, want := range map[time.Duration]string{
		0: "0:00.000", 1500 * time.Microsecond: "0:00.001", 12483 * time.Millisecond: "0:12.483", 61*time.Minute + 5*time.Millisecond: "61:00.005",
	} {
		if got := names.Clock(d); got != want {
			t.Errorf("Clock(%v) = %q, want %q", d, got, want)
		}
	}
}
