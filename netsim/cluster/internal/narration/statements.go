package narration

// Statement is the content of a note.
type Statement uint8

// The public statements, which package cluster describes.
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

	publicStatementCount
)

// The statements that only the wording tells apart.
const (
	saysNetworkFull = publicStatementCount + iota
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
	if s >= publicStatementCount {
		return SaysOther
	}
	return s
}

// Reason is the reason that a note gives.
type Reason uint8

// The public reasons, which package cluster describes.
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

	publicReasonCount
)

// The reasons that only the wording tells apart.
const (
	// For an election.
	becauseForcedTimeout = publicReasonCount + iota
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
	if r >= publicReasonCount {
		return BecauseUnstated
	}
	return r
}
