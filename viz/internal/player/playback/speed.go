package playback

import (
	"strconv"
	"time"
)

// Speed is the ratio of virtual to real time, as a step of a logarithmic scale. 0 is the slowest.
type Speed int

// speeds contains the numerator and the denominator of each speed. 0/1 is as fast as the limit of
// events per tick allows.
var speeds = [...][2]int64{
	{1, 1000}, {1, 500}, {1, 200}, {1, 100}, {1, 50}, {1, 20}, {1, 10}, {1, 5}, {1, 2},
	{1, 1}, {2, 1}, {5, 1}, {10, 1}, {20, 1}, {50, 1}, {100, 1}, {0, 1},
}

// The speeds that have a name.
const (
	Auto         Speed = -1 // follows the events: see voice.Voice.Pace
	Slowest      Speed = 0
	InitialSpeed Speed = 5 // 1/20: stands for Auto on the scale
	Fastest      Speed = Speed(len(speeds) - 1)
)

// String returns the speed in the format of the button.
func (s Speed) String() string {
	if s == Auto {
		return "Auto"
	}
	v := speeds[s]
	switch {
	case v[0] == 0:
		return "max"
	case v[1] == 1:
		return strconv.FormatInt(v[0], 10) + "\u00d7"
	}
	return "1/" + strconv.FormatInt(v[1], 10) + "\u00d7"
}

// Clamp returns the nearest speed that exists.
func (s Speed) Clamp() Speed { return min(max(s, Auto), Fastest) }

// Fixed returns the place of a speed on the scale.
func (s Speed) Fixed() Speed {
	if s == Auto {
		return InitialSpeed
	}
	return s
}

// Step returns the fixed speed that is some steps faster.
func (s Speed) Step(by Speed) Speed { return max(s.Fixed()+by, Slowest).Clamp() }

// PerTick returns the virtual time of one tick. 0 means as much as the limit of events allows.
func (s Speed) PerTick() time.Duration {
	v := speeds[s.Fixed()]
	return time.Duration(int64(time.Second) * v[0] / (TicksPerSecond * v[1]))
}

// Lasting converts real time to virtual time at speed s. The result has a lower limit, because
// single steps take no real time, and an upper limit, because at the highest speeds too many things
// would be visible at once.
func (s Speed) Lasting(real time.Duration) time.Duration {
	const least, most = 2 * time.Millisecond, 2 * time.Second
	if s == Auto {
		s = InitialSpeed - 1 // between its slow and its idle pace
	}
	v := speeds[s]
	if v[0] == 0 {
		return most
	}
	return min(max(time.Duration(int64(real)*v[0]/v[1]), least), most)
}
