//go:build unix

package serve

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live"
)

func TestStatusShowsOnlyAKnownLag(t *testing.T) {
	deposed := live.ServerStatus{ID: 1, Role: "leader", Leader: 1, Term: 1, Commit: 150, Lag: 156}
	leader := live.ServerStatus{ID: 2, Role: "leader", Leader: 2, Term: 2, Commit: 156}
	for _, test := range []struct {
		server live.ServerStatus
		want   string
	}{
		{leader, "0"},
		{deposed, "-"},
		{live.ServerStatus{ID: 3, Role: "follower", Leader: 2}, "0"},
		{live.ServerStatus{ID: 3, Role: "follower", Leader: 2, Lag: 155}, "155"},
		{live.ServerStatus{ID: 3, Role: "follower", Leader: 2, Lag: 156}, "-"},
		{live.ServerStatus{ID: 3, Role: "unreachable", Error: "refused", Lag: 150}, "150"},
		{live.ServerStatus{ID: 3, Role: "unreachable", Error: "refused", Lag: 156}, "-"},
		{live.ServerStatus{ID: 3, Role: "candidate", Lag: 1}, "-"},
		{live.ServerStatus{ID: 3, Role: "removed", Leader: 2}, "-"},
	} {
		if got := lagText(test.server, []live.ServerStatus{deposed, leader, test.server}); got != test.want {
			t.Errorf("%+v: got the lag %q, want %q", test.server, got, test.want)
		}
	}
	follower := live.ServerStatus{ID: 3, Role: "follower", Leader: 2}
	expect.Equal(t, "a follower's lag without a leader", lagText(follower, []live.ServerStatus{follower}), "-")
}
