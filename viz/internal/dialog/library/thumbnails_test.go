package library

import (
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/denserun"
	"raftarium/tests/builtin"
)

func TestAThumbnailPaysForSearches(t *testing.T) {
	code := builtin.Code()
	var all thumbnails
	all.view(&scenarios.Scenario{Name: "dense", Text: denserun.Text + "at 1s note Done\n"})
	denserun.Check(t, code, eventsPerTick, func() bool { return all.work(code) })
}
