// Package query holds the stateless cluster queries that packages voice and pace share.
//
// Whereas package diagnosis explains why a cluster is stuck, these functions report what it's doing or about to do,
// such as whether an election is in progress. Returned pointers and slices may point into the view.
package query

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/caption/diagnosis"
)

// NewsLifetime is how long an event counts as news, in virtual time. It equals the default minimum election timeout,
// after which the cluster may be in a new term.
const NewsLifetime = 150 * time.Millisecond

// NewsIsNear reports whether the clients or the logs are about to make news.
func NewsIsNear(run *diagnosis.Run) bool {
	return LogsWillChange(run) || HasNewOperation(run)
}

// HasNewOperation reports whether some client has just begun an operation.
func HasNewOperation(run *diagnosis.Run) bool {
	return slices.ContainsFunc(run.Clients, func(c cluster.ClientView) bool { return HasJustBegun(run, c) })
}

// HasJustBegun reports whether c's outstanding operation started within NewsLifetime.
func HasJustBegun(run *diagnosis.Run, c cluster.ClientView) bool {
	return c.Busy && run.Now.Sub(c.Since) < NewsLifetime
}

// HasWaitingClient reports whether a client that can reach s is waiting for a result.
func HasWaitingClient(run *diagnosis.Run, s *cluster.ServerView) bool {
	return slices.ContainsFunc(run.Clients, func(c cluster.ClientView) bool { return c.Busy && run.ClientReaches(c.ID, s.ID) })
}

// isServing reports whether the leader has clients and can commit their operations.
func isServing(run *diagnosis.Run) bool {
	leader := run.Leader()
	return leader != nil && HasWaitingClient(run, leader) && !run.HasBlocker(leader)
}

// Outstanding returns the client's operation numbered seq. ok is false unless the client is still waiting for its
// result.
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

// IsOutstanding reports whether the client is still waiting for the result of operation seq.
func IsOutstanding(run *diagnosis.Run, client kv.ClientID, seq uint64) bool {
	_, ok := Outstanding(run, client, seq)
	return ok
}

// ResultIsInFlight reports whether a reply with the result of c's current operation is on its way to c.
func ResultIsInFlight(run *diagnosis.Run, c *cluster.ClientView) bool {
	return slices.ContainsFunc(run.InFlight, func(m cluster.MessageView) bool {
		reply, ok := m.Payload.(*kv.Reply)
		return ok && reply.Client == c.ID && reply.Seq == c.Seq && reply.Status == kv.OK && !run.IsCut(m.From, m.To)
	})
}

// KeptExactlyOnce reports whether the checkers confirm that no operation was executed twice. After another violation of
// safety, servers may have executed an operation at different indexes, so that says too little.
func KeptExactlyOnce(run *diagnosis.Run) bool {
	return run.Verdict.Safety && run.Verdict.ExactlyOnce && run.Verdict.Judges(check.ExactlyOnce)
}
