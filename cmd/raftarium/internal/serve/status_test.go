//go:build unix

package serve

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live"
	"raftarium/raft"
)

func TestStatusShowsOnlyAKnownLag(t *testing.T) {
	deposed := live.ServerStatus{ID: 1, Role: "leader", Leader: 1, Term: 1, Commit: 150, Lag: 156}
	leader := live.ServerStatus{ID: 2, Role: "leader", Leader: 2, Term: 2, Commit: 156}
	for name, test := range map[string]struct {
		server live.ServerStatus
		want   string
	}{
		"the leader":                               {leader, "0"},
		"a deposed leader":                         {deposed, "-"},
		"an up-to-date follower":                   {live.ServerStatus{ID: 3, Role: "follower", Leader: 2}, "0"},
		"a lagging follower":                       {live.ServerStatus{ID: 3, Role: "follower", Leader: 2, Lag: 155}, "155"},
		"a follower with match index 0":            {live.ServerStatus{ID: 3, Role: "follower", Leader: 2, Lag: 156}, "-"},
		"an unreachable server":                    {live.ServerStatus{ID: 3, Role: "unreachable", Error: "refused", Lag: 150}, "150"},
		"an unreachable server with match index 0": {live.ServerStatus{ID: 3, Role: "unreachable", Error: "refused", Lag: 156}, "-"},
		"a candidate, which knows no leader":       {live.ServerStatus{ID: 3, Role: "candidate", Lag: 1}, "-"},
		"a server of another cluster":              {live.ServerStatus{ID: 3, Role: "unreachable", Error: "other", OtherCluster: true}, "-"},
		"a removed server":                         {live.ServerStatus{ID: 3, Role: "removed", Leader: 2}, "-"},
	} {
		if got := lagText(test.server, []live.ServerStatus{deposed, leader, test.server}); got != test.want {
			t.Errorf("%s, %d entries behind: got the lag %q, want %q (\"-\" is unknown)", name, test.server.Lag, got, test.want)
		}
	}
	follower := live.ServerStatus{ID: 3, Role: "follower", Leader: 2}
	expect.Equal(t, "a follower's lag without a leader", lagText(follower, []live.ServerStatus{follower}), "-")
}

func TestStatusOfTwoClustersFailsAndNamesTheOther(t *testing.T) {
	addresses := strings.Split(freeCluster(t), ",")[:2]
	for i, address := range addresses {
		id := raft.ID(i + 1)
		config := live.ServerConfig{ID: id, Cluster: map[raft.ID]string{id: address}, Data: t.TempDir()}
		config.Logger = slog.New(slog.DiscardHandler)
		stopped := make(chan error)
		go func() { stopped <- live.Serve(t.Context(), config) }()
		t.Cleanup(func() { expect.Equal(t, "the error from serving", <-stopped, nil) })

		var out strings.Builder
		if execute(t.Context(), []string{"kv", "put", "k", "v", "--cluster", address, "--timeout", "1m"}, &out, &out) != 0 {
			t.Fatalf("waiting for %v: %s", id, &out)
		}
	}

	var table, object strings.Builder
	both := strings.Join(addresses, ",")
	status := execute(t.Context(), []string{"kv", "status", "--cluster", both}, &table, &table)
	execute(t.Context(), []string{"kv", "status", "--cluster", both, "--json"}, &object, &object)

	expect.Equal(t, "the exit status", status, 1)
	expect.Contains(t, "the table", table.String(), " leader ", " other-cluster ", "belongs to cluster", "separate clusters")
	expect.Contains(t, "the JSON", object.String(), `"role":"unreachable"`, `"other_cluster":true`)
}

func TestAFirstStartNamesTheMissingServer(t *testing.T) {
	cluster := freeCluster(t)
	addresses := strings.Split(cluster, ",")
	members := map[raft.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}
	start := func(id raft.ID) {
		config := live.ServerConfig{ID: id, Cluster: members, Data: t.TempDir(), Logger: slog.New(slog.DiscardHandler)}
		stopped := make(chan error)
		go func() { stopped <- live.Serve(t.Context(), config) }()
		t.Cleanup(func() { expect.Equal(t, "the error from serving", <-stopped, nil) })
	}
	// awaitHealth polls S1 until its reply contains want.
	awaitHealth := func(want string) {
		t.Helper()
		var body []byte
		for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
			if response, err := http.Get("http://" + addresses[0] + "/healthz"); err == nil {
				body, _ = io.ReadAll(response.Body) // an incomplete reply is tried again
				response.Body.Close()
			}
			if strings.Contains(string(body), want) {
				return
			}
		}
		t.Fatalf("S1's /healthz says %q, want %q in it", body, want)
	}

	start(1)
	start(2)
	missing := "the first start needs all servers, and s3 at " + addresses[2] + " is missing"
	awaitHealth(missing)

	var waiting strings.Builder
	expect.Equal(t, "the exit status without S3", execute(t.Context(), []string{"kv", "status", "--cluster", cluster}, &waiting, &waiting), 1)
	expect.Contains(t, "the status without S3", waiting.String(), missing, "still waiting to form or join a cluster")
	if strings.Contains(waiting.String(), "start a cluster") {
		t.Errorf("the status without S3 advises starting a cluster, although two servers are running:\n%s", &waiting)
	}

	start(3)
	awaitHealth("ok\n")
}

func TestStatusAdvisesStartingAClusterOnlyIfNoServerReplies(t *testing.T) {
	unreachable := live.ServerStatus{Role: "unreachable", Error: "refused"}
	waiting := live.ServerStatus{Role: "waiting", Error: "not joined"}
	member := live.ServerStatus{Role: "follower"}

	expect.Contains(t, "the error without replies", fmt.Sprint(statusError([]live.ServerStatus{unreachable})), "start a cluster")
	expect.Contains(t, "the error with a waiting server", fmt.Sprint(statusError([]live.ServerStatus{unreachable, waiting})), "still waiting")
	expect.Equal(t, "the error with a member", statusError([]live.ServerStatus{unreachable, waiting, member}), nil)
}
