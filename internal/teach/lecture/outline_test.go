package lecture_test

import (
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/denserun"
)

func TestAnOutlinePaysForSearches(t *testing.T) {
	const budget = 1000
	outline := lecture.NewOutline(code, denserun.Scenario(t, "at 1s note Done"))
	denserun.Check(t, code, budget, func() bool { return outline.Work(budget) })
}
