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
	// childVariable makes a server stop at the end of its standard input. That works on all
	// systems, and also if the parent is killed.
	childVariable = "RAFTARIUM_SERVE_CHILD"
	// stopTimeout is the time after which a child that does not stop is killed.
	stopTimeout = 3 * time.Second
)

// supervise runs each server as a child process, until the command is interrupted or no
// child is left.
func supervise(cmd *cobra.Command, c live.ServerConfig) error {
	if _, err := os.Stat(filepath.Join(c.Data, "raft.db")); err == nil {
		return cli.Misuse(fmt.Errorf("%s is the data folder of one server: add its --id", c.Data))
	}
	warnOfUnlisted(cmd.ErrOrStderr(), c)
	var children sync.WaitGroup
	defer children.Wait()
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	ended := make(chan string, len(c.Cluster))
	for _, id := range slices.Sorted(maps.Keys(c.Cluster)) {
		args := childArgs(cmd, id, c.Data)
		child, err := startChild(ctx, cmd, args)
		if err != nil {
			return fmt.Errorf("cannot start %v: %w", id, err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "%v  %s  pid %d\n", id, c.Cluster[id], child.Process.Pid)
		children.Go(func() {
			_ = child.Wait() // ProcessState has the result
			restart := cli.Quote(os.Args[0])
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
	for range c.Cluster {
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

// warnOfUnlisted names the data folders of servers that --cluster omits, as after a replacement.
func warnOfUnlisted(w io.Writer, c live.ServerConfig) {
	folders, _ := os.ReadDir(c.Data) // there are none before the first start
	for _, f := range folders {
		if id, err := parseID(f.Name()); err == nil && f.IsDir() && c.Cluster[id] == "" {
			fmt.Fprintf(w, "note: %v has a data folder, but does not start. If it is a member, list the present members in --cluster, with %d=HOST:PORT\n", id, id)
		}
	}
}

func childArgs(cmd *cobra.Command, id raft.ID, data string) []string {
	args := []string{"serve", "--id", strconv.Itoa(int(id)), "--data", filepath.Join(data, id.String())}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		switch value := f.Value.String(); {
		case f.Name == "data":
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
