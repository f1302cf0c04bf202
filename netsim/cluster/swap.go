package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/internal/rulename"
)

// ComparesAgain reports whether op is a CompareAndSwap whose retry does not get its first result,
// because that rule is off.
func (v *View) ComparesAgain(op *kv.Op) bool {
	return op.Kind == kv.CompareAndSwap && slices.Contains(v.Without, rulename.KeepSwapResult)
}

// AnswersSwap reports whether a reply has the result of a CompareAndSwap. It knows the operations of
// the latest executions.
func (v *View) AnswersSwap(r *kv.Reply) bool {
	if r.Status != kv.OK || r.Swapped {
		return r.Swapped
	}
	if !v.Service.hasSwaps {
		return false
	}
	e := v.Service.Find(r.Client, r.Seq)
	return e != nil && e.Op.Kind == kv.CompareAndSwap
}
