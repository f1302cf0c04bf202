//go:build !js

package live

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	"raftarium/kv/live/internal/driver"
	"raftarium/kv/live/internal/logqueue"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// ServerConfig configures [Serve].
type ServerConfig struct {
	ID raft.ID
	// Cluster has the addresses of the servers. This server listens at its own. The first
	// servers must all list each other. A later one lists itself and a running member, and
	// waits for [Client.AddMember]. After that, the log determines the membership.
	Cluster map[raft.ID]string
	// Listen is the address at which this server listens, if that differs from the one in
	// Cluster. Without a host, as in ":7001", it means all interfaces.
	Listen string
	// Data is the data folder. It is created if it is missing.
	Data string
	// ElectionMin and ElectionMax limit the election timeout. The defaults are 500 ms and
	// twice ElectionMin. The heartbeat interval is a fifth of ElectionMin.
	ElectionMin, ElectionMax time.Duration
	// TLS enables mutual TLS. It needs Certificates and RootCAs, and the server uses both
	// for incoming and outgoing connections.
	TLS *tls.Config
	// Insecure allows addresses other than loopback without TLS.
	Insecure bool
	// Record keeps the inputs of the machines in the data folder, for a replay.
	Record bool
	// Logger receives the server's log. nil means [slog.Default]. The server never waits for it:
	// if 1,024 records wait, it drops further ones, and logs their number later.
	Logger *slog.Logger
}

func (c *ServerConfig) timing() raft.Timing {
	least := cmp.Or(c.ElectionMin, 500*time.Millisecond)
	return raft.Timing{Heartbeat: least / 5, ElectionMin: least, ElectionMax: cmp.Or(c.ElectionMax, 2*least)}
}

func (c *ServerConfig) security() wire.Security {
	return wire.Security{TLS: c.TLS, Insecure: c.Insecure}
}

// Check returns an error if the configuration is invalid. It opens no file and no socket.
func (c *ServerConfig) Check() error {
	servers := raft.Config{Voters: slices.Sorted(maps.Keys(c.Cluster))}
	switch t := c.timing(); {
	case c.Data == "":
		return errors.New("a server needs a data folder, such as --data demo")
	case !servers.IsVoter(c.ID):
		return fmt.Errorf("the cluster has no address for server %d; it lists %v", c.ID, servers.Voters)
	case t.ElectionMin < 10*time.Millisecond || t.ElectionMax <= t.ElectionMin || t.ElectionMax > time.Hour:
		return fmt.Errorf("the election timeout is %v..%v, but must be a range within 10ms..1h, such as 500ms..1s", t.ElectionMin, t.ElectionMax)
	}
	if listen := c.Listen; listen != "" {
		if strings.HasPrefix(listen, ":") {
			listen = "0.0.0.0" + listen
		}
		if err := c.security().Check(listen); err != nil {
			return fmt.Errorf("--listen: %w", err)
		}
	}
	owners := map[string]raft.ID{}
	for _, id := range servers.Voters {
		address := c.Cluster[id]
		if err := c.security().Check(address); err != nil {
			return err
		}
		if other, taken := owners[address]; taken {
			return fmt.Errorf("%v and %v have the same address, %s", other, id, address)
		}
		owners[address] = id
	}
	return servers.Check()
}

// Serve runs one server, and returns nil when ctx has ended. It returns an error if the
// server must stop: for example, its data is damaged, a write fails, or the cluster knows
// its ID with another data folder.
func Serve(ctx context.Context, c ServerConfig) error {
	if err := c.Check(); err != nil {
		return err
	}
	log, stopLog := logqueue.Start(cmp.Or(c.Logger, slog.Default()).With("server", c.ID.String()).Handler())
	defer stopLog()
	return driver.Run(ctx, driver.Config{
		ID: c.ID, Cluster: maps.Clone(c.Cluster), Listen: c.Listen, Data: c.Data, Timing: c.timing(), Security: c.security(), Record: c.Record,
		Log: slog.New(log),
	})
}

// StoredCluster returns the members of a stopped cluster, with the addresses at which they
// joined. It uses the newest log among the data folders, and ignores those that it cannot read.
// The result is nil if no folder belongs to a cluster.
func StoredCluster(folders ...string) map[raft.ID]string { return driver.StoredCluster(folders) }
