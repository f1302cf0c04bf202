//go:build !js

package driver

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// clientHost is the host of all clients in a virtual network.
const clientHost = "client"

// virtualCluster runs servers with the default timeouts, in virtual time and without sockets.
type virtualCluster struct {
	*cluster
	network *livetest.Network
}

// virtualAddress names a server in a virtual network.
func virtualAddress(id raft.ID) string { return fmt.Sprintf("localhost:%d", id) }

// runVirtual runs a test on a cluster that has a leader and an open session.
func runVirtual(t *testing.T, servers raft.ID, base Config, test func(*testing.T, *virtualCluster)) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		t.Cleanup(func() { time.Sleep(time.Minute) }) // lets the links deliver their last bytes
		c := &virtualCluster{network: livetest.NewNetwork()}
		defer c.network.SetRoute(nil)
		base.Cluster = map[raft.ID]string{}
		base.Timing = raft.Timing{Heartbeat: 100 * time.Millisecond, ElectionMin: 500 * time.Millisecond, ElectionMax: time.Second}
		base.Security.Network = c.network.Host(clientHost)
		for id := range servers {
			base.Cluster[id+1] = virtualAddress(id + 1)
		}
		c.cluster = &cluster{t: t, ctx: ctx, log: livetest.NewLog(t), base: base, configs: map[raft.ID]*Config{}, stops: map[raft.ID]func() error{}}
		for id := range servers {
			c.launch(id + 1)
		}
		c.Client = c.newClient()
		noError(t, "the new cluster's first write", c.put("ready", "1"))
		time.Sleep(time.Second)
		test(t, c)
	})
}

// launch starts a server with an empty folder.
func (c *virtualCluster) launch(id raft.ID) {
	config := c.base
	config.ID = id
	config.Data = c.t.TempDir()
	config.Cluster = maps.Clone(c.base.Cluster)
	config.Cluster[id] = virtualAddress(id)
	config.Security.Network = c.network.Host(virtualAddress(id))
	config.Log = slog.New(slog.NewTextHandler(c.log, nil)).With("server", id)
	c.configs[id] = &config
	c.t.Cleanup(func() { must(c.t, c.stop(id)) })
	c.start(id)
	synctest.Wait()
}

// followers returns the first servers without the leader.
func (c *virtualCluster) followers() []raft.ID {
	return without(slices.Sorted(maps.Keys(c.base.Cluster)), c.leader().ID)
}

// highestTerm returns the highest term of any server that replies.
func (c *virtualCluster) highestTerm() (term raft.Term) {
	for _, r := range c.Status(c.ctx) {
		term = max(term, r.Term)
	}
	return term
}

// clientAt returns a client on another host.
func (c *virtualCluster) clientAt(host string, addresses ...string) *remote.Client {
	client, err := remote.New("", addresses, wire.Security{Network: c.network.Host(host)})
	noError(c.t, "creating a client", err)
	c.t.Cleanup(client.Abort)
	return client
}

// request sends an HTTP request, and returns the status and the body. header has names and values in turn.
func (c *virtualCluster) request(id raft.ID, method, path, body string, header ...string) (int, string) {
	r, err := http.NewRequestWithContext(c.ctx, method, "http://"+virtualAddress(id)+path, strings.NewReader(body))
	if err != nil {
		return 0, err.Error()
	}
	for pair := range slices.Chunk(header, 2) {
		r.Header.Add(pair[0], pair[1])
	}
	transport := http.Transport{DisableKeepAlives: true}
	transport.DialContext = func(ctx context.Context, _, address string) (net.Conn, error) {
		return c.network.Host(clientHost).Dial(ctx, address)
	}
	response, err := transport.RoundTrip(r)
	if err != nil {
		return 0, err.Error()
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body) // the status matters most
	return response.StatusCode, strings.TrimSpace(string(text))
}
