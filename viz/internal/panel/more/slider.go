package more

import (
	"math"
	"slices"

	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Slider is a control over a list of values, its stops. The stops are evenly spaced on the screen, whatever
// their values are. A typed action can set a value between two stops; the slider then shows that value
// between them.
type Slider struct {
	ID    string // the ID of its node is "slider/" + ID
	Label string
	Help  string

	stops  []int64                            // in ascending order
	value  func(r Run) int64                  // reads the present value
	text   func(v int64) string               // formats a value for the screen
	change func(r Run, v int64) widget.Intent // returns the intent that sets a value
	effect effect
	node   string // "slider/" + ID
}

// effect is the time at which the value of a held slider takes effect.
type effect uint8

const (
	atRest    effect = iota // when the slider rests or is released, because each change adds an action to the run
	atRelease               // only when it is released, because a change starts a new run
	atOnce                  // at each move, because the value is a setting of the interface and not of the run
)

// The node names are made once, so that a frame allocates none.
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

// SliderOf returns the slider of a node, or nil. n may be nil.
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

// Value returns the slider's value in a run.
func (s *Slider) Value(r Run) int64 { return s.value(r) }

// MoveTo returns the move to a value. It changes nothing if the run has this value.
func (s *Slider) MoveTo(v int64) Move {
	return func(r Run) widget.Intent {
		if v == s.value(r) {
			return nil
		}
		return s.change(r, v)
	}
}

// moveBy returns the move by a number of stops.
func (s *Slider) moveBy(stops int) Move {
	return func(r Run) widget.Intent { return s.MoveTo(s.step(s.value(r), stops))(r) }
}

// position returns the number of v's stop, with a fraction if v is between two stops.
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

// stop returns the stop with a number, or the nearest end.
func (s *Slider) stop(i int) int64 { return s.stops[min(max(i, 0), len(s.stops)-1)] }

// nearest returns the stop that is nearest to a position.
func (s *Slider) nearest(position float64) int64 { return s.stop(int(position + 0.5)) }

// step returns the stop that lies the given number of stops above v, or below it for a negative number.
// From a value between two stops, the first step reaches one of these two.
func (s *Slider) step(v int64, by int) int64 {
	from := math.Floor(s.position(v))
	if by < 0 {
		from = math.Ceil(s.position(v))
	}
	return s.stop(int(from) + by)
}
