package playback

import (
	"testing"
)

// The run's memory limit allows for one copy of each log, which is in Run.View.
func TestTheTimelineKeepsNoCopyOfTheLogs(t *testing.T) {
	p, _ := load(t, "servers 3\nclients 10\nlatency 1ms\n", 1<<20)
	p.AdvanceTo(3*second, 1<<20)

	for i, s := range p.timelines.view.Servers {
		whole := len(p.View.Servers[i].Raft.Log)
		if got := len(s.Raft.Log); got > whole/2 {
			t.Errorf("the timeline's view holds %d of %v's %d entries, want only the latest", got, s.ID, whole)
		}
	}
}
