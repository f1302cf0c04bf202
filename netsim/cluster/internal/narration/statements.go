package narration

// Statement is the content of a note.
type Statement uint8

// The statements. Package cluster describes the exported ones.
const (
	SaysOther Statement = iota
	SaysCommentary
	SaysOperationBegins
	SaysOperationWaits
	SaysRestart

	SaysPreVote
	SaysCandidacy
	SaysVote
	SaysVoteRefused
	SaysVoteIgnored
	SaysWin
	SaysLeaderStepsDown
	SaysCandidateStepsDown
	SaysTransferRefused

	SaysCommit
	SaysAppendRefused
	SaysEntriesRemoved
	SaysCompaction
	SaysSnapshotBegins
	SaysSnapshotInstalled
	SaysTornWrite
	SaysMachineStopped
	SaysMembershipChange

	SaysRequest
	SaysRedirect
	SaysRequestRefused
	SaysReplyLost
	SaysRead
	SaysDuplicate
	SaysResult
	SaysGivenUp

	// The unexported statements begin here: see Public.
	saysNetworkFull
	saysViolation
	saysRecordedFailure

	saysTermIgnored // Server adopts Term and keeps its role
	saysYield       // the leader stops its heartbeats
	saysYieldEnds
	saysTransferDone
	saysTransferAborted
	saysTransferLost
	saysStaleLeader // Peer still leads the old Term
	saysLateAppend  // Peer no longer leads the old Term

	saysNothingTorn
	saysWriteUnconfirmed
	saysSnapshotChunk // a chunk after the first
	saysSnapshotRecorded
	saysSnapshotRestored // from the server's own disk
	saysConfigUsed
	saysServerLeaves

	saysReply // the client's reaction is unknown
	saysSessionGiven
	saysSessionRegistered
	saysSessionEnded
	saysSessionEvicted
	saysSessionMissing // an entry has a request of a session that has ended
	saysExpiryLost
	saysExpiryRefused
	saysReadAsksMajority
	saysReadWaitsForRound

	statementCount
)

// Public returns the statement that package cluster shows: SaysOther for an unexported one.
func (s Statement) Public() Statement {
	if s >= saysNetworkFull {
		return SaysOther
	}
	return s
}

// Reason is the reason that a note gives.
type Reason uint8

// The reasons. Package cluster describes the exported ones.
const (
	BecauseUnstated Reason = iota
	BecauseNoLeader
	BecauseElectionFailed
	BecausePreVoteFailed
	BecauseHigherTerm
	BecauseLeaderFound
	BecauseNoQuorum
	BecauseLeading
	BecauseMajorityStored
	BecauseJointMajorities
	BecauseDropped
	BecauseRetry

	// The unexported reasons begin here, with those for an election: see Public.
	becauseForcedTimeout
	becauseTimeout
	becauseTimeoutDespiteLeader
	becauseTransfer
	becausePreVoteWon
	becauseVotesReceived

	// For a vote request that is refused or ignored.
	becauseLaterTerm
	becauseVotedForItself
	becauseVotedForOther
	becauseSticky
	becauseLongerLog
	becauseNewerLog
	becauseLeaderHeard

	// For a step-down.
	becauseRemoved
	becauseDiskFull

	// For a commit.
	becausePreviousConfig
	becauseOnDisks // the commit rule does not explain it, or must not

	// For a refused AppendEntries.
	becauseEarlierTerm
	becauseEntryMissing
	becauseEntryConflicts

	// For an operation without a result.
	becauseBusy
	becauseNotLeader
	becauseLostTrack
	becauseNoReply
	becauseRefused
	becauseSessionExpired

	// For a decision of the session table.
	becauseLeastRecentlyUsed
	becauseNotNewer // the table has this sequence number or a later one

	// For a read without the log.
	becauseLease
	becauseReadIndex
	becauseUnconfirmed // the server has asked no other

	reasonCount
)

// Public returns the reason that package cluster shows: BecauseUnstated for an unexported one.
func (r Reason) Public() Reason {
	if r >= becauseForcedTimeout {
		return BecauseUnstated
	}
	return r
}
