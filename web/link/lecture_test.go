package link

import "testing"

func TestAnAddressNamesAStopOfTheLibrary(t *testing.T) {
	want := Start{Open: "Wahl & ü+1", Step: 3, Present: true, Embed: true, Paused: true}
	if got, err := Parse(want.Encode()); err != nil || got != want {
		t.Errorf("%s is %+v, %v", want.Encode(), got, err)
	}
	if got, err := Parse("#open=figure-7&step=-1&present"); err == nil || got != (Start{Open: "figure-7", Present: true}) {
		t.Errorf("got %+v, %v", got, err)
	}
}
