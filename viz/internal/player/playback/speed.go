package playback

import (
	"strconv"
	"time"
)

// Speed is the ratio of virtual to real time, as a step of a logarithmic scale. 0 is the slowest.
type Speed int

// ratio is a speed as virtual time per real time.
type ratio struct{ virtual, real int64 }

// speeds has the ratio of each Speed. The last one, with no virtual time, stands for as fast as the limit of
// events per tick allows.
var speeds = [...]ratio{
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
	case v.virtual == 0:
		return "max"
	case v.real == 1:
		return strconv.FormatInt(v.virtual, 10) + "\u00d7"
	}
	return "1/" + strconv.FormatInt(v.real, 10) + "\u00d7"
}

// Clamp returns the nearest speed that exists.
func (s Speed) Clamp() Speed { return min(max(s, Auto), Fastest) }

// Fixed returns the place of a speed on the scale, which is InitialSpeed for Auto.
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
	return time.Duration(int64(time.Second) * v.virtual / (TicksPerSecond * v.real))
}

// Lasting converts real time to virtual time at speed s, for something that should stay visible that long. The result
// has a lower limit, because single steps take no real time, and an upper limit, because at the highest speeds too many
// things would be visible at once.
func (s Speed) Lasting(real time.Duration) time.Duration {
	const least, most = 2 * time.Millisecond, 2 * time.Second
	if s == Auto {
		s = InitialSpeed - 1 // 1/50, which is between the slow and the idle pace of Auto
	}
	v := speeds[s]
	if v.virtual == 0 {
		return most
	}
	return min(max(time.Duration(int64(real)*v.virtual/v.real), least), most)
}
