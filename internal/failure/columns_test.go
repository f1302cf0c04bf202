package failure

import (
	"testing"

	"raftarium/raft"
)

func TestColumnRangeSurroundsTheFocusWithinTheLog(t *testing.T) {
	for _, c := range []struct{ focus, last, from, to raft.Index }{
		{1, 20, 1, 6}, {10, 20, 8, 13}, {19, 20, 15, 20}, {0, 20, 15, 20}, {1, 5, 1, 5}, {0, 0, 1, 0},
	} {
		if from, to := columnRange(c.focus, c.last, 6); from != c.from || to != c.to {
			t.Errorf("columnRange(focus %v, last index %v, 6 columns) = indexes %v to %v, want %v to %v", c.focus, c.last, from, to, c.from, c.to)
		}
	}
}
