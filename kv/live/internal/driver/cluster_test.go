//go:build !js

package driver

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

var (
	must      = livetest.Must
	noError   = livetest.NoError
	wantError = livetest.WantError
)

// cluster runs servers in the test's process, on real sockets and disks.
type cluster struct {
	*remote.Client
	t       testing.TB
	ctx     context.Context
	log     *livetest.Log
	base    Config
	configs map[raft.ID]*Config
	stops   map[raft.ID]func() error
}

func startCluster(t testing.TB, servers raft.ID, base Config) *cluster {
	c := &cluster{t: t, ctx: livetest.Context(t), log: livetest.NewLog(t), base: base, configs: map[raft.ID]*Config{}, stops: map[raft.ID]func() error{}}
	c.base.Cluster, c.base.httpTimeout = map[raft.ID]string{}, livetest.Timeout
	c.base.stallLimit = cmp.Or(base.stallLimit, livetest.Timeout)
	// The wide range also elects a leader on a busy machine.
	c.base.Timing = raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 100 * time.Millisecond, ElectionMax: 400 * time.Millisecond}
	for id := range servers {
		c.base.Cluster[id+1] = livetest.Address(t)
	}
	for id := range servers {
		c.configure(id + 1)
		c.start(id + 1)
	}
	c.Client = c.newClient()
	livetest.Await(t, "a commit on every server", func() bool {
		return !slices.ContainsFunc(c.Status(c.ctx), func(r remote.Report) bool { return r.Commit == 0 })
	})
	return c
}

// configure gives a server an empty folder.
func (c *cluster) configure(id raft.ID) *Config {
	config := c.base
	config.ID, config.Data, config.Cluster = id, c.t.TempDir(), maps.Clone(c.base.Cluster)
	config.Log = slog.New(slog.NewTextHandler(c.log, nil)).With("server", id)
	if config.Cluster[id] == "" {
		config.Cluster[id] = livetest.Address(c.t)
	}
	c.configs[id] = &config
	c.t.Cleanup(func() { must(c.t, c.stop(id)) })
	return &config
}

func (c *cluster) start(id raft.ID) {
	ctx, cancel := context.WithCancel(context.Background())
	done, config := make(chan error, 1), *c.configs[id]
	go func() { done <- Run(ctx, config) }()
	c.stops[id] = func() error {
		cancel()
		err := <-done
		if err == nil && config.Security.Network == nil {
			livetest.AwaitRelease(c.t, cmp.Or(config.Listen, config.Cluster[id]))
		}
		return err
	}
}

func (c *cluster) stop(id raft.ID) error {
	defer delete(c.stops, id)
	if stop := c.stops[id]; stop != nil {
		if err := stop(); err != nil {
			return fmt.Errorf("%v ended with an error: %w", id, err)
		}
	}
	return nil
}

func (c *cluster) newClient() *remote.Client {
	client, err := remote.New("", slices.Collect(maps.Values(c.base.Cluster)), c.base.Security)
	noError(c.t, "creating a client", err)
	c.t.Cleanup(client.Abort)
	return client
}

func (c *cluster) do(ctx context.Context, op kv.Op) (string, error) {
	r, err := c.Do(ctx, op)
	if op.Kind == kv.CompareAndSwap {
		return strconv.FormatBool(r.Swapped), err
	}
	return string(r.Value), err
}

// statusName is like Status.String, but also knows package wire's statuses.
func statusName(s kv.Status) string {
	names := map[kv.Status]string{wire.Invalid: "invalid", wire.TooLarge: "too large", wire.Superseded: "superseded", wire.Unfinished: "unfinished"}
	return cmp.Or(names[s], s.String())
}

func appendOp(key, value string) kv.Op { return kv.Op{Kind: kv.Append, Key: key, Value: value} }

func (c *cluster) append(key, value string) error {
	return c.write(appendOp(key, value))
}

// write executes op, and names it in any error.
func (c *cluster) write(op kv.Op) error {
	if _, err := c.Do(c.ctx, op); err != nil {
		return fmt.Errorf("%v %.20q %.20q (%d bytes): %w", op.Kind, op.Key, op.Value, len(op.Value), err)
	}
	return nil
}

func (c *cluster) want(key, want string) {
	c.t.Helper()
	if got, err := c.do(c.ctx, kv.Op{Kind: kv.Get, Key: key}); got != want || err != nil {
		c.t.Fatalf("Get(%.50q) = %.50q (%d bytes, error %v), want %.50q (%d bytes)", key, got, len(got), err, want, len(want))
	}
}

func (c *cluster) register() wire.Session {
	c.t.Helper()
	r, err := c.Call(c.ctx, wire.Request{Op: kv.Op{Kind: kv.Register}})
	noError(c.t, "registering a session", err)
	return wire.Session(r.Value)
}

func (c *cluster) put(key, value string) error {
	return c.write(kv.Op{Kind: kv.Put, Key: key, Value: value})
}

// awaitStatus returns the first report with a property.
func (c *cluster) awaitStatus(name string, has func(remote.Report) bool) (found remote.Report) {
	c.t.Helper()
	livetest.Await(c.t, name, func() bool {
		return slices.ContainsFunc(c.Status(c.ctx), func(r remote.Report) bool { found = r; return has(r) })
	})
	return found
}

func (c *cluster) leader() remote.Report {
	return c.awaitStatus("a leader", func(r remote.Report) bool { return r.Role == "leader" })
}

// restart stops a server, and starts it with a changed configuration.
func (c *cluster) restart(id raft.ID, change func(*Config)) {
	must(c.t, c.stop(id))
	change(c.configs[id])
	c.start(id)
}

func (c *cluster) awaitLog(text string) {
	c.t.Helper()
	livetest.Await(c.t, fmt.Sprintf("%q in the servers' log", text), func() bool { return strings.Contains(c.log.String(), text) })
}
