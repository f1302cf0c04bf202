package travel

import (
	"fmt"
	"testing"

	"raftarium/netsim"
)

func TestCheckpointsAreDenserBeforeTheTargetOfASeek(t *testing.T) {
	r := open(t, "for 0")
	r.AdvanceTo(Moment{8000, lastTime}, unlimited)
	r.SeekEvent(7000)
	r.head.finishSeek()

	var events []netsim.EventID
	for _, c := range r.checkpoints.nearby {
		events = append(events, c.event())
	}
	equal(t, "events with a nearby checkpoint after seeking event 7000", fmt.Sprint(events), "[5120 6144 6400 6656 6912]")
}
