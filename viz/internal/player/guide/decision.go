package guide

import (
	"cmp"
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// decision names the decisions of a server that a stop teaches: those about the requests of one sender, or else its
// count for one entry.
type decision struct {
	server  raft.ID
	request raft.MessageKind
	from    raft.ID
	counted raft.Index
}

// latestIn returns the latest such decision after an event, or an earlier refused check, which the leader has yet to
// repair. Of several accepted checks in a row, it returns the first, because that one ends the repair.
func (taught decision) latestIn(v *cluster.View, since netsim.EventID) (latest *cluster.RequestDecision) {
	isCheck := taught.request == raft.KindAppendEntries
	for d := range v.Decisions() {
		isTaught := d.Server == taught.server && d.From == taught.from && d.Kind == taught.request
		switch {
		case !isTaught || !d.Replied || d.Unmatched:
		case isCheck && !d.Yes:
			return cmp.Or(latest, d)
		case d.Event <= since:
			return latest
		case !isCheck:
			return d
		default:
			latest = d
		}
	}
	return latest
}

// Taught is the decision that a lesson draws: one about a request, or else the count of a leader for an entry. The zero
// value is none.
type Taught struct {
	Request *cluster.RequestDecision // valid until the next event
	Leader  raft.ID
	Entry   raft.Index
}

// facts returns a text that changes with the drawn decision. It is "" if there is none.
func (t Taught) facts(v *cluster.View) string {
	if d := t.Request; d != nil {
		return fmt.Sprint(d.Term, d.Index, d.Yes)
	}
	if count, ok := v.CountOf(t.Leader, t.Entry); ok {
		return fmt.Sprint(count)
	}
	return ""
}
