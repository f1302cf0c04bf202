package progress

import (
	"strings"
	"testing"
	"time"
	"unicode"

	"raftarium/netsim"
)

func TestWaitMeterMeasuresTheUsedShareOfTheBound(t *testing.T) {
	type stretch struct {
		start, to int // the start of the client's oldest wait and the end of the stretch, in seconds
		access    Access
	}
	quick := Access{Majority: 1, UsualBound: 4 * time.Second}
	slow := Access{Majority: 1, UsualBound: 100 * time.Second}
	hanging := Access{Majority: 1, UsualBound: 4 * time.Second, Takeover: 3 * time.Second}
	for name, test := range map[string]struct {
		stretches []stretch
		percent   int64
	}{
		"each bound gets its share":        {[]stretch{{0, 2, quick}, {0, 12, slow}}, 60},
		"no majority pauses the count":     {[]stretch{{0, 2, quick}, {0, 60, Access{}}, {0, 61, quick}}, 75},
		"a wait has only one takeover":     {[]stretch{{0, 2, hanging}, {0, 3, quick}, {0, 6, hanging}}, 75},
		"a new wait starts from nothing":   {[]stretch{{0, 6, hanging}, {7, 11, hanging}}, 25},
		"overlapping waits share the time": {[]stretch{{0, 3, quick}, {1, 4, quick}}, 75},
	} {
		t.Run(name, func(t *testing.T) {
			var m waitMeter
			for _, s := range test.stretches {
				m.measure(netsim.Time(s.start)*netsim.Time(time.Second), netsim.Time(s.to)*netsim.Time(time.Second), &s.access)
			}
			if got := m.used * 100 / wholeBound; got != test.percent {
				t.Errorf("the wait has used %d%% of its bound, want %d%%", got, test.percent)
			}
		})
	}
}

func TestWaitNamesTheObstacleThatHeldLongest(t *testing.T) {
	// Each letter is an obstacle for one second. A space is none, and a capital has no majority.
	for seconds, want := range map[string]string{
		"aaaab":      "a",
		"baaaa":      "a",
		"aaaa ":      "a",
		"    a":      "",
		"aaaaabbbb":  "a",
		"abcdef":     "",
		"abcdeaaaaa": "a",
		"AAAAAAbb":   "b",
		"bAAAAb":     "A",
	} {
		var m waitMeter
		for i, letter := range seconds {
			a := Access{Majority: 1, UsualBound: time.Second, Obstacle: strings.TrimSpace(string(letter))}
			if unicode.IsUpper(letter) {
				a.Majority = 0
			}
			m.measure(0, netsim.Time(i+1)*netsim.Time(time.Second), &a)
		}
		got := m.mainObstacle(m.countedFrom, m.measuredTo.Sub(m.countedFrom))
		if got != want {
			t.Errorf("obstacles %q (a letter per second, space = none, capital = no majority): the main obstacle is %q, want %q", seconds, got, want)
		}
	}
}
