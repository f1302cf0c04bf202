package logrows

import (
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestNewRowSplitsALineIntoItsParts(t *testing.T) {
	r := newRow(" S2 (down): 1, 2 # note")
	got := []string{r.raw, r.trimmed, r.text, r.name, r.cells}
	want := []string{" S2 (down): 1, 2 ", "S2 (down): 1, 2", " s2       : 1, 2 ", "s2", " 1, 2"}
	expect.DeepEqual(t, "raw, trimmed, text, name and cells", got, want)
}

func TestAnnotationsCountFromTheEndOfTheLog(t *testing.T) {
	got := newRow("S1: 1(x=2) 1 2 (slow)").annotations
	want := []annotation{{text: "x=2", entriesAfter: 2, inline: true}, {text: "slow"}}
	expect.DeepEqual(t, "annotations", got, want)
}

func TestRowWithManyShortTermsIsRefused(t *testing.T) {
	const text = "leader in t3 leader t1 leader t1 leader t1 leader t1 leader t1 (slow)"
	if p, err := Read(text); err == nil {
		t.Errorf("Read(%q) gives the logs %v, want an error", text, p.Logs)
	}
}
