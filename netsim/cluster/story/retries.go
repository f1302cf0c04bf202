package story

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// retries watches the later entries of an operation, in the story of an entry that a new leader lacks. Without them,
// that story would end with the overwrite, as if the operation were lost too. They are not its subject, so each gets
// only a line for its proposal and one for its commit.
type retries struct {
	firstTry    int          // the try of the request that has made the subject, or 0 if that is unknown
	uncommitted []raft.Entry // the later entries whose commit is still to tell
}

// tryOf returns the try of the request that an event delivers, or 0.
func tryOf(r *netsim.Record) int {
	if request, ok := r.Payload.(*kv.Request); ok {
		return int(request.Try)
	}
	return 0
}

// tellProposal tells of a later entry that a leader has just appended.
func (rs *retries) tellProposal(t *Teller, r *netsim.Record, client kv.ClientID, leader raft.ID, e raft.Entry) {
	text := fmt.Sprintf("%s proposes the operation again, as entry %d of term %d", words.Upper(leader), e.Index, e.Term)
	if rs.firstTry > 0 && tryOf(r) > rs.firstTry { // otherwise the network may have duplicated the request
		text = words.Upper(client) + " retries, and " + text
	}
	t.tell(r, Asked, leader, text)
	rs.uncommitted = append(rs.uncommitted, e)
}

// tellCommits tells of the later entries that an event has committed.
func (rs *retries) tellCommits(t *Teller, r *netsim.Record) {
	isCommitted := func(e raft.Entry) bool { return t.view.Ledger.CommittedTerm(e.Index) == e.Term }
	for _, e := range rs.uncommitted {
		if isCommitted(e) {
			t.tell(r, Other, actor(r), fmt.Sprintf("the operation is committed as entry %d of term %d", e.Index, e.Term))
		}
	}
	rs.uncommitted = slices.DeleteFunc(rs.uncommitted, isCommitted)
}
