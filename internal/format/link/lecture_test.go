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
	const invalid = "#open=figure-7&step=-1&present"
	got, err := Parse(invalid)
	if err == nil {
		t.Errorf("Parse(%q) succeeded, want an error for the negative step", invalid)
	}
	expect.Equal(t, "the valid fields of "+invalid, got, Start{Open: "figure-7", Present: true})
}
