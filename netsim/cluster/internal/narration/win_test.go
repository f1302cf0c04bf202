package narration

import (
	"testing"

	"raftarium/netsim"
	"raftarium/raft"
)

// A student's node need not report its votes.
func TestAWinNamesAllItsVotesOrNone(t *testing.T) {
	lastVote := netsim.Event{Kind: netsim.Delivery, Node: 1, Peer: 3, Payload: &raft.RequestVoteReply{Term: 1, Granted: true}}
	for _, c := range []struct {
		reported []raft.ID
		want     string
	}{
		{[]raft.ID{1, 2}, "S1 wins term 1 with votes from itself, S2 and S3"},
		{nil, "S1 wins term 1"},
	} {
		book := new(lastNote)
		n := New(&oneEvent{event: lastVote}, Run{}, book)
		n.noteRole(Server{ID: 1, Up: true, Status: &raft.Status{Role: raft.Leader, Term: 1}}, &previousState{role: raft.Candidate, term: 1, votes: c.reported})
		if got := book.note.Text(); got != c.want {
			t.Errorf("S1 reports the votes %v and then wins with S3's: got the note %q, want %q", c.reported, got, c.want)
		}
	}
}
