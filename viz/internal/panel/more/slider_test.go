package more

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestSlidersSnapAndStepToTheirStops(t *testing.T) {
	for _, s := range Sliders {
		for j, v := range s.stops {
			name := fmt.Sprintf("%s slider at the value %d: ", s.ID, v)
			expect.Equal(t, name+"its index among the stops", s.position(v), float64(j))
			expect.Equal(t, name+"the stop nearest to its position", s.nearest(float64(j)), v)
			if j > 0 {
				if v <= s.stops[j-1] {
					t.Errorf("the %s slider has the stops %v, want them strictly increasing", s.ID, s.stops)
				}
				expect.Equal(t, name+"the value after a step to the left", s.step(v, -1), s.stops[j-1])
				expect.Equal(t, name+"the value after a step to the right from the previous stop", s.step(s.stops[j-1], 1), v)
			}
		}
		between := (s.stops[0] + s.stops[1]) / 2
		if between != s.stops[0] {
			expect.Equal(t, fmt.Sprint(s.ID, " slider: the value after a step to the right from ", between), s.step(between, 1), s.stops[1])
			expect.Equal(t, fmt.Sprint(s.ID, " slider: the value after a step to the left from ", between), s.step(between, -1), s.stops[0])
		}
	}
}

func TestTheSnapshotSliderFormatsItsValues(t *testing.T) {
	for value, want := range map[int64]string{0: "never", 500: "at 500 B", 2000: "at 2 kB"} {
		if got := FindSlider("snapshot").format(value); got != want {
			t.Errorf("the snapshot slider shows the value %d as %q, want %q", value, got, want)
		}
	}
}

// A scenario may set a value beyond a slider's ends, such as a lesson's one-hour timeout.
func TestAnArrowKeyNeverMovesASliderTheOtherWay(t *testing.T) {
	for _, s := range Sliders {
		first, last := s.stops[0], s.stops[len(s.stops)-1]
		for _, c := range []struct{ from, left, right int64 }{
			{from: first - 1, left: first - 1, right: first},
			{from: last + 1, left: last, right: last + 1},
		} {
			name := fmt.Sprintf("%s slider (%d to %d) set to %d: ", s.ID, first, last, c.from)
			expect.Equal(t, name+"the value after Left", s.step(c.from, -1), c.left)
			expect.Equal(t, name+"the value after Right", s.step(c.from, 1), c.right)
		}
	}
}
