// Package query answers the questions about a cluster that several parts of package voice ask: "is an election
// running?", "does this entry conflict with a committed one?" It has no words and no state.
//
// Package diagnosis finds why a cluster is stuck, whereas this one tells what a cluster is doing, or is about to do.
// A result that is a pointer or a slice may point into the view.
package query

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/caption/diagnosis"
)

// NewsLifetime is the virtual time for which an event is news. It equals the shortest default
// election timeout, after which the cluster may be in another term.
const NewsLifetime = 150 * time.Millisecond

// NewsIsNear reports whether the clients or the logs are about to make news.
func NewsIsNear(run *diagnosis.Run) bool {
	return LogsWillChange(run) || HasNewOperation(run)
}

// HasNewOperation reports whether some client has just begun an operation.
func HasNewOperation(run *diagnosis.Run) bool {
	return slices.ContainsFunc(run.Clients, func(c cluster.ClientView) bool { return HasJustBegun(run, c) })
}

// HasJustBegun reports whether the operation of a client is still news.
func HasJustBegun(run *diagnosis.Run, c cluster.ClientView) bool {
	return c.Busy && run.Now.Sub(c.Since) < NewsLifetime
}

// HasWaitingClient reports whether a client that reaches a server waits for a result.
func HasWaitingClient(run *diagnosis.Run, s *cluster.ServerView) bool {
	return slices.ContainsFunc(run.Clients, func(c cluster.ClientView) bool { return c.Busy && run.ClientReaches(c.ID, s.ID) })
}

// isServing reports whether the leader has clients and can commit their operations.
func isServing(run *diagnosis.Run) bool {
	leader := run.Leader()
	return leader != nil && HasWaitingClient(run, leader) && !run.HasObstacle(leader)
}

// Outstanding returns the operation with a sequence number. ok is false unless its client still waits for the result.
func Outstanding(run *diagnosis.Run, client kv.ClientID, seq uint64) (op kv.Op, ok bool) {
	c := run.Client(client)
	if c == nil {
		return kv.Op{}, false
	}
	for _, o := range c.Outstanding {
		if o.Seq == seq {
			return o.Op, true
		}
	}
	return c.Op, c.Busy && c.Seq == seq // a machine may leave Outstanding empty
}

// IsOutstanding reports whether a client still waits for the result of an operation.
func IsOutstanding(run *diagnosis.Run, client kv.ClientID, seq uint64) bool {
	_, ok := Outstanding(run, client, seq)
	return ok
}

// KeptExactlyOnce reports whether the checkers confirm that no operation was executed twice.
func KeptExactlyOnce(run *diagnosis.Run) bool {
	return run.Verdict.ExactlyOnce && run.Verdict.Judges(check.ExactlyOnce)
}
