package shell

import (
	"testing"
	"time"

	"raftarium/viz/internal/player/playback"
)

// A lost message stays visible for a constant real time at every speed. 300 ms of virtual time
// would be six seconds at the initial speed.
func TestLostMessagesFadeInRealTime(t *testing.T) {
	for _, c := range []struct {
		speed playback.Speed
		want  time.Duration
	}{
		{playback.Slowest, 2 * time.Millisecond},
		{playback.InitialSpeed, 60 * time.Millisecond},
		{playback.InitialSpeed + 4, 1200 * time.Millisecond}, // at this speed, virtual time equals real time
		{playback.Fastest - 1, 2 * time.Second},
		{playback.Fastest, 2 * time.Second},
	} {
		if got := c.speed.VirtualDuration(lostMessageTime); got != c.want {
			t.Errorf("at the speed %v, a lost message fades in %v of virtual time, want %v", c.speed, got, c.want)
		}
	}
}
