package logrows

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestNewRowSplitsALineIntoItsParts(t *testing.T) {
	const line = " S2 (down): 1, 2 # note"
	r := newRow(line)
	call := fmt.Sprintf("newRow(%q)", line)
	expect.Equal(t, call+".raw", r.raw, " S2 (down): 1, 2 ")
	expect.Equal(t, call+".trimmed", r.trimmed, "S2 (down): 1, 2")
	expect.Equal(t, call+".text", r.text, " s2       : 1, 2 ")
	expect.Equal(t, call+".name", r.name, "s2")
	expect.Equal(t, call+".cells", r.cells, " 1, 2")
}

func TestAnnotationsCountFromTheEndOfTheLog(t *testing.T) {
	const line = "S1: 1(x=2) 1 2 (slow)"
	got := newRow(line).annotations
	want := []annotation{{text: "x=2", entriesAfter: 2, inline: true}, {text: "slow"}}
	expect.DeepEqual(t, fmt.Sprintf("annotations of %q", line), got, want)
}

func TestRowOfRepeatedLeaderLabelsIsRefused(t *testing.T) {
	const text = "leader in t3 leader t1 leader t1 leader t1 leader t1 leader t1 (slow)"
	if p, err := Read(text); err == nil {
		t.Errorf("Read(%q) gives the logs %v, want an error", text, p.Logs)
	}
}
