package shell

import (
	"strconv"
	"time"

	"raftarium/viz/internal/playback"
)

// TicksPerSecond is the rate of Update. Ticks drive time, not the clock.
const TicksPerSecond = playback.TicksPerSecond

// speed is the ratio of virtual to real time, as a step of a logarithmic scale. 0 is the slowest.
type speed int

// speeds contains the numerator and the denominator of each speed. 0/1 is as fast as the limit of
// events per tick allows.
var speeds = [...][2]int64{
	{1, 1000}, {1, 500}, {1, 200}, {1, 100}, {1, 50}, {1, 20}, {1, 10}, {1, 5}, {1, 2},
	{1, 1}, {2, 1}, {5, 1}, {10, 1}, {20, 1}, {50, 1}, {100, 1}, {0, 1},
}

// The speeds that have a name.
const (
	auto            speed = -1 // follows the events: see voice.Voice.Pace
	slowest         speed = 0
	initialSpeed    speed = 5 // 1/20: stands for auto on the scale
	fastest         speed = speed(len(speeds) - 1)
	hoverSpeed      speed = 2 // while the pointer rests on a message
	fastestLabelled speed = 7 // 1/5: the labels of messages are still readable
)

// String returns the speed in the format of the button.
func (s speed) String() string {
	if s == auto {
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
func (s speed) Clamp() speed { return min(max(s, auto), fastest) }

// fixed returns the place of a speed on the scale.
func (s speed) fixed() speed {
	if s == auto {
		return initialSpeed
	}
	return s
}

// step returns the fixed speed that is some steps faster.
func (s speed) step(by speed) speed { return max(s.fixed()+by, slowest).Clamp() }

// perTick returns the virtual time of one tick. 0 means as much as the limit of events allows.
func (s speed) perTick() time.Duration {
	v := speeds[s.fixed()]
	return time.Duration(int64(time.Second) * v[0] / (TicksPerSecond * v[1]))
}

// lasting converts real time to virtual time at speed s. The result has a lower limit, because
// single steps take no real time, and an upper limit, because at the highest speeds too many things
// would be visible at once.
func (s speed) lasting(real time.Duration) time.Duration {
	const least, most = 2 * time.Millisecond, 2 * time.Second
	if s == auto {
		s = initialSpeed - 1 // between its slow and its idle pace
	}
	v := speeds[s]
	if v[0] == 0 {
		return most
	}
	return min(max(time.Duration(int64(real)*v[0]/v[1]), least), most)
}
