//go:build !js

package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/kv/live"
	"raftarium/raft"
)

const (
	// childVariable is an environment variable that makes a server exit when stdin closes. That works on every system,
	// even if the parent is killed.
	childVariable = "RAFTARIUM_SERVE_CHILD"
	// stopTimeout is how long a child gets to exit before it is killed.
	stopTimeout = 3 * time.Second
)

// loadStoredCluster defaults --cluster to the membership stored in the data folders. It returns the members that have a
// local folder. With --id or --cluster, it does nothing and returns nil.
func (o *serveOptions) loadStoredCluster(cmd *cobra.Command) (local []raft.ID) {
	if o.id != "" || cmd.Flags().Changed("cluster") {
		return nil
	}
	folders := serverFolders(o.data)
	members := live.StoredCluster(slices.Collect(maps.Values(folders))...)
	for _, id := range slices.Sorted(maps.Keys(members)) {
		if folders[id] != "" {
			local = append(local, id)
		} else {
			fmt.Fprintf(cmd.ErrOrStderr(), "note: %v is a member, but was not started, because it has no data folder here\n", id)
		}
	}
	if local != nil {
		o.cluster = formatCluster(members)
	}
	// The children, and the commands that restart them, need the flag.
	cmd.Flags().Lookup("cluster").Changed = o.cluster != defaultCluster
	return local
}

// serverFolders returns the per-server folders in data.
func serverFolders(data string) map[raft.ID]string {
	folders := map[raft.ID]string{}
	files, _ := os.ReadDir(data) // there are none before the first start
	for _, f := range files {
		if id, err := parseID(f.Name()); err == nil && f.Name() == id.String() && !f.Type().IsRegular() {
			folders[id] = filepath.Join(data, f.Name())
		}
	}
	return folders
}

// supervise runs servers as child processes until it is interrupted or they have all exited. If ids is nil, it runs the
// whole cluster.
func supervise(cmd *cobra.Command, c live.ServerConfig, ids []raft.ID) error {
	if _, err := os.Stat(filepath.Join(c.Data, "raft.db")); err == nil {
		return cli.Misuse(fmt.Errorf("%s is a single server's data folder: add its --id", c.Data))
	}
	if ids == nil {
		ids = slices.Sorted(maps.Keys(c.Cluster))
		warnOfUnlisted(cmd.ErrOrStderr(), c)
	}
	var children sync.WaitGroup
	defer children.Wait()
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	ended := make(chan string, len(ids))
	for _, id := range ids {
		args := childArgs(cmd, id, c.Data)
		child, err := startChild(ctx, cmd, args)
		if err != nil {
			return fmt.Errorf("cannot start %v: %w", id, err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%v  %s  pid %d\n", id, c.Cluster[id], child.Process.Pid)
		children.Go(func() {
			_ = child.Wait() // ProcessState has the result
			restart := cli.QuoteProgram(os.Args[0])
			for _, arg := range args {
				restart += " " + cli.Quote(arg)
			}
			advice := "To restart it"
			if child.ProcessState.ExitCode() > 0 {
				advice = "Fix any error above, and then restart it"
			}
			ended <- fmt.Sprintf("%v has ended (%v). %s:\n  %s\n", id, child.ProcessState, advice, restart)
		})
	}
	for range ids {
		notice := <-ended
		// Ctrl+C also reaches the children, and one may end before this process sees it.
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(100 * time.Millisecond):
			fmt.Fprint(cmd.OutOrStdout(), notice)
		}
	}
	return errors.New("all servers that this command started have ended")
}

// warnOfUnlisted reports servers that have a data folder but aren't in --cluster, for example after a replacement.
func warnOfUnlisted(w io.Writer, c live.ServerConfig) {
	for _, id := range slices.Sorted(maps.Keys(serverFolders(c.Data))) {
		if c.Cluster[id] == "" {
			fmt.Fprintf(w, "note: %v has a data folder, but was not started. If it is a member, omit --cluster, or add %d=HOST:PORT\n", id, id)
		}
	}
}

func childArgs(cmd *cobra.Command, id raft.ID, data string) []string {
	args := []string{"serve", "--id", strconv.Itoa(int(id)), "--data", filepath.Join(data, id.String())}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		switch value := f.Value.String(); {
		case !f.Changed || f.Name == "data":
		case f.Value.Type() != "bool":
			args = append(args, "--"+f.Name, value)
		case value == "true":
			args = append(args, "--"+f.Name)
		}
	})
	return args
}

func startChild(ctx context.Context, cmd *cobra.Command, args []string) (*exec.Cmd, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	child := exec.CommandContext(ctx, program, args...)
	input, err := child.StdinPipe()
	if err != nil {
		return nil, err
	}
	child.Env, child.Stderr = append(os.Environ(), childVariable+"=1"), cmd.ErrOrStderr()
	child.Cancel, child.WaitDelay = input.Close, stopTimeout
	return child, child.Start()
}
