package link

import (
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestParseReadsOpenStepAndPresent(t *testing.T) {
	want := Start{Open: "Wahl & ü+1", Step: 3, Present: true, Embed: true, Paused: true}
	if got, err := Parse(want.Encode()); err != nil || got != want {
		t.Errorf("Parse(%q) = %+v, %v; want %+v", want.Encode(), got, err, want)
	}
	got, err := Parse("#open=figure-7&step=-1&present")
	expect.Equal(t, "step=-1 is an error", err != nil, true)
	expect.Equal(t, "the fields beside step=-1", got, Start{Open: "figure-7", Present: true})
}
