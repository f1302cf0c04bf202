package facts

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// OpID identifies an operation wherever it appears: on its client, or in a message, log cell or value. The zero value
// means none.
type OpID struct {
	Client kv.ClientID
	Seq    uint64
}

// OperationOf returns c's outstanding operation, or else its most recent one. The kv.Op is nil if c has never started
// one.
func OperationOf(c *cluster.ClientView) (OpID, *kv.Op) {
	switch {
	case c.Busy || c.GaveUp: // if the client gave up, Last and LastOp describe an earlier operation
		return OpID{Client: c.ID, Seq: c.Seq}, &c.Op
	case c.Completed > 0:
		return OpID{Client: c.ID, Seq: c.Last.Seq}, &c.LastOp
	}
	return OpID{}, nil
}

// UnderLoad reports whether a workload is running, so that idle clients start operations by themselves.
func UnderLoad(v *cluster.View) bool {
	return v.Load.Workload != script.NoWorkload && v.Load.Workload != ""
}

// CommandOf returns the key-value command in e, or the zero value if there is none.
func CommandOf(e *raft.Entry) kv.Command {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil || e.Kind != raft.EntryCommand {
		return kv.Command{}
	}
	return c
}

// IsFromClient reports whether one of the run's clients sent c. It's false for the zero command and for entries that
// the scenario preloaded into the logs.
func IsFromClient(c *kv.Command) bool { return c.Client != 0 && c.Client != cluster.GivenClient }

// WasRetried reports whether notes show that the client resent the request. Two log entries for one request don't prove
// that, because the network can duplicate messages. Following a redirect doesn't count as a retry.
func WasRetried(notes []cluster.Note, client kv.ClientID, seq uint64) bool {
	awaitsReply := false
	for i := range notes {
		n := &notes[i]
		if n.Client != client || n.Seq != seq {
			continue
		}
		if n.Says == cluster.SaysRequest && awaitsReply {
			return true
		}
		if n.Says == cluster.SaysRequest || n.Says == cluster.SaysRedirect {
			awaitsReply = n.Says == cluster.SaysRequest
		}
	}
	return false
}
