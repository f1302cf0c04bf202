package facts

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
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
	case c.Busy || c.GaveUp:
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
