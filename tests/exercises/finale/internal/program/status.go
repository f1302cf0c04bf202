//go:build !js || !viz

package program

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/raft"
	"raftarium/tests/exercises/finale/internal/driver"
)

func statusCommand() *cobra.Command {
	var flags clusterFlags
	cmd := &cobra.Command{
		Use:   "status",
		Short: "Show the role of each server in the real cluster",
		Long: `status shows each server's role, term and commit index.

The exit status is 0 if a majority answers, 1 if not, and 2 for invalid arguments.`,
		Args:              takesArguments(),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := flags.cluster()
			if err != nil {
				return err
			}
			replies := askAll(cmd.Context(), c)
			fmt.Fprint(cmd.OutOrStdout(), replies)
			if !replies.hasMajority() {
				fmt.Fprintf(cmd.OutOrStdout(), "The cluster cannot work: %s.\n", replies.blocker())
				return bare.Status(1)
			}
			return nil
		},
	}
	flags.addTo(cmd)
	return cmd
}

// statusReply holds a server's status, or the error from requesting it.
type statusReply struct {
	id     raft.ID
	status driver.Status
	err    error
}

// survey holds one reply per server, in server order.
type survey []statusReply

// askAll queries the servers in parallel, because each hung server costs a timeout.
func askAll(ctx context.Context, c driver.Cluster) survey {
	replies := make(survey, len(driver.Servers))
	var asking sync.WaitGroup
	for i, id := range driver.Servers {
		asking.Go(func() {
			status, err := c.Ask(ctx, id)
			replies[i] = statusReply{id: id, status: status, err: err}
		})
	}
	asking.Wait()
	return replies
}

// String returns a line for each server.
func (s survey) String() string {
	var text strings.Builder
	for _, reply := range s {
		switch {
		case reply.err == nil:
			fmt.Fprintf(&text, "%v  %-9v term %d, commit %d\n", reply.id, reply.status.Role, reply.status.Term, reply.status.Commit)
		case errors.Is(reply.err, driver.ErrWrongServer):
			fmt.Fprintf(&text, "%v  %v\n", reply.id, reply.err)
		default:
			fmt.Fprintf(&text, "%v  does not answer\n", reply.id)
		}
	}
	return text.String()
}

// running returns the servers that replied.
func (s survey) running() survey {
	return slices.DeleteFunc(slices.Clone(s), func(reply statusReply) bool { return reply.err != nil })
}

func (s survey) hasMajority() bool { return len(s.running()) >= raft.Quorum(len(s)) }

// leader returns the status of the leader with the highest term. Its ID is raft.None if there is no leader.
func (s survey) leader() (leader driver.Status) {
	for _, reply := range s.running() {
		if reply.status.Role == raft.Leader && reply.status.Term >= leader.Term {
			leader = reply.status
		}
	}
	return leader
}

// blocker returns a clause explaining why the cluster isn't completing operations.
func (s survey) blocker() string {
	running := s.running()
	isForeign := func(reply statusReply) bool { return errors.Is(reply.err, driver.ErrWrongServer) }
	switch {
	case !s.hasMajority() && slices.ContainsFunc(s, isForeign):
		return "different servers are using this cluster's ports. To use those servers, set --data to their folder. To run a separate cluster, choose another --port"
	case len(running) == 0:
		return "no server answers, so start the servers, or check --port"
	case !s.hasMajority():
		return fmt.Sprintf("only %v answers, but a majority needs %d of the %d servers", running[0].id, raft.Quorum(len(s)), len(s))
	case s.leader().ID == raft.None:
		return "a majority answers, but there is no leader"
	}
	return fmt.Sprintf("%v leads, but the client has no result yet", s.leader().ID)
}
