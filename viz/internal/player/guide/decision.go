package guide

import (
	"cmp"
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// decision selects which of a server's decisions a stop teaches: either its replies to one sender's requests, or its
// acknowledgement count for the entry at index counted.
type decision struct {
	server  raft.ID
	request raft.MessageKind
	from    raft.ID
	// firstTerm excludes the requests of earlier terms, such as those of an election that only sets the scene.
	firstTerm raft.Term
	counted   raft.Index
}

// latestIn returns the latest matching decision after the event since. A failed consistency check counts even if it's
// older, because the leader has yet to repair that log. Given several successful checks in a row, it returns the first,
// which is the one that completed the repair.
func (taught decision) latestIn(v *cluster.View, since netsim.EventID) (latest *cluster.RequestDecision) {
	isCheck := taught.request == raft.KindAppendEntries
	for d := range v.Decisions() {
		isTaught := d.Server == taught.server && d.From == taught.from && d.Kind == taught.request && d.Term >= taught.firstTerm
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

// Taught is the decision that a lesson draws: either Request, or Leader's acknowledgement count for Entry. The zero
// value means none.
type Taught struct {
	Request *cluster.RequestDecision // valid until the next event
	Leader  raft.ID
	Entry   raft.Index
}

// fingerprint returns a string that changes when the drawn decision does, or "" if there is none.
func (t Taught) fingerprint(v *cluster.View) string {
	if d := t.Request; d != nil {
		return fmt.Sprint(d.Term, d.Index, d.Yes)
	}
	if count, ok := v.CountOf(t.Leader, t.Entry); ok {
		return fmt.Sprint(count)
	}
	return ""
}
