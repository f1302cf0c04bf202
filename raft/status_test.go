package raft

import "testing"

func TestLastTermFallsBackOnTheSnapshot(t *testing.T) {
	snapshot := SnapshotStatus{Index: 4, Term: 2}
	for name, c := range map[string]struct {
		status Status
		want   Term
	}{
		"an empty log":              {Status{}, 0},
		"two entries":               {Status{Log: []Entry{{Index: 1, Term: 1}, {Index: 2, Term: 3}}}, 3},
		"only a snapshot":           {Status{First: 5, Snapshot: snapshot}, 2},
		"an entry after a snapshot": {Status{First: 5, Snapshot: snapshot, Log: []Entry{{Index: 5, Term: 3}}}, 3},
	} {
		if got := c.status.LastTerm(); got != c.want {
			t.Errorf("with %s, LastTerm() = %d, want %d", name, got, c.want)
		}
	}
}
