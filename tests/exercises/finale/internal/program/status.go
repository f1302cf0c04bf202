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
		Short: "Show the role of each server of the real cluster",
		Long: `status shows each server's role, term and commit index.

The exit status is 0 if a majority answers, 1 if not, and 2 for invalid arguments.`,
		Args:              takesArguments(),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := flags.cluster()
			if err != nil {
				return err
			}
			answers := askAll(cmd.Context(), c)
			fmt.Fprint(cmd.OutOrStdout(), answers)
			if !answers.hasMajority() {
				fmt.Fprintf(cmd.OutOrStdout(), "The cluster cannot work: %s.\n", answers.obstacle())
				return bare.Status(1)
			}
			return nil
		},
	}
	flags.addTo(cmd)
	return cmd
}

// answer is the status of a server, or the reason why there is none.
type answer struct {
	id     raft.ID
	status driver.Status
	err    error
}

// survey has an answer for each server, in the order of the servers.
type survey []answer

// askAll asks the servers at the same time, because each one that hangs costs a timeout.
func askAll(ctx context.Context, c driver.Cluster) survey {
	answers := make(survey, len(driver.Servers))
	var asking sync.WaitGroup
	for i, id := range driver.Servers {
		asking.Go(func() {
			status, err := c.Ask(ctx, id)
			answers[i] = answer{id: id, status: status, err: err}
		})
	}
	asking.Wait()
	return answers
}

// String returns a line for each server.
func (s survey) String() string {
	var text strings.Builder
	for _, a := range s {
		switch {
		case a.err == nil:
			fmt.Fprintf(&text, "%v  %-9v term %d, commit %d\n", a.id, a.status.Role, a.status.Term, a.status.Commit)
		case errors.Is(a.err, driver.ErrWrongServer):
			fmt.Fprintf(&text, "%v  %v\n", a.id, a.err)
		default:
			fmt.Fprintf(&text, "%v  does not answer\n", a.id)
		}
	}
	return text.String()
}

// running returns the servers that have answered.
func (s survey) running() survey {
	return slices.DeleteFunc(slices.Clone(s), func(a answer) bool { return a.err != nil })
}

func (s survey) hasMajority() bool { return len(s.running()) >= raft.Quorum(len(s)) }

// leader returns the status of the leader with the highest term. Its ID is raft.None if no server leads.
func (s survey) leader() (leader driver.Status) {
	for _, a := range s.running() {
		if a.status.Role == raft.Leader && a.status.Term >= leader.Term {
			leader = a.status
		}
	}
	return leader
}

// obstacle returns a clause about a cluster that gives no result.
func (s survey) obstacle() string {
	running := s.running()
	isForeign := func(a answer) bool { return errors.Is(a.err, driver.ErrWrongServer) }
	switch {
	case !s.hasMajority() && slices.ContainsFunc(s, isForeign):
		return "other servers have its ports, so give all commands the same --data and --port"
	case len(running) == 0:
		return "no server answers, so start the servers, or check --port"
	case !s.hasMajority():
		return fmt.Sprintf("only %v answers, but a majority is %d of the %d servers", running[0].id, raft.Quorum(len(s)), len(s))
	case s.leader().ID == raft.None:
		return "a majority answers, but there is no leader"
	}
	return fmt.Sprintf("%v leads, but the client has no result yet", s.leader().ID)
}
