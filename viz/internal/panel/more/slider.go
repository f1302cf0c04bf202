package more

import (
	"slices"

	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Slider selects from a list of values called stops, which are evenly spaced on screen regardless of their values. A
// typed action can set a value between two stops, in which case the slider's position is interpolated.
type Slider struct {
	ID    string // the node ID is "slider/" + ID
	Label string
	Help  string

	stops  []int64                            // in ascending order
	value  func(r Run) int64                  // reads the current value
	format func(v int64) string               // formats a value for display
	change func(r Run, v int64) widget.Intent // returns the intent that sets a value
	apply  applyMode
	node   string // "slider/" + ID
}

// applyMode says when a dragged slider's value takes effect.
type applyMode uint8

const (
	applyWhenStill   applyMode = iota // when held still or released, because each change adds an action
	applyOnRelease                    // only on release, because a change starts a new run
	applyImmediately                  // on every movement, because it only affects the interface
)

// Precompute the node IDs to avoid allocating them every frame.
func init() {
	for _, s := range Sliders {
		s.node = "slider/" + s.ID
	}
}

// FindSlider returns the slider with the given ID, or nil.
func FindSlider(id string) *Slider {
	for _, s := range Sliders {
		if s.ID == id {
			return s
		}
	}
	return nil
}

// SliderOf returns the slider for node n, or nil. n may be nil.
func SliderOf(n *ui.Node) *Slider {
	for _, s := range Sliders {
		if n != nil && s.node == n.ID {
			return s
		}
	}
	return nil
}

// Stops returns the values at which the slider stops, in ascending order.
func (s *Slider) Stops() []int64 { return slices.Clone(s.stops) }

// Value returns the slider's value in r.
func (s *Slider) Value(r Run) int64 { return s.value(r) }

// MoveTo returns a Move that sets the slider to v, unless it's already there.
func (s *Slider) MoveTo(v int64) Move {
	return func(r Run) widget.Intent {
		if v == s.value(r) {
			return nil
		}
		return s.change(r, v)
	}
}

// moveBy returns a Move that shifts the slider by the given number of stops.
func (s *Slider) moveBy(stops int) Move {
	return func(r Run) widget.Intent { return s.MoveTo(s.step(s.value(r), stops))(r) }
}

// position returns v's stop index, which is fractional if v lies between stops.
func (s *Slider) position(v int64) float64 {
	i, isStop := slices.BinarySearch(s.stops, v)
	if isStop || i == 0 {
		return float64(i)
	}
	if i == len(s.stops) {
		return float64(i - 1)
	}
	before, after := s.stops[i-1], s.stops[i]
	return float64(i-1) + float64(v-before)/float64(after-before)
}

// stop returns stop i, clamping i to the valid range.
func (s *Slider) stop(i int) int64 { return s.stops[min(max(i, 0), len(s.stops)-1)] }

// nearest rounds position to a stop and returns its value.
func (s *Slider) nearest(position float64) int64 { return s.stop(int(position + 0.5)) }

// step returns the value that is the given number of stops above v, or below it if by is negative. If v is between
// stops, reaching the adjacent one counts as a step. If v is beyond the last stop in that direction, it stays.
func (s *Slider) step(v int64, by int) int64 {
	next, isStop := slices.BinarySearch(s.stops, v) // the first stop at or above v
	if by < 0 {
		return min(v, s.stop(next+by))
	}
	if !isStop {
		next--
	}
	return max(v, s.stop(next+by))
}
