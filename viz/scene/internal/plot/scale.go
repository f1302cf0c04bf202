package plot

import "raftarium/netsim"

// Scale shortens some periods of a time axis, so that the rest gets more room. It lists them in order, without overlap.
// The nil Scale is linear.
//
// A position on the axis is measured in the same unit as a time. If 1 s to 5 s is shortened to 0.1 s, the time 6 s is at
// position 2.1 s. A scale doesn't depend on the window, so shapes keep their proportions as the user pans and zooms.
type Scale []Break

// Break is a period that takes up only Shown on the axis. Shown is positive, and less than the period's length.
type Break struct {
	Window
	Shown netsim.Time
}

// position converts a time to its position on the axis.
func (s Scale) position(at netsim.Time) netsim.Time {
	var saved netsim.Time
	for _, b := range s {
		if at <= b.From {
			break
		}
		if at < b.To {
			return b.From - saved + stretch(at-b.From, b.Length(), b.Shown)
		}
		saved += b.Length() - b.Shown
	}
	return at - saved
}

// time is the inverse of position.
func (s Scale) time(position netsim.Time) netsim.Time {
	at := position
	for _, b := range s {
		if at <= b.From {
			break
		}
		if at < b.From+b.Shown {
			return b.From + stretch(at-b.From, b.Shown, b.Length())
		}
		at += b.Length() - b.Shown
	}
	return at
}

// stretch returns d*to/from, without overflow.
func stretch(d, from, to netsim.Time) netsim.Time {
	return netsim.Time(float64(d) / float64(from) * float64(to))
}

func (s Scale) positions(w Window) Window { return Window{s.position(w.From), s.position(w.To)} }

func (s Scale) times(w Window) Window { return Window{s.time(w.From), s.time(w.To)} }

// Moved is like [Window.Moved], but the fraction is one of the width on the screen.
func (s Scale) Moved(w Window, fraction float64) Window {
	return s.times(s.positions(w).Moved(fraction))
}

// Scaled is like [Window.Scaled], but the factor applies to widths on the screen.
func (s Scale) Scaled(w Window, factor float64, at netsim.Time) Window {
	return s.times(s.positions(w).Scaled(factor, s.position(at)))
}

// Around is like the function [Around], with margins that are equally wide on the screen.
func (s Scale) Around(from, to netsim.Time) Window {
	return s.times(Around(s.position(from), s.position(to)))
}

// linearParts returns the parts of w outside the breaks.
func (s Scale) linearParts(w Window) (parts []Window) {
	for _, b := range s {
		if end := min(b.From, w.To); end > w.From {
			parts = append(parts, Window{w.From, end})
		}
		w.From = max(w.From, b.To)
	}
	if w.From <= w.To {
		parts = append(parts, w)
	}
	return parts
}
