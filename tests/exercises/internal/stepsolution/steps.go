package stepsolution

// stage identifies a step of an exercise. A machine's stage is the last step that its code contains.
type stage struct{ exercise, step int }

// has reports whether the solution at stage s contains the given step.
func (s stage) has(other stage) bool {
	return s.exercise > other.exercise || (s.exercise == other.exercise && s.step >= other.step)
}

// The steps of exercise 1, leader election.
var (
	setElectionTimer          = stage{1, 1}
	becomeCandidate           = stage{1, 2}
	askForVotes               = stage{1, 3}
	voteOncePerTerm           = stage{1, 4}
	countVotes                = stage{1, 5}
	waitAfterVoting           = stage{1, 6}
	announceVictory           = stage{1, 7}
	repeatHeartbeats          = stage{1, 8}
	refuseOlderTerms          = stage{1, 9}
	restartFormerLeadersTimer = stage{1, 10}
	forgetOldLeader           = stage{1, 11}
	countEachVoteOnce         = stage{1, 12}
)

// The steps of exercise 2, log replication.
var (
	appendNoOp          = stage{2, 1}
	acceptCommands      = stage{2, 2}
	commitAndApply      = stage{2, 3}
	sendEntries         = stage{2, 4}
	storeEntries        = stage{2, 5}
	countCopies         = stage{2, 6}
	checkConsistency    = stage{2, 7}
	ignoreLateRefusals  = stage{2, 8}
	removeConflicts     = stage{2, 9}
	compareLogLengths   = stage{2, 10}
	compareLastTerms    = stage{2, 11}
	reportLostCommands  = stage{2, 12}
	commitOnlyConfirmed = stage{2, 13}
	commitOnlyOwnTerm   = stage{2, 14}
	ignoreOldReplies    = stage{2, 15}
)

// The steps of exercise 3, persistence.
var (
	saveTermAndVote         = stage{3, 1}
	waitForDisk             = stage{3, 2}
	saveLog                 = stage{3, 3}
	startFromDisk           = stage{3, 4}
	saveEveryTerm           = stage{3, 5}
	countOwnCopyWhenDurable = stage{3, 6}
)

// The steps of exercise 4, fast backup.
var (
	reportLogEnd       = stage{4, 1}
	reportConflictTerm = stage{4, 2}
	jumpBack           = stage{4, 3}
	keepMatchingTerm   = stage{4, 4}
)

// The steps of exercise 5, snapshots.
var (
	compactLog               = stage{5, 1}
	saveSnapshot             = stage{5, 2}
	startFromSnapshot        = stage{5, 3}
	skipCompactedEntries     = stage{5, 4}
	sendSnapshots            = stage{5, 5}
	installSnapshots         = stage{5, 6}
	followSnapshotSender     = stage{5, 7}
	ignoreOldSnapshots       = stage{5, 8}
	keepEntriesAfterSnapshot = stage{5, 9}
)

// The steps of exercise 6, the service.
var (
	sendRequests     = stage{6, 1}
	tryAnotherServer = stage{6, 2}
	finishOnce       = stage{6, 3}
	proposeCommands  = stage{6, 4}
	applyLog         = stage{6, 5}
	replyWhenApplied = stage{6, 6}
	reportPerformed  = stage{6, 7}
	forwardRefusals  = stage{6, 8}
	checkEntryOwner  = stage{6, 9}
	offerSnapshots   = stage{6, 10}
)

// The steps of exercise 7, exactly once.
var (
	skipRetries      = stage{7, 1}
	skipLateRequests = stage{7, 2}
	snapshotSessions = stage{7, 3}
)

// The steps of exercise 8, reads.
var (
	acceptReads        = stage{8, 1}
	confirmReads       = stage{8, 2}
	reportLostReads    = stage{8, 3}
	numberRounds       = stage{8, 4}
	readAfterOwnCommit = stage{8, 5}
)

// The steps of exercise 9, membership.
var (
	readConfigFromLog   = stage{9, 1}
	appendChanges       = stage{9, 2}
	reportChangeOutcome = stage{9, 3}
	countOnlyVoters     = stage{9, 4}
	changeOneVoter      = stage{9, 5}
	changeOneAtATime    = stage{9, 6}
	promoteOnlyCaughtUp = stage{9, 7}
	stepDownWhenRemoved = stage{9, 8}
	finishOwnRemoval    = stage{9, 9}
	snapshotConfig      = stage{9, 10}
)
