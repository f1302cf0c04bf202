package promise

import (
	"fmt"

	"raftarium/tests/exercises/internal/spy"
)

// promise is a rule that every safe design keeps.
type promise struct {
	mistake string // the report's opening clause
	rule    string // explains the harm, then states the rule
	// The course step that teaches the rule, which often comes before the step that tests it.
	exercise, step int
}

// Promises about elections.
var (
	keepsTerm = &promise{
		mistake:  "a server went back to an earlier term",
		rule:     "It could then vote again in a term that is decided. So a server's term never decreases.",
		exercise: 1, step: 9,
	}
	refusesOldCandidates = &promise{
		mistake:  "a server granted a vote that nobody had asked for in that term",
		rule:     "The candidate may count this vote in another election. So a server refuses each RequestVote from an earlier term.",
		exercise: 1, step: 9,
	}
	votesOnce = &promise{
		mistake:  "a server voted twice in one term",
		rule:     "With two votes from one server, a term can get two leaders. So a server keeps its vote until its term changes.",
		exercise: 1, step: 4,
	}
	leadsWithMajority = &promise{
		mistake:  "a server led a term in which no majority had voted for it",
		rule:     "The term could have a second leader. So a candidate counts each server once, and only for a vote granted in its present term.",
		exercise: 1, step: 12,
	}
)

// Promises about logs.
var (
	refusesOldLeaders = &promise{
		mistake:  "a server acknowledged an uncommitted entry in reply to a request from an earlier term",
		rule:     "The sender may lead again with another log, and count a copy that doesn't exist. So a server checks a request's term first, even if it already has the entries.",
		exercise: 1, step: 9,
	}
	acknowledgesOnlyMatches = &promise{
		mistake:  "a follower acknowledged entries of the leader that it does not have",
		rule:     "The leader would count copies that do not exist. So a reply acknowledges only the index up to which the request shows that both logs agree.",
		exercise: 2, step: 7,
	}
	keepsEntries = &promise{
		mistake:  "a server lost entries that it had acknowledged",
		rule:     "These entries may be committed. So a server removes an entry only if it, or one before it, conflicts with the log of the present leader.",
		exercise: 2, step: 9,
	}
	holdsOneLog = &promise{
		mistake:  "a server has a log that no leader has had",
		rule:     "The consistency check relies on equal entries having equal logs before them. So only a leader creates entries, and a follower stores them only behind those that the leader has.",
		exercise: 2, step: 7,
	}
	votesForCompleteLogs = &promise{
		mistake:  "a server voted for a candidate whose log is less up to date",
		rule:     "This candidate could overwrite a committed entry. So a server compares the logs before each vote.",
		exercise: 2, step: 11,
	}
	claimsOwnLog = &promise{
		mistake:  "a candidate claimed a more up-to-date log than it has",
		rule:     "It could win without a committed entry. So a RequestVote has the index and the term of the candidate's last entry.",
		exercise: 2, step: 11,
	}
	sendsOwnLog = &promise{
		mistake:  "a leader sent a request that does not agree with its log",
		rule:     "A follower could put the entries behind others than the leader has. So PrevTerm and Entries come from the leader's log.",
		exercise: 2, step: 4,
	}
	followsCommits = &promise{
		mistake:  "a server applied something other than the next committed entry",
		rule:     "Its service would perform other commands than the leader's. So a follower commits only as far as a request has shown that both logs agree, and applies its entries in order.",
		exercise: 2, step: 13,
	}
	commitsWithMajority = &promise{
		mistake:  "a leader committed an entry that no majority had stored in its term",
		rule:     "A later leader could overwrite this entry. So a leader counts only what was acknowledged in its present term, and commits by counting only an entry of that term.",
		exercise: 2, step: 15,
	}
)

// Promises about disks and snapshots.
var (
	savesVotes = &promise{
		mistake:  "a server would forget its vote in a crash",
		rule:     "It could then vote again in this term. So a vote is on the disk before anyone hears of it, and stays there until the term changes.",
		exercise: 3, step: 2,
	}
	savesEntries = &promise{
		mistake:  "a follower acknowledged entries that a crash would lose",
		rule:     "The leader counts this copy. So an acknowledgement waits for the save of all that it covers, even if an earlier step has requested that save.",
		exercise: 3, step: 3,
	}
	labelsSnapshots = &promise{
		mistake:  "a server has a snapshot that does not match the committed entries",
		rule:     "The snapshot stands in for these entries. So it keeps the index, the term and the state of its last entry together.",
		exercise: 5, step: 1,
	}
	keepsState = &promise{
		mistake:  "a server passed an older state to its service",
		rule:     "The service would lose writes that it has performed. So a server ignores a snapshot that is older than its applied state.",
		exercise: 5, step: 8,
	}
)

// Promises checked on a [network]. These fail only on actual harm.
var (
	installsRealSnapshots = &promise{
		mistake:  "a server installed a snapshot that no server has taken",
		rule:     "Its service gets a corrupt state. So a follower installs exactly the bytes of one snapshot, even if its chunks are lost, repeated, or mixed with those of another. Raft treats the state as opaque, so two leaders may have different bytes for the same index. An installed snapshot is shared with the disk and the service, so the next transfer needs a new buffer.",
		exercise: 5, step: 5,
	}
	sendsRealChunks = &promise{
		mistake:  "a leader sent a chunk that isn't part of the snapshot that its message names",
		rule:     "Later in this test, the follower installed a corrupt snapshot. All chunks of a transfer must come from the same snapshot, even if the leader compacts its log in between.",
		exercise: 5, step: 5,
	}
	readsOnNewEvidence = &promise{
		mistake:  "a server allowed a stale read",
		rule:     "The read misses a completed write. So a read needs a majority of replies to messages that were sent after it arrived.",
		exercise: 8, step: 4,
	}
	readsWithVoters = &promise{
		mistake:  "a server allowed a stale read around a membership change",
		rule:     "The read misses a completed write. So a majority of the current voters must confirm a read after it arrives, and a leader counts itself only if it is one of them.",
		exercise: 9, step: 4,
	}
)

// breach describes a broken promise.
type breach struct {
	promise         *promise
	expected, found string
}

func (p *promise) broken(expected, found string) *breach { return &breach{p, expected, found} }

// report adds the breach's details to m, which describes the situation.
func (b *breach) report(m spy.Mismatch) spy.Mismatch {
	p := b.promise
	m.Mistake = p.mistake
	m.Expected = b.expected
	m.Found = b.found
	m.Rule = fmt.Sprintf("%s Step %d of exercise %d teaches this.", p.rule, p.step, p.exercise)
	m.Exercise = p.exercise
	m.Step = p.step
	return m
}

func (p *promise) isAboutOldTerms() bool { return p == refusesOldCandidates || p == refusesOldLeaders }
