package lecture_test

import (
	"fmt"
	"testing"

	"raftarium/internal/teach/lecture"
)

func TestStopCarriesTheFirstCueSinceThePreviousStop(t *testing.T) {
	for steps, want := range map[string]string{
		"at 2ms note A;at 3ms press P;at 3ms crash s2;at 4ms note B;at 5ms note C":                  "A B(button P does crash s2) C ",
		"at 2ms note A;at 2ms press P;at 2ms hide logs;at 3ms heal;at 3ms crash s2;at 3ms note B":   "A B(button P does heal) ",
		"at 2ms note A;at 3ms press P;at 3ms crash s2;at 4ms press Q;at 4ms crash s3;at 5ms note B": "A B(button P does crash s2) ",
		"at 2ms note A;at 3ms press P;at 4ms note B;at 5ms crash s2;at 6ms note C":                  "A B(button P does <nil>) C ",
		"at 2ms note A;at 3ms press P;at 3ms expect s2 log empty;at 4ms crash s2;at 5ms note B":     "A B(button P does crash s2) ",
		"at 2ms note A;at 3ms crash s2;at 4ms note B;at 5ms press P;at 5ms crash s3":                "A B ",
	} {
		stops, err := lecture.Stops(code, parse(t, steps))
		got := ""
		for _, s := range stops {
			got += s.Text
			if s.Cue != nil {
				got += fmt.Sprintf("(button %s does %v)", s.Cue.Label, s.Cue.Action)
			}
			got += " "
		}
		if got != want || err != nil {
			t.Errorf("stops and their cues for the steps %q:\n got %q (error %v)\nwant %q", steps, got, err, want)
		}
	}
}
