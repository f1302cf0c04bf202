//go:build !js

// Package serve implements the `raftarium serve`, `kv` and `replay` commands, which run, query and replay the real
// service in kv/live. Start with [Command], [KVCommand] and [ReplayCommand].
package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/kv/live"
)

type serveOptions struct {
	networkFlags
	id, listen, data, election string
	record                     bool
}

// Command returns the `raftarium serve` command.
func Command() *cobra.Command {
	var o serveOptions
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Start servers with real sockets and disks",
		Long: `serve runs the simulation's Raft and key-value service as real servers. Talk to
them with "raftarium kv" or curl.

Without --id, it starts one process for each address in --cluster, with the data
folders DATA/s1, DATA/s2 and so on. Kill one and the others carry on; Ctrl+C
stops them all. If you later start it without --cluster, it uses the members
stored in those folders.

With --id, it runs just that server. The addresses belong to servers 1, 2, 3 and
so on; write 5=HOST:PORT for a different ID. All servers must be up for the
first start. Any address other than loopback needs mutual TLS or --insecure.`,
		Example: `  raftarium serve --data demo
  raftarium serve --data demo --record
  raftarium serve --id 2 --cluster a:7001,b:7002,c:7003 --data d2 --insecure`,
		Args:              requireUseArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ids := o.loadStoredCluster(cmd)
			c, err := o.config()
			if err != nil {
				return cli.Misuse(err)
			}
			signal.Ignore(syscall.SIGPIPE) // keep serving if a log collector exits
			if o.id == "" {
				return supervise(cmd, c, ids)
			}
			return serveOne(cmd, c)
		},
	}
	f := cmd.Flags()
	o.register(f)
	f.StringVar(&o.data, "data", "", "data `folder`; it is created if it is missing")
	f.StringVar(&o.id, "id", "", "run only the server with this `ID`")
	f.StringVar(&o.listen, "listen", "", "with --id: listen at this `address`, such as :7002, instead of the one in --cluster")
	f.StringVar(&o.election, "election", "500ms..1s", "`range` of the election timeout")
	f.BoolVar(&o.record, "record", false, `record each server's inputs, for "raftarium replay"`)
	return cmd
}

// config returns a validated configuration. Without --id, it uses an arbitrary server's ID.
func (o *serveOptions) config() (c live.ServerConfig, err error) {
	c = live.ServerConfig{Listen: o.listen, Data: o.data, Insecure: o.insecure, Record: o.record}
	if o.listen != "" && o.id == "" {
		return c, errors.New("--listen applies to a single server: add its --id")
	}
	if c.Cluster, err = o.addresses(); err != nil {
		return c, err
	}
	if o.id == "" {
		for id := range c.Cluster {
			c.ID = id
		}
	} else if c.ID, err = parseID(o.id); err != nil {
		return c, fmt.Errorf("--id: %w", err)
	}
	from, to, _ := strings.Cut(o.election, "..")
	minTimeout, badFrom := time.ParseDuration(from)
	maxTimeout, badTo := time.ParseDuration(to)
	if errors.Join(badFrom, badTo) != nil || minTimeout <= 0 || maxTimeout <= 0 {
		return c, fmt.Errorf("--election: found %q, but expected a range, such as 500ms..1s", o.election)
	}
	c.ElectionMin, c.ElectionMax = minTimeout, maxTimeout
	if c.TLS, err = o.tls(); err != nil {
		return c, err
	}
	return c, c.Check()
}

func serveOne(cmd *cobra.Command, c live.ServerConfig) error {
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	if os.Getenv(childVariable) != "" {
		go func() {
			_, _ = io.Copy(io.Discard, cmd.InOrStdin()) // stop on EOF or any error
			cancel()
		}()
	}
	if os.Getenv("GOGC") == "" {
		go limitGarbage(ctx)
	}
	c.Logger = slog.New(slog.NewTextHandler(cmd.ErrOrStderr(), nil))
	if err := live.Serve(ctx, c); err != nil {
		return fmt.Errorf("%v stopped: %w", c.ID, err)
	}
	return nil
}

// limitGarbage triggers a collection after 24 MiB of garbage, or 5% of a large heap. With GOGC alone, either a small
// store would collect too often or a large one would double in size. The runtime's own target is kept high, because if
// a snapshot exceeded it, every allocating goroutine would wait for the whole collection.
func limitGarbage(ctx context.Context) {
	const garbage = 24 << 20
	debug.SetGCPercent(400)
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}}
	for last := uint64(0); ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		metrics.Read(heap)
		live := heap[0].Value.Uint64()
		if live+garbage < last {
			debug.FreeOSMemory() // the next snapshot may not fit in the freed space
		} else if heap[1].Value.Uint64() > live+max(garbage, live/20) {
			runtime.GC()
		}
		last = live
	}
}
