package narration

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// sample returns a note with the facts that any statement needs.
func sample(says Statement, because Reason) *Note {
	return &Note{
		Says: says, Because: because, Server: 1, Peer: 2, Term: 5, Index: 9, Client: 3, Seq: 4, Line: "a line",
		Op: kv.Op{Kind: kv.Put, Key: "x", Value: "1"},
		details: details{
			servers: []raft.ID{1, 2}, outgoing: []raft.ID{1, 3}, heardLeader: 3, staleVoter: 3, waited: time.Second,
			previousTerm: 4, messageTerm: 4, receiverTerm: 4, entryTerm: 4,
			firstIndex: 7, lastRemoved: 7, prevLogIndex: 7, skippedIndex: 7,
			voter: &voterState{term: 6, vote: 3}, config: &configDetails{Config: raft.Config{Voters: []raft.ID{1, 2}}},
			change: changeDetails{noun: "Adding", stage: Completed}, reply: &kv.Reply{Status: kv.Busy},
		},
	}
}

func TestEveryStatementHasAWording(t *testing.T) {
	for says := range statementCount {
		if wordings[says] == nil {
			t.Fatalf("statement %d (see statements.go) has no entry in wordings, want one", says)
		}
		for because := range reasonCount {
			n := sample(says, because)
			text := n.Text()
			if text == "" {
				t.Errorf("statement %d with reason %d (see statements.go) has no text, want a sentence", says, because)
			}
			if strings.Contains(text, "%!") {
				t.Errorf("statement %d with reason %d has the text %q, want no formatting errors", says, because, text)
			}
			if !strings.HasPrefix(text, n.Brief()) {
				t.Errorf("statement %d with reason %d: Brief() = %q, want a prefix of %q", says, because, n.Brief(), text)
			}
		}
	}
}

func TestEveryReasonHasAWording(t *testing.T) {
	for because := BecauseUnstated + 1; because < reasonCount; because++ {
		worded := false
		for says := range statementCount {
			worded = worded || sample(says, because).Text() != sample(says, BecauseUnstated).Text()
		}
		onlyForPrograms := because == BecauseDropped || because == BecauseRetry
		if worded && onlyForPrograms {
			t.Errorf("reason %d changes a note's text, but BecauseDropped and BecauseRetry are only for programs", because)
		}
		if !worded && !onlyForPrograms {
			t.Errorf("reason %d (see statements.go) changes no note's text, want a wording for it", because)
		}
	}
}

func TestOnlyExportedConstantsArePublic(t *testing.T) {
	expect.Equal(t, "SaysGivenUp.Public(), which should be unchanged", SaysGivenUp.Public(), SaysGivenUp)
	expect.Equal(t, "saysNetworkFull.Public(), which should be SaysOther", saysNetworkFull.Public(), SaysOther)
	expect.Equal(t, "BecauseRetry.Public(), which should be unchanged", BecauseRetry.Public(), BecauseRetry)
	expect.Equal(t, "becauseForcedTimeout.Public(), which should be BecauseUnstated", becauseForcedTimeout.Public(), BecauseUnstated)
}
