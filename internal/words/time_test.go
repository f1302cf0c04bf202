package words_test

import (
	"testing"
	"time"

	"raftarium/internal/words"
)

func TestClockRoundsDown(t *testing.T) {
	for d, want := range map[time.Duration]string{
		0:                 "0.00 s",
		631653410:         "0.63 s",
		2309999174:        "2.30 s",
		time.Minute - 1:   "59.99 s",
		725 * time.Second: "12:05",
		182 * time.Minute: "3:02 h",
		120 * time.Hour:   "120 h",
	} {
		if got := words.Clock(d); got != want {
			t.Errorf("Clock(%v) = %q, want %q", d, got, want)
		}
	}
}

func TestInSecondsRoundsToTheNearestMillisecond(t *testing.T) {
	for d, want := range map[time.Duration]string{
		0:               "0.000 s",
		1250400000:      "1.250 s",
		time.Minute - 1: "60.000 s",
	} {
		if got := words.InSeconds(d); got != want {
			t.Errorf("InSeconds(%v) = %q, want %q", d, got, want)
		}
	}
}
