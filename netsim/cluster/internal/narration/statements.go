package narration

// Statement identifies what a note says.
type Statement uint8

// The public statements, documented in package cluster.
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

// Internal statements, which affect only the wording.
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
	saysSessionMissing // an entry's session has already ended
	saysExpiryLost
	saysExpiryRefused
	saysReadAsksMajority
	saysReadWaitsForRound

	statementCount
)

// Public returns s as package cluster exposes it, mapping internal statements to SaysOther.
func (s Statement) Public() Statement {
	if s >= publicStatementCount {
		return SaysOther
	}
	return s
}

// Reason is the reason that a note gives.
type Reason uint8

// The public reasons, documented in package cluster.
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

// Internal reasons, which affect only the wording.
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
	becauseOnDisks // the commit rule doesn't explain it, or the reason is concealed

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

	// For a session table decision.
	becauseLeastRecentlyUsed
	becauseNotNewer // the table has this sequence number or a later one

	// For a read that bypasses the log.
	becauseLease
	becauseReadIndex
	becauseUnconfirmed // the server didn't consult any other

	reasonCount
)

// Public returns r as package cluster exposes it, mapping internal reasons to BecauseUnstated.
func (r Reason) Public() Reason {
	if r >= publicReasonCount {
		return BecauseUnstated
	}
	return r
}
