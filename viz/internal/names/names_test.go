package names_test

import (
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
)

func TestFormats(t *testing.T) {
	for want, got := range map[string]string{
		"S1 S12":   names.Servers([]raft.ID{1, 12}),
		"C2 → S3":  names.Link(script.Endpoint{Client: 2}, script.Endpoint{Server: 3}),
		"1:02.045": names.Clock(62045 * time.Millisecond),
		"59.99 s":  names.ShortClock(time.Minute - 1),
		"12:05":    names.ShortClock(725 * time.Second),
		"3:02 h":   names.ShortClock(182 * time.Minute),
		"120 h":    names.ShortClock(120 * time.Hour),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPrintableKeepsWholeCharactersWithinItsLimit(t *testing.T) {
	for limit, want := range map[int]string{-1: "", 2: "a", 3: "aä", 9: "aäb"} {
		if got := names.Printable("a\nä\x00b", limit); got != want {
			t.Errorf("within %d bytes: got %q, want %q", limit, got, want)
		}
	}
}
