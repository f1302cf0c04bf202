package promise

import "slices"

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
		rule:     "The server could then vote a second time in that term. So a server's term must never decrease.",
		exercise: 1, step: 9,
	}
	refusesOldCandidates = &promise{
		mistake:  "a server granted a vote that the candidate had not asked for in that term",
		rule:     "The candidate could count this vote in a different election. So a server must refuse every RequestVote from an earlier term.",
		exercise: 1, step: 9,
	}
	votesOnce = &promise{
		mistake:  "a server voted twice in one term",
		rule:     "If a server votes twice, the term can get two leaders. So a server must keep its vote until its term changes.",
		exercise: 1, step: 4,
	}
	leadsWithMajority = &promise{
		mistake:  "a server acted as leader without the votes of a majority",
		rule:     "The term could get a second leader. So a candidate must count each server only once, and only for a vote granted in the candidate's current term.",
		exercise: 1, step: 12,
	}
)

// Promises about logs.
var (
	refusesOldLeaders = &promise{
		mistake:  "a server acknowledged an uncommitted entry in reply to a request from an earlier term",
		rule:     "The sender may have become leader again with a different log. It would then count a copy that the follower doesn't have. So a server must check a request's term first, even if it already has the entries.",
		exercise: 1, step: 9,
	}
	acknowledgesOnlyMatches = &promise{
		mistake:  "a follower acknowledged entries that it lacks, or that may differ from the leader's",
		rule:     "The leader would count copies that don't exist. So a follower may acknowledge an index only if the request proves that its log matches the leader's up to that index.",
		exercise: 2, step: 7,
	}
	keepsEntries = &promise{
		mistake:  "a server lost entries that it had acknowledged",
		rule:     "These entries may be committed. So a server may remove an entry only if that entry, or an earlier one, conflicts with the current leader's log.",
		exercise: 2, step: 9,
	}
	holdsOneLog = &promise{
		mistake:  "a server built a log that no leader ever had",
		rule:     "The consistency check assumes that if two logs share an entry, they also share all earlier ones. So only a leader may create entries, and a follower may store an entry only if its log matches the leader's before that entry.",
		exercise: 2, step: 7,
	}
	votesForCompleteLogs = &promise{
		mistake:  "a server voted for a candidate whose log is less up to date than its own",
		rule:     "This candidate could overwrite a committed entry. So a server must compare the candidate's log with its own before every vote: first the last entries' terms, and if those are equal, their indexes.",
		exercise: 2, step: 11,
	}
	claimsOwnLog = &promise{
		mistake:  "a candidate claimed that its log is more up to date than it really is",
		rule:     "The candidate could win although it lacks a committed entry. So a RequestVote must carry the index and term of the candidate's last entry.",
		exercise: 2, step: 11,
	}
	sendsOwnLog = &promise{
		mistake:  "a leader sent an AppendEntries that doesn't match its own log",
		rule:     "A follower could end up with a log that differs from the leader's. So PrevTerm and Entries must come from the leader's log.",
		exercise: 2, step: 4,
	}
	followsCommits = &promise{
		mistake:  "a server applied something other than the next committed entry",
		rule:     "This server's service would perform different commands than the leader's service. So a follower may commit an index only if a request has proved that its log matches the leader's up to that index. It must also apply entries in order.",
		exercise: 2, step: 13,
	}
	commitsWithMajority = &promise{
		mistake:  "a leader committed an entry too early",
		rule:     "A later leader could still overwrite this entry. So a leader may commit an entry from its current term only after a majority has stored it. The leader must count only acknowledgements from its current term. Entries from earlier terms are committed only together with an entry from the current term.",
		exercise: 2, step: 15,
	}
)

// Promises about disks and snapshots.
var (
	savesVotes = &promise{
		mistake:  "a server would forget its vote in a crash",
		rule:     "The server could then vote again in this term. So a vote must be on disk before the server grants it, and the server must refuse all other candidates in that term, even after a restart.",
		exercise: 3, step: 2,
	}
	leadsWhenSaved = &promise{
		mistake:  "a server led before its own vote was on disk",
		rule:     "After a crash, the server could vote for another candidate in this term, or lead it again with different entries. So either its RequestVote must wait for the disk, or it must not lead until Saved reports that its own vote is durable.",
		exercise: 3, step: 2,
	}
	claimsSavedLog = &promise{
		mistake:  "a candidate asked for votes with entries that a crash would lose",
		rule:     "After a crash, the server could run for the same term without these entries, and win with the votes that they earned. So its RequestVote must wait for the disk.",
		exercise: 3, step: 3,
	}
	savesEntries = &promise{
		mistake:  "a follower acknowledged entries that a crash would lose",
		rule:     "The leader will count this copy. So an acknowledgement must wait until all the acknowledged entries are durable, even if an earlier call to Step requested the Save.",
		exercise: 3, step: 3,
	}
	labelsSnapshots = &promise{
		mistake:  "a server's snapshot didn't match the committed entries",
		rule:     "A snapshot replaces committed entries. So it must have the index and term of the last entry that it replaces, and the service's state after that entry.",
		exercise: 5, step: 1,
	}
	keepsState = &promise{
		mistake:  "a server passed an older state to its service",
		rule:     "The service would lose writes that it has already performed. So a server must not install a snapshot that is older than its applied state.",
		exercise: 5, step: 8,
	}
)

// Promises checked on a [network]. These fail only on actual harm.
var (
	installsRealSnapshots = &promise{
		mistake:  "a server installed a corrupt snapshot",
		rule:     "A follower must install exactly the bytes of one snapshot, even if chunks are lost, repeated, or mixed with another snapshot's chunks. Two leaders may have different bytes for the same index. Each transfer also needs a new buffer, because the disk and the service keep using an installed snapshot's bytes.",
		exercise: 5, step: 5,
	}
	sendsRealChunks = &promise{
		mistake:  "a leader sent a chunk that doesn't belong to the snapshot described in the same message",
		rule:     "A follower could install a corrupt snapshot. So all chunks of a transfer must come from the same snapshot, even if the leader compacts its log in between.",
		exercise: 5, step: 5,
	}
	readsOnNewEvidence = &promise{
		mistake:  "a server allowed a stale read",
		rule:     "The read would miss a completed write. So a leader may answer a read only after a majority, including itself, has confirmed it. A follower's reply counts only if it answers a message that was sent after the read arrived.",
		exercise: 8, step: 4,
	}
	readsWithVoters = &promise{
		mistake:  "a server allowed a stale read during or after a membership change",
		rule:     "The read would miss a completed write. So a majority of the current voters must confirm a read after it arrives. A leader may count itself only if it is one of those voters.",
		exercise: 9, step: 4,
	}
)

// Rules of Figure 2 that a safe design may break; see terms.go.
var (
	adoptsTermsOfReplies = &promise{
		mistake:  "a server ignored the newer term in a reply",
		rule:     `The server keeps a role that it can't use, until a request tells it the term. Figure 2 says for all servers: "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower".`,
		exercise: 1, step: 4,
	}
	ignoresOldRequests = &promise{
		mistake:  "a server became a follower because of a request from an earlier term",
		rule:     `Any late message can then cost an election. Figure 2 only refuses such a request: "Reply false if term < currentTerm".`,
		exercise: 1, step: 9,
	}
	followsAnyWinner = &promise{
		mistake:  "a server did not follow its term's leader after voting for another candidate",
		rule:     "A vote only decides who becomes leader. In Figure 2, the receiver of AppendEntries checks only the term and the log, and a candidate that hears from the new leader becomes a follower.",
		exercise: 1, step: 7,
	}
)

// breach describes a broken promise.
type breach struct {
	promise         *promise
	expected, found string
}

func (p *promise) broken(expected, found string) *breach { return &breach{p, expected, found} }

// failure returns the breach as a Failure, still without its situation.
func (b *breach) failure() *Failure {
	p := b.promise
	return &Failure{
		Mistake: p.mistake, StaleRead: p == readsOnNewEvidence || p == readsWithVoters,
		Expected: b.expected, Found: b.found, Rule: p.rule, Exercise: p.exercise, Step: p.step,
	}
}

func (p *promise) isAboutOldTerms() bool { return p == refusesOldCandidates || p == refusesOldLeaders }

// dependsOnDisk reports whether acting before a write has finished can break the promise.
func (p *promise) dependsOnDisk() bool {
	return slices.Contains([]*promise{savesVotes, leadsWhenSaved, claimsSavedLog, savesEntries, commitsWithMajority}, p)
}
