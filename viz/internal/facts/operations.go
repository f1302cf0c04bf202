package facts

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// OpID identifies an operation on its client, in messages, in log cells and in values. The zero
// value is no operation.
type OpID struct {
	Client kv.ClientID
	Seq    uint64
}

// OperationOf returns the outstanding operation of a client, or else its last one. The kv.Op is nil
// if it has had none.
func OperationOf(c *cluster.ClientView) (OpID, *kv.Op) {
	switch {
	case c.Busy || c.GaveUp: // after the client gave up, Last and LastOp describe an earlier operation
		return OpID{Client: c.ID, Seq: c.Seq}, &c.Op
	case c.Completed > 0:
		return OpID{Client: c.ID, Seq: c.Last.Seq}, &c.LastOp
	}
	return OpID{}, nil
}

// UnderLoad reports whether idle clients start operations by themselves.
func UnderLoad(v *cluster.View) bool {
	return v.Load.Workload != script.NoWorkload && v.Load.Workload != ""
}

// CommandOf returns the command of an entry, or the zero value if it has none of our service.
func CommandOf(e *raft.Entry) kv.Command {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil || e.Kind != raft.EntryCommand {
		return kv.Command{}
	}
	return c
}

// IsOfClient reports whether a client of the run has sent a command. That is false for the zero command, and for an entry
// that the scenario has put into the logs before the run.
func IsOfClient(c *kv.Command) bool { return c.Client != 0 && c.Client != cluster.GivenClient }

// WasRetried reports whether some notes show that a client has sent a request again. Two entries of one request
// do not show that, because the network can also duplicate it. To follow a redirect is no retry.
func WasRetried(notes []cluster.Note, client kv.ClientID, seq uint64) bool {
	awaitsAnswer := false
	for i := range notes {
		n := &notes[i]
		if n.Client != client || n.Seq != seq {
			continue
		}
		if n.Says == cluster.SaysRequest && awaitsAnswer {
			return true
		}
		if n.Says == cluster.SaysRequest || n.Says == cluster.SaysRedirect {
			awaitsAnswer = n.Says == cluster.SaysRequest
		}
	}
	return false
}
