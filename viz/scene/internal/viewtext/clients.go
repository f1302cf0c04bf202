package viewtext

import "raftarium/netsim/cluster"

// ClientState describes a client for a screen reader.
func ClientState(t *Builder, c *cluster.ClientView) string {
	t.Begin()
	switch {
	case c.Busy:
		writeOutstanding(t, c)
	case c.GaveUp: // the operation targeted a specific server ("via") and got no result
		t.Str("idle, no result for ").Op(&c.Op)
	default:
		t.Str("idle, ").Num(uint64(c.Completed)).Str(" done")
	}

	if c.Last.Expired {
		t.Str(", its session had ended, so its last operation may or may not have happened")
	}
	if c.Swallowed && !c.Busy { // otherwise this would seem to describe the outstanding operation
		t.Str(", a duplicate of the last operation was ignored")
	}

	if c.Queued > 0 {
		t.Str(", ").Num(uint64(c.Queued)).Str(" waiting")
	}
	return t.End()
}

// writeOutstanding describes c's outstanding operation, and what c is doing about it.
func writeOutstanding(t *Builder, c *cluster.ClientView) {
	t.Op(&c.Op).Str(", request number ").Num(c.Seq).Str(", try ").Num(uint64(c.Try))
	switch {
	case c.Registration.Seq != 0 && c.Try == 0: // still waiting for a session, so the operation hasn't been sent
		t.Str(", registers a session first")
	case c.Resting && c.Refused: // Resting is the wait after any refusal; Refused means that its status was Busy
		t.Str(", waits because the leader is busy")
	case c.Resting:
		t.Str(", waits before it retries")
	default:
		t.Str(", asks ").Server(c.Server)
	}
	if c.TimedOut {
		t.Str(", after a timeout")
	}
	if n := len(c.Outstanding); n > 1 {
		t.Str(", ").Num(uint64(n - 1)).Str(" more outstanding")
	}
}
