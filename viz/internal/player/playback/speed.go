package playback

import (
	"strconv"
	"time"
)

// Speed is a playback speed, as an index into a logarithmic scale. 0 is the slowest.
type Speed int

type ratio struct{ virtual, real int64 }

// speeds maps each Speed to its ratio of virtual to real time. The last entry means "as fast as the event budget
// allows".
var speeds = [...]ratio{
	{1, 1000}, {1, 500}, {1, 200}, {1, 100}, {1, 50}, {1, 20}, {1, 10}, {1, 5}, {1, 2},
	{1, 1}, {2, 1}, {5, 1}, {10, 1}, {20, 1}, {50, 1}, {100, 1}, {0, 1},
}

// The named speeds.
const (
	Auto         Speed = -1 // adapts to the events; see voice.Voice.Pace
	Slowest      Speed = 0
	InitialSpeed Speed = 5 // 1/20, which stands in for Auto on the scale
	Fastest      Speed = Speed(len(speeds) - 1)
)

// String formats s for the speed button.
func (s Speed) String() string {
	if s == Auto {
		return "Auto"
	}
	v := speeds[s]
	switch {
	case v.virtual == 0:
		return "max"
	case v.real == 1:
		return strconv.FormatInt(v.virtual, 10) + "\u00d7"
	}
	return "1/" + strconv.FormatInt(v.real, 10) + "\u00d7"
}

// Clamp returns the nearest valid speed.
func (s Speed) Clamp() Speed { return min(max(s, Auto), Fastest) }

// Fixed returns s, or InitialSpeed if s is Auto.
func (s Speed) Fixed() Speed {
	if s == Auto {
		return InitialSpeed
	}
	return s
}

// Step moves along the scale by the given number of steps, and clamps the result.
func (s Speed) Step(by Speed) Speed { return max(s.Fixed()+by, Slowest).Clamp() }

// PerTick returns the virtual time per tick. 0 means as much as the event budget allows.
func (s Speed) PerTick() time.Duration {
	v := speeds[s.Fixed()]
	return time.Duration(int64(time.Second) * v.virtual / (TicksPerSecond * v.real))
}

// VirtualDuration converts a real display time to virtual time at speed s. The result is clamped from below because single
// steps take no real time, and from above because at high speeds too many things would be visible at once.
func (s Speed) VirtualDuration(real time.Duration) time.Duration {
	const least, most = 2 * time.Millisecond, 2 * time.Second
	if s == Auto {
		s = InitialSpeed - 1 // 1/50, between Auto's slow and idle rates
	}
	v := speeds[s]
	if v.virtual == 0 {
		return most
	}
	return min(max(time.Duration(int64(real)*v.virtual/v.real), least), most)
}
