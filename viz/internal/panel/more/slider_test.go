package more

import "testing"

func TestSlidersFindTheirStops(t *testing.T) {
	for _, s := range Sliders {
		for j, v := range s.stops {
			if s.position(v) != float64(j) || s.nearest(float64(j)) != v {
				t.Errorf("%s: the stop %d is not at its place", s.ID, v)
			}
			if j > 0 && (s.stops[j-1] >= v || s.step(v, -1) != s.stops[j-1] || s.step(s.stops[j-1], 1) != v) {
				t.Errorf("%s: the stops around %d are out of order", s.ID, v)
			}
		}
		between := (s.stops[0] + s.stops[1]) / 2
		if between != s.stops[0] && (s.step(between, 1) != s.stops[1] || s.step(between, -1) != s.stops[0]) {
			t.Errorf("%s: a value between two stops does not step to them", s.ID)
		}
	}
}

func TestTheSnapshotSliderWordsItsValues(t *testing.T) {
	for value, want := range map[int64]string{0: "never", 500: "at 500 B", 2000: "at 2 kB"} {
		if got := FindSlider("snapshot").format(value); got != want {
			t.Errorf("%d: got %q, want %q", value, got, want)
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
			if left, right := s.step(c.from, -1), s.step(c.from, 1); left != c.left || right != c.right {
				t.Errorf("%s at %d: got %d and %d, want %d and %d", s.ID, c.from, left, right, c.left, c.right)
			}
		}
	}
}
