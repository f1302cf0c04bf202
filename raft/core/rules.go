package core

import "raftarium/raft"

var table = raft.RuleTable{Layer: "raft"}

// Rules returns the rules that can be switched off. The caller owns the slice.
func Rules() []raft.Rule { return table.Rules() }

// on reports whether a rule is in force.
func (n *Node) on(r raft.RuleID) bool { return n.rulesOff.On(r) }

// setRules switches the named rules off, and all others on.
func (n *Node) setRules(without []string) {
	n.rulesOff = table.Without(without)
	n.namesOff = table.AppendOff(nil, n.rulesOff)
}

// Each rule is checked only at its Site. A test in package raft enforces this.
var (
	electionRestriction = table.Add(raft.Rule{
		Name: "election-restriction", Kind: raft.Safety, Site: "raft/core/election.go:isUpToDate",
		Defends: "leader completeness", Section: "§5.4.1",
		Summary: "A voter refuses a candidate whose log is less up to date than its own.",
	})
	compareLastTerms = table.Add(raft.Rule{
		Name: "compare-last-terms", Kind: raft.Safety, Site: "raft/core/election.go:isUpToDate",
		Defends: "leader completeness", Section: "§5.4.1",
		Summary: "The log whose last entry has the later term is more up to date, even if it is shorter.",
	})
	oneVotePerTerm = table.Add(raft.Rule{
		Name: "one-vote-per-term", Kind: raft.Safety, Site: "raft/core/election.go:mayVoteFor",
		Defends: "election safety", Section: "§5.2",
		Summary: "A server votes for at most one candidate in a term.",
	})
	keepVoteWithinTerm = table.Add(raft.Rule{
		Name: "keep-vote-within-term", Kind: raft.Safety, Site: "raft/core/follower.go:followLeader",
		Defends: "election safety", Section: "§5.2",
		Summary: "A server keeps its vote until the next term, even if it hears from a leader of the same term.",
	})
	votesCountForTheirTerm = table.Add(raft.Rule{
		Name: "votes-count-for-their-term", Kind: raft.Safety, Site: "raft/core/election.go:handleRequestVoteReply",
		Defends: "election safety", Section: "§5.2",
		Summary: "A candidate counts only votes from its current term.",
	})
	majorityToWin = table.Add(raft.Rule{
		Name: "majority-to-win", Kind: raft.Safety, Site: "raft/core/quorum.go:wins",
		Brief:   "A candidate needs the votes of a majority.",
		Defends: "election safety", Section: "§5.2",
		Summary: "A candidate needs the votes of a majority; without the rule, it needs only half, rounded down, such as 2 of 5.",
	})
	stepDownOnHigherTerm = table.Add(raft.Rule{
		Name: "step-down-on-higher-term", Kind: raft.Safety, Site: "raft/core/node.go:enterTerm",
		Brief:   "A leader or candidate that receives a higher term becomes a follower.",
		Defends: "election safety", Section: "§5.1",
		Summary: "A leader or candidate that receives a higher term becomes a follower; without the rule, it keeps its role in that term.",
	})
	retryElection = table.Add(raft.Rule{
		Name: "retry-election", Kind: raft.Liveness, Site: "raft/core/election.go:electionTimeout",
		Defends: "progress", Section: "§5.2",
		Summary: "A candidate that times out starts another election.",
	})
	resetTimerOnlyOnGrant = table.Add(raft.Rule{
		Name: "reset-timer-only-on-grant", Kind: raft.Liveness, Site: "raft/core/election.go:handleRequestVote",
		Defends: "progress", Section: "§5.2",
		Summary: "A vote request restarts the election timer only if the vote is granted.",
	})
	staleAppendsKeepTimer = table.Add(raft.Rule{
		Name: "stale-appends-keep-timer", Kind: raft.Liveness, Site: "raft/core/follower.go:handleAppendEntries",
		Defends: "progress", Section: "§5.2",
		Summary: "An old term's AppendEntries doesn't restart the election timer.",
	})
	refuseStaleAppends = table.Add(raft.Rule{
		Name: "refuse-stale-appends", Kind: raft.Safety, Site: "raft/core/follower.go:handleAppendEntries",
		Defends: "acknowledged means durable", Section: "§5.1",
		Summary: "A server rejects an AppendEntries from an old term.",
	})
	appendConsistencyCheck = table.Add(raft.Rule{
		Name: "append-consistency-check", Kind: raft.Safety, Site: "raft/core/follower.go:matchesPrevEntry",
		Defends: "log matching", Section: "§5.3",
		Summary: "A follower accepts AppendEntries only if its log contains the previous entry, with the same term.",
	})
	truncateOnConflict = table.Add(raft.Rule{
		Name: "truncate-on-conflict", Kind: raft.Safety, Site: "raft/core/follower.go:storeEntries",
		Defends: "log matching", Section: "§5.3",
		Summary: "A follower removes an entry that conflicts with a new one, and all entries after it.",
	})
	truncateOnlyOnConflict = table.Add(raft.Rule{
		Name: "truncate-only-on-conflict", Kind: raft.Safety, Site: "raft/core/follower.go:storeEntries",
		Defends: "acknowledged means durable", Section: "§5.3",
		Summary: "A follower removes entries only on a conflict, so that a delayed AppendEntries removes none.",
	})
	ignoreStaleReplies = table.Add(raft.Rule{
		Name: "ignore-stale-replies", Kind: raft.Safety, Site: "raft/core/replication.go:handleAppendEntriesReply",
		Defends: "match index is true", Section: "§5.1",
		Summary: "A leader ignores replies to requests from an earlier term, and to probes that it is no longer waiting for.",
	})
	matchOnlyWhatWasSent = table.Add(raft.Rule{
		Name: "match-only-what-was-sent", Kind: raft.Safety, Site: "raft/core/replication.go:handleSuccess",
		Defends: "match index is true", Section: "§5.3",
		Summary: "A successful reply acknowledges only the entries in its request, not the leader's whole current log.",
	})
	nextAboveMatch = table.Add(raft.Rule{
		Name: "next-above-match", Kind: raft.Cost, Site: "raft/core/replication.go:handleRejection",
		Defends: "next index is above match index", Section: "§5.3",
		Summary: "A delayed rejection never makes a leader resend acknowledged entries.",
	})
	fastBackup = table.Add(raft.Rule{
		Name: "fast-backup", Kind: raft.Cost, Site: "raft/core/replication.go:backUp",
		Defends: "catch-up in one round trip for each conflicting term", Section: "§5.3",
		Summary: "After a rejection, the leader skips a whole term; without the rule, it goes back one entry.",
	})
	batching = table.Add(raft.Rule{
		Name: "batching", Kind: raft.Cost, Site: "raft/core/replication.go:replicate",
		Defends: "messages per commit", Section: "dissertation §10.2.2",
		Summary: "One AppendEntries carries all waiting entries; without the rule, it carries only one.",
	})
	gatherSmallAppends = table.Add(raft.Rule{
		Name: "gather-small-appends", Kind: raft.Cost, Site: "raft/core/batch.go:waitsForBatch",
		Defends: "messages per commit", Section: "dissertation §10.2.2",
		Summary: "While an AppendEntries is in flight to a follower, a few new entries wait and then share a message; without the rule, each is sent immediately if the window has room.",
	})
	majorityToCommit = table.Add(raft.Rule{
		Name: "majority-to-commit", Kind: raft.Safety, Site: "raft/core/commit.go:advanceCommit",
		Brief:   "A leader commits an entry from its own term when a majority has acknowledged it.",
		Defends: "acknowledged means durable", Section: "§5.3",
		Summary: "A leader commits an entry from its own term when a majority has acknowledged it; without the rule, it needs only half, rounded down, such as 2 of 5.",
	})
	currentTermCommit = table.Add(raft.Rule{
		Name: "current-term-commit", Kind: raft.Safety, Site: "raft/core/commit.go:advanceCommit",
		Defends: "leader completeness", Section: "§5.4.2",
		Summary: "A leader counts replicas only for entries from its own term; earlier entries commit with them.",
	})
	leaderNoop = table.Add(raft.Rule{
		// The kind is liveness, not cost: without a new proposal, entries of earlier
		// leaders would stay uncommitted forever.
		Name: "leader-noop", Kind: raft.Liveness, Site: "raft/core/election.go:becomeLeader",
		Defends: "progress", Section: "§8",
		Summary: "A leader starts its term with an empty entry, so that entries from earlier terms can commit.",
	})
	leaderCountsOwnDisk = table.Add(raft.Rule{
		Name: "leader-counts-own-disk", Kind: raft.Safety, Site: "raft/core/commit.go:ownMatch",
		Defends: "acknowledged means durable", Section: "dissertation §10.2.1",
		Summary: "A leader counts its own copy of an entry only once that copy is on disk.",
	})
	commitUpToLastNewEntry = table.Add(raft.Rule{
		Name: "commit-up-to-last-new-entry", Kind: raft.Safety, Site: "raft/core/commit.go:followCommit",
		Defends: "state machine safety", Section: "Figure 2; §5.3",
		Summary: "A follower commits only up to the last entry that the AppendEntries request covers.",
	})
	persistentTerm = table.Add(raft.Rule{
		Name: "persistent-term", Kind: raft.Safety, Site: "raft/core/persist.go:stateToSave",
		Defends: "acknowledged means durable", Section: "Figure 2; dissertation §3.8",
		Summary: "A server saves its term to disk before it sends a message with that term.",
	})
	persistentVote = table.Add(raft.Rule{
		Name: "persistent-vote", Kind: raft.Safety, Site: "raft/core/persist.go:stateToSave",
		Defends: "acknowledged means durable", Section: "Figure 2; dissertation §3.8",
		Summary: "A server saves its vote to disk before it replies to the candidate.",
	})
	persistentLog = table.Add(raft.Rule{
		Name: "persistent-log", Kind: raft.Safety, Site: "raft/core/persist.go:requestSave",
		Defends: "acknowledged means durable", Section: "Figure 2; dissertation §3.8",
		Summary: "A server saves its log entries to disk.",
	})
	saveBeforeSend = table.Add(raft.Rule{
		Name: "save-before-send", Kind: raft.Safety, Site: "raft/core/persist.go:afterSave",
		Defends: "acknowledged means durable", Section: "Figure 2; dissertation §3.8",
		Summary: "A server sends a message only once the state behind that message is durable.",
	})
	preVote = table.Add(raft.Rule{
		Name: "pre-vote", Kind: raft.Cost, Site: "raft/core/prevote.go:usesPreVote",
		Defends: "a server that comes back deposes nobody", Section: "dissertation §9.6",
		Summary: "A server starts an election only after a majority of servers say that they would vote for it.",
	})
	leaderStickiness = table.Add(raft.Rule{
		// Leases depend on this rule. Without it, each read by lease costs a round of
		// heartbeats.
		Name: "leader-stickiness", Kind: raft.Cost, Site: "raft/core/contact.go:usesStickiness",
		Defends: "nobody deposes a leader that is heard", Section: "§6; dissertation §4.2.3",
		Summary: "A server ignores vote requests for the minimum election timeout after hearing from a leader.",
	})
	abstainAfterRestart = table.Add(raft.Rule{
		Name: "abstain-after-restart", Kind: raft.Safety, Site: "raft/core/contact.go:abstainFromVoting",
		Defends: "linearizability", Section: "follows from dissertation §6.4.1", Needs: raft.NeedsReads,
		Summary: "A restarted server ignores vote requests for the minimum election timeout, because a leader's lease may rely on its last reply before the crash.",
	})
	checkQuorum = table.Add(raft.Rule{
		Name: "check-quorum", Kind: raft.Cost, Site: "raft/core/contact.go:checkQuorum",
		Defends: "a leader without a quorum resigns within two election timeouts", Section: "dissertation §6.2",
		Summary: "A leader steps down if it doesn't hear from a quorum for an election timeout; without the rule, a leader that can send but not receive blocks the cluster.",
	})
	replyWhileWriting = table.Add(raft.Rule{
		Name: "reply-while-writing", Kind: raft.Liveness, Site: "raft/core/follower.go:handleAppendEntries",
		Defends: "progress", Section: "follows from dissertation §6.2", Needs: raft.NeedsSlowDisks,
		Summary: "A follower answers heartbeats during a slow write, so that check-quorum does not depose its leader.",
	})
	yieldWhenStalled = table.Add(raft.Rule{
		Name: "yield-when-stalled", Kind: raft.Liveness, Site: "raft/core/stall.go:mayYield",
		Defends: "progress", Section: "extends dissertation §6.2", Needs: raft.NeedsSlowDisks,
		Summary: "A leader that cannot commit because of stalled disks stops its heartbeats, so that a healthy majority can replace it.",
	})
	noProposalsInTransfer = table.Add(raft.Rule{
		Name: "no-proposals-in-transfer", Kind: raft.Cost, Site: "raft/core/replication.go:propose",
		Defends: "a transfer comes to its end under load", Section: "dissertation §3.10",
		Summary: "A leader accepts no proposals during a leadership transfer, so that the target's log can catch up.",
	})
	transferAfterCatchUp = table.Add(raft.Rule{
		Name: "transfer-after-catch-up", Kind: raft.Cost, Site: "raft/core/transfer.go:transferIfCaughtUp",
		Defends: "a transfer takes one election", Section: "dissertation §3.10",
		Summary: "A leader asks a transfer's target to start an election only once their logs match, because the election could fail otherwise.",
	})
	giveUpTransfer = table.Add(raft.Rule{
		Name: "give-up-transfer", Kind: raft.Liveness, Site: "raft/core/transfer.go:abortTransfer",
		Defends: "progress", Section: "dissertation §3.10",
		Summary: "A leader aborts a transfer that takes longer than an election timeout, and accepts proposals again.",
	})
	confirmBeforeRead = table.Add(raft.Rule{
		Name: "confirm-before-read", Kind: raft.Safety, Site: "raft/core/read.go:read",
		Defends: "linearizability", Section: "§8", Needs: raft.NeedsReads,
		Summary: "Before a leader answers a read, it uses a round of heartbeats or a lease to confirm that it still leads.",
	})
	refusalOmitsRound = table.Add(raft.Rule{
		Name: "refusal-omits-round", Kind: raft.Safety, Site: "raft/core/follower.go:rejectTerm",
		Defends: "linearizability", Section: "follows from §8", Needs: raft.NeedsReads,
		Summary: "When refusing a heartbeat from an old term, a server omits its round number, which a re-elected sender could mistake for a confirmation.",
	})
	readFromOwnTerm = table.Add(raft.Rule{
		Name: "read-from-own-term", Kind: raft.Safety, Site: "raft/core/read.go:readIndex",
		Defends: "linearizability", Section: "§8", Needs: raft.NeedsReads,
		Summary: "A new leader answers a read only after applying all the entries that it had when it was elected, because any of them may be committed.",
	})
	leaseFromSending = table.Add(raft.Rule{
		Name: "lease-from-sending", Kind: raft.Safety, Site: "raft/core/read.go:extendLease",
		Defends: "linearizability", Section: "dissertation §6.4.1", Needs: raft.NeedsReads,
		Summary: "A lease begins when the leader sends the heartbeats, not when it receives the replies.",
	})
	leaseShorterThanTimeout = table.Add(raft.Rule{
		Name: "lease-shorter-than-timeout", Kind: raft.Safety, Site: "raft/core/read.go:leaseLength",
		Brief:   "A lease is shorter than the minimum election timeout, to allow for clock drift.",
		Defends: "linearizability", Section: "dissertation §6.4.1", Needs: raft.NeedsReads,
		Summary: "A lease is shorter than the minimum election timeout, to allow for clock drift; without the rule, it is as long as the maximum election timeout.",
	})
	transferEndsLease = table.Add(raft.Rule{
		Name: "transfer-ends-lease", Kind: raft.Safety, Site: "raft/core/read.go:endLease",
		Defends: "linearizability", Section: "dissertation §6.4.1", Needs: raft.NeedsReads,
		Summary: "Once a leader asks another server to start an election, it uses no lease for the rest of its term.",
	})
	boundBatches = table.Add(raft.Rule{
		Name: "bound-batches", Kind: raft.Cost, Site: "raft/core/batch.go:batchEnd",
		Defends: "bytes per message", Section: "dissertation §10.2.2", Needs: raft.NeedsLimits,
		Summary: "The entries in one AppendEntries have a size limit in bytes; without the rule, only their number is limited.",
	})
	boundUncommitted = table.Add(raft.Rule{
		Name: "bound-uncommitted", Kind: raft.Cost, Site: "raft/core/replication.go:uncommittedFull",
		Defends: "bytes that a leader cannot commit", Section: "as in etcd; limits dissertation §10.2.2", Needs: raft.NeedsLimits,
		Summary: "A leader refuses proposals when its uncommitted entries have reached a size limit in bytes.",
	})
	sendSnapshot = table.Add(raft.Rule{
		Name: "send-snapshot", Kind: raft.Liveness, Site: "raft/core/snapshot.go:startSnapshot",
		Defends: "progress", Section: "§7", Needs: raft.NeedsSnapshots,
		Summary: "A follower that needs compacted entries receives a snapshot.",
	})
	repeatOnlyLostChunks = table.Add(raft.Rule{
		Name: "repeat-only-lost-chunks", Kind: raft.Liveness, Site: "raft/core/replication.go:heartbeat",
		Brief:   "A leader resends a snapshot chunk only if it was lost.",
		Defends: "progress", Section: "follows from §7", Needs: raft.NeedsBandwidth,
		Summary: "A leader resends a snapshot chunk only if it was lost; without the rule, it resends at every heartbeat, which clogs a slow link.",
	})
	chunksInOrder = table.Add(raft.Rule{
		Name: "chunks-in-order", Kind: raft.Safety, Site: "raft/core/snapshot.go:receiveChunk",
		Defends: "state machine safety", Section: "§7", Needs: raft.NeedsSnapshots,
		Summary: "A server adds a chunk only at the right offset, and only to the snapshot that it belongs to.",
	})
	refuseOlderSnapshot = table.Add(raft.Rule{
		Name: "refuse-older-snapshot", Kind: raft.Safety, Site: "raft/core/snapshot.go:isObsoleteSnapshot",
		Defends: "state machine safety", Section: "§7", Needs: raft.NeedsSnapshots,
		Summary: "A server does not install a snapshot whose entries it has already committed.",
	})
	snapshotKeepsLaterEntries = table.Add(raft.Rule{
		Name: "snapshot-keeps-later-entries", Kind: raft.Safety, Site: "raft/core/snapshot.go:installSnapshot",
		Defends: "acknowledged means durable", Section: "§7", Needs: raft.NeedsSnapshots,
		Summary: "If the log contains a snapshot's last entry, the server keeps the entries after it.",
	})
	compactedPrefixMatches = table.Add(raft.Rule{
		Name: "compacted-prefix-matches", Kind: raft.Safety, Site: "raft/core/follower.go:countKnown",
		Defends: "acknowledged means durable", Section: "§7", Needs: raft.NeedsSnapshots,
		Summary: "Entries that a snapshot covers never conflict with the entries in a request.",
	})
	snapshotWithState = table.Add(raft.Rule{
		Name: "snapshot-with-state", Kind: raft.Safety, Site: "raft/core/snapshot.go:snapshotToSave",
		Defends: "state machine safety", Section: "follows from §7", Needs: raft.NeedsSnapshots,
		Summary: "A server saves a snapshot and the log after it in one atomic write.",
	})
	adoptAtOnce = table.Add(raft.Rule{
		Name: "adopt-at-once", Kind: raft.Safety, Site: "raft/core/membership.go:adoptLatestConfig",
		Defends: "election safety", Section: "§6", Needs: raft.NeedsMembership,
		Summary: "A server uses the latest configuration in its log, committed or not.",
	})
	jointConsensus = table.Add(raft.Rule{
		Name: "joint-consensus", Kind: raft.Safety, Site: "raft/core/change.go:changeMembership",
		Defends: "election safety", Section: "§6", Needs: raft.NeedsMembership,
		Summary: "A change of more than one voter uses joint consensus, in which the old and the new voters must agree.",
	})
	bothMajorities = table.Add(raft.Rule{
		Name: "both-majorities", Kind: raft.Safety, Site: "raft/core/quorum.go:reachesQuorum",
		Defends: "election safety", Section: "§6", Needs: raft.NeedsMembership,
		Summary: "In joint consensus, elections and commits need a majority of the old voters and a majority of the new ones.",
	})
	leaveJointConsensus = table.Add(raft.Rule{
		Name: "leave-joint-consensus", Kind: raft.Liveness, Site: "raft/core/change.go:concludeChange",
		Defends: "a change of membership comes to its end", Section: "§6", Needs: raft.NeedsMembership,
		Summary: "When the joint configuration is committed, the leader appends the new one.",
	})
	oneChangeAtATime = table.Add(raft.Rule{
		Name: "one-change-at-a-time", Kind: raft.Safety, Site: "raft/core/change.go:changeMembership",
		Defends: "election safety", Section: "dissertation §4.1", Needs: raft.NeedsMembership,
		Summary: "A leader starts a membership change only once the previous one is committed.",
	})
	changeInOwnTerm = table.Add(raft.Rule{
		Name: "change-in-own-term", Kind: raft.Safety, Site: "raft/core/change.go:changeMembership",
		Defends: "election safety", Section: "raft-dev, July 2015; mends dissertation §4.1", Needs: raft.NeedsMembership,
		Summary: "A leader starts a membership change only after it has committed an entry from its own term.",
	})
	learnersCatchUp = table.Add(raft.Rule{
		Name: "learners-catch-up", Kind: raft.Cost, Site: "raft/core/change.go:staysAvailable",
		Defends: "commits go on while a server is added", Section: "§6; dissertation §4.2.1", Needs: raft.NeedsMembership,
		Summary: "A new server becomes a voter only after it has caught up as a learner, and no change may cost the cluster its quorum.",
	})
	onlyVotersStand = table.Add(raft.Rule{
		Name: "only-voters-stand", Kind: raft.Cost, Site: "raft/core/membership.go:mayCampaign",
		Defends: "a learner deposes nobody", Section: "dissertation §4.2.1", Needs: raft.NeedsMembership,
		Summary: "Only voters start elections; a removed voter may do so until its removal is committed.",
	})
	removedLeaderStepsDown = table.Add(raft.Rule{
		Name: "removed-leader-steps-down", Kind: raft.Cost, Site: "raft/core/change.go:concludeChange",
		Defends: "the leader belongs to the cluster", Section: "§6; dissertation §4.2.2", Needs: raft.NeedsMembership,
		Summary: "A leader that is not in the new configuration steps down when that configuration is committed.",
	})
)
