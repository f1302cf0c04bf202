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
	// Cluster maps server IDs to addresses, including the address that this server listens on. The initial servers must
	// all list each other. A server that joins later lists itself and a running member, and waits for
	// [Client.AddMember]. From then on, the log determines the membership.
	Cluster map[raft.ID]string
	// Listen is the address to listen on, if it differs from this server's entry in Cluster. Omit the host, as in
	// ":7001", to listen on all interfaces.
	Listen string
	// Data is the data folder, which is created if necessary.
	Data string
	// ElectionMin and ElectionMax bound the election timeout. The defaults are 500 ms and twice ElectionMin. The
	// heartbeat interval is a fifth of ElectionMin.
	ElectionMin, ElectionMax time.Duration
	// TLS enables mutual TLS. Certificates and RootCAs must be set, and are used for both incoming and outgoing
	// connections.
	TLS *tls.Config
	// Insecure allows non-loopback addresses without TLS.
	Insecure bool
	// Record saves the machines' inputs in the data folder for later replay.
	Record bool
	// Logger receives the server's log, and defaults to [slog.Default]. Logging never blocks the server: once 1,024
	// records are queued, it drops new ones and later logs how many were lost.
	Logger *slog.Logger
}

func (c *ServerConfig) timing() raft.Timing {
	electionMin := cmp.Or(c.ElectionMin, 500*time.Millisecond)
	return raft.Timing{Heartbeat: electionMin / 5, ElectionMin: electionMin, ElectionMax: cmp.Or(c.ElectionMax, 2*electionMin)}
}

func (c *ServerConfig) security() wire.Security {
	return wire.Security{TLS: c.TLS, Insecure: c.Insecure}
}

// Check validates the configuration without opening any files or sockets.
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

// Serve runs one server until ctx is done, and then returns nil. It returns an error if the server can't continue, for
// example because its data is corrupt, a write fails, or the cluster has bound its ID to another data folder.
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

// StoredCluster returns the members of a stopped cluster and their stored addresses. It uses the most up-to-date log
// among the given data folders, skipping any that it can't read. The result is nil if no folder belongs to a cluster.
func StoredCluster(folders ...string) map[raft.ID]string { return driver.StoredCluster(folders) }
