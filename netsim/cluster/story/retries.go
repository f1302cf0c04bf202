package story

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// retries tracks an operation's later entries when a new leader lacks the entry being explained. Otherwise the
// explanation would end with the overwrite, as if the operation were lost too. Each gets just two lines, for its
// proposal and its commit.
type retries struct {
	firstAttempt int          // the attempt that created the subject entry, or 0 if unknown
	uncommitted  []raft.Entry // later entries whose commit hasn't been reported yet
}

// attemptOf returns the attempt number of the request in r, or 0.
func attemptOf(r *netsim.Record) int {
	if request, ok := r.Payload.(*kv.Request); ok {
		return int(request.Try)
	}
	return 0
}

// tellProposal reports a later entry that a leader has just appended.
func (rs *retries) tellProposal(t *Teller, r *netsim.Record, client kv.ClientID, leader raft.ID, e raft.Entry) {
	text := fmt.Sprintf("%s proposes the operation again, as entry %d of term %d", words.Upper(leader), e.Index, e.Term)
	if rs.firstAttempt > 0 && attemptOf(r) > rs.firstAttempt { // otherwise the network may have duplicated the request
		text = words.Upper(client) + " retries, and " + text
	}
	t.tell(r, Asked, leader, text)
	rs.uncommitted = append(rs.uncommitted, e)
}

// tellCommits reports the later entries that an event has committed.
func (rs *retries) tellCommits(t *Teller, r *netsim.Record) {
	isCommitted := func(e raft.Entry) bool { return t.view.Ledger.CommittedTerm(e.Index) == e.Term }
	for _, e := range rs.uncommitted {
		if isCommitted(e) {
			t.tell(r, Other, actor(r), fmt.Sprintf("the operation is committed as entry %d of term %d", e.Index, e.Term))
		}
	}
	rs.uncommitted = slices.DeleteFunc(rs.uncommitted, isCommitted)
}
