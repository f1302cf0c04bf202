package thing_test

import (
	"testing"

	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestParseThingReadsOnlyValidIDs(t *testing.T) {
	for _, th := range []scene.Thing{
		scene.ThingServer(3), scene.ThingClient(12), scene.ThingMessage(812), scene.ThingCell(3, 17),
		scene.ThingLink(scenetest.Endpoint("s1"), scenetest.Endpoint("s2")), scene.ThingLink(scenetest.Endpoint("c1"), scenetest.Endpoint("s2")),
	} {
		if got := scene.ParseThing(th.ID()); got != th {
			t.Errorf("ParseThing(%q) = %+v, want %+v", th.ID(), got, th)
		}
	}
	for _, id := range []string{"", "server", "server/", "server/x", "server/99", "cell/3", "cell/3/x", "link/s1", "link/s1/q2", "button/crash", "client/-1", "message/1/2"} {
		if got := scene.ParseThing(id); got != (scene.Thing{}) {
			t.Errorf("ParseThing(%q) = %+v, want the zero Thing for an invalid ID", id, got)
		}
	}
}
