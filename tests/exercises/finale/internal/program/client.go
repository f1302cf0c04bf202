//go:build !js || !viz

package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/finale/internal/driver"
)

const (
	slowOperation    = 100 * time.Millisecond // slower writes report how long they took
	explainAfter     = 2 * time.Second        // delay before explaining why an operation is stuck
	operationTimeout = 30 * time.Second       // the course lets a client pause for 20 s
)

func clientCommand(code cluster.Code, kind kv.Kind, use, short string) *cobra.Command {
	var flags clusterFlags
	example := []string{"x"}
	if kind.Writes() {
		example = append(example, "hello")
	}
	cmd := &cobra.Command{
		Use:   use,
		Short: short,
		Long: fmt.Sprintf(`%v asks your client to perform one operation, and waits up to %v for the result.

The exit status is 0 if a result arrives, 1 if not, and 2 for invalid arguments.`, kind, operationTimeout),
		Args:              takesArguments(example...),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			op, err := parseOperation(kind, args)
			if err != nil {
				return err
			}
			c, err := flags.cluster()
			if err != nil {
				return err
			}
			if _, err := os.Stat(c.Folder); err != nil {
				return fmt.Errorf("there is no cluster in %s: start the servers first, or name their folder with --data", c.Folder)
			}

			began := time.Now()
			value, err := perform(cmd.Context(), code, c, op, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), describeResult(kind, value, time.Since(began)))
			return err
		},
	}
	flags.addTo(cmd)
	return cmd
}

// parseOperation rejects invalid UTF-8, which a JSON snapshot would silently corrupt.
func parseOperation(kind kv.Kind, args []string) (kv.Op, error) {
	for _, arg := range args {
		if !utf8.ValidString(arg) {
			return kv.Op{}, bare.Misuse(fmt.Errorf("found %q, but keys and values must be valid UTF-8", arg))
		}
	}
	op := kv.Op{Kind: kind, Key: args[0]}
	if kind.Writes() {
		op.Value = args[1]
	}
	return op, nil
}

func describeResult(kind kv.Kind, value string, took time.Duration) string {
	switch {
	case !kind.Writes():
		return value
	case took >= slowOperation:
		return fmt.Sprintf("ok, after %.1f s", took.Seconds())
	}
	return "ok"
}

// perform runs op on a new client. If it's slow, perform explains why on diag.
func perform(ctx context.Context, code cluster.Code, c driver.Cluster, op kv.Op, diag io.Writer) (value string, err error) {
	ctx, stop := context.WithCancelCause(ctx)
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		stop(watchOperation(ctx, c, diag))
	}()

	invoked := false
	err = catchPanic(func() error {
		client, err := driver.Connect(ctx, c, code.Client.New())
		if err != nil {
			return err
		}
		invoked = true
		value, err = client.Do(ctx, op)
		return err
	})
	stop(nil)
	<-watched

	if err != nil && invoked && op.Kind.Writes() {
		return "", fmt.Errorf("%w\nIf the %v reached a server, it may still take effect", err, op.Kind)
	}
	return value, err
}

// watchOperation explains a long wait on diag. It returns an error when it's time to give up, or nil once ctx is done.
func watchOperation(ctx context.Context, c driver.Cluster, diag io.Writer) error {
	if sleep(ctx, explainAfter) != nil {
		return nil
	}
	replies := askAll(ctx, c)
	if ctx.Err() != nil {
		return nil
	}
	if len(replies.running()) == 0 {
		return errors.New("no result: " + replies.blocker())
	}
	fmt.Fprintf(diag, "waiting: %s\n", replies.blocker())

	if sleep(ctx, operationTimeout-explainAfter) != nil {
		return nil
	}
	return fmt.Errorf("no result after %v: %s", operationTimeout, askAll(ctx, c).blocker())
}

// sleep is like time.Sleep, but returns early with an error if ctx is cancelled.
func sleep(ctx context.Context, duration time.Duration) error {
	select {
	case <-time.After(duration):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
