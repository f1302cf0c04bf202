package modelcheck

import (
	"slices"

	"raftarium/kv"
	service "raftarium/kv/server"
	"raftarium/raft"
)

// Most models switch off the extensions that only delay or start elections, because each multiplies the states.
// Without the no-op, the same number of entries also reaches further.
var (
	basic  = []string{"pre-vote", "leader-stickiness", "abstain-after-restart", "check-quorum"}
	noNoop = append([]string{"leader-noop"}, basic...)
	// A leader sends each entry at once, even if another is in flight.
	noGathering = append([]string{"gather-small-appends"}, noNoop...)

	store = service.Implementation()
)

// testModel is a model, and the tests that use it.
type testModel struct {
	Model
	slow    bool   // only the slow tests search it to the end
	second  bool   // tests/secondnode runs it too
	catches string // switching off any one of these rules must give a violation
}

// models lists what is checked, by subject. docs/contributing/testing.md has a summary.
// Each comment says what the bounds leave room for. One more step usually multiplies the states, so most models have a
// prefix that starts them close to their subject.
var models = slices.Concat(
	electionModels, replicationModels, diskModels, sessionModels, readModels, snapshotModels, membershipModels, serveModels,
)

var electionModels = []testModel{{
	// One term is enough for a double vote, and the crash can make a voter forget.
	Model: Model{
		Name: "one election", Without: noNoop, Candidates: []raft.ID{Anyone},
		AsyncWrites: true,
		Budget:      Budget{Restart: 1},
	},
	second:  true,
	catches: "one-vote-per-term keep-vote-within-term majority-to-win persistent-term persistent-vote",
}, {
	// A second term brings late votes, and a first leader that must step down.
	Model: Model{
		Name: "two elections", Without: basic, Candidates: []raft.ID{Anyone, Anyone},
	},
	slow: true, second: true, catches: "votes-count-for-their-term step-down-on-higher-term election-restriction",
}, {
	// A server may grant several pre-votes, and they can arrive during the election itself.
	Model: Model{
		Name: "rival pre-votes", Without: []string{"leader-noop"}, Candidates: []raft.ID{Anyone},
	},
}, {
	// s1 campaigns with the longest log, which lacks the committed entry.
	Model: Model{
		Name: "longer log", Without: basic, Candidates: []raft.ID{1, 2, 1}, LogLength: 3,
		Prefix: slices.Concat(elect(1, 2), at(1, Propose), elect(2, 3), roundTrip(2, 3)),
	},
}, {
	// s1 can give up the transfer and commit a command before its TimeoutNow arrives.
	Model: Model{
		Name: "transfer", Without: basic, Candidates: []raft.ID{1, 2},
		Prefix: slices.Concat(elect(1, 2), toBoth),
		Budget: Budget{Transfer: 1, Propose: 1},
	},
	slow: true,
}, {
	// The transfer's target and another candidate can ask for the same vote.
	Model: Model{
		Name: "transfer with a rival", Without: noNoop, Candidates: []raft.ID{1, Anyone},
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, Transfer)),
	},
	slow: true,
}}

var replicationModels = []testModel{{
	// The no-op and one command are two entries, so requests can overtake each other.
	Model: Model{
		Name: "replication", Without: basic, Candidates: []raft.ID{1},
		Budget: Budget{Propose: 1, Heartbeat: 1},
	},
	second:  true,
	catches: "append-consistency-check truncate-only-on-conflict match-only-what-was-sent majority-to-commit persistent-log",
}, {
	// s2 may overwrite s1's no-op. The heartbeat carries a commit index without any entries.
	Model: Model{
		Name: "new leader", Without: basic, Candidates: []raft.ID{1, 2},
		Budget: Budget{Heartbeat: 1},
	},
	slow: true, second: true, catches: "refuse-stale-appends truncate-on-conflict commit-up-to-last-new-entry",
}, {
	// s1's entry 1 conflicts with s2's. It takes a heartbeat after that entry to compare them.
	Model: Model{
		Name: "conflicting entry", Without: basic, Candidates: []raft.ID{1, 2},
		Prefix: slices.Concat(elect(1, 2), elect(2, 3), roundTrip(2, 3)),
		Budget: Budget{Heartbeat: 2},
	},
}, {
	// s1's log conflicts after a shared entry. s2 sends one entry at a time, with a commit index beyond it.
	Model: Model{
		Name: "repair in small batches", Without: basic, Candidates: []raft.ID{1, 2, 2},
		Limits: raft.Limits{Batch: 1},
		Prefix: slices.Concat(
			elect(1, 2), toBoth, at(1, Propose), at(1, Propose),
			elect(2, 3), roundTrip(2, 3), at(2, Restart), elect(2, 3), roundTrip(2, 3),
		),
		Budget: Budget{Heartbeat: 1, Restart: 1},
	},
	slow: true,
}, {
	// It takes three terms to count the copies of an old entry, and one entry in each log is enough.
	Model: figure8,
	slow:  true, catches: "current-term-commit compare-last-terms",
}, {
	// As in Figure 8, but s1's log has room for an entry of its own term after the old one.
	Model: Model{
		Name: "old entry before a new one", Without: noNoop, Candidates: []raft.ID{1, 2, 1}, LogLength: 2,
		Prefix: slices.Concat(elect(1, 2), at(1, Propose), elect(2, 3), at(2, Propose), roundTrip(1, 3), elect(1, 3)),
		Budget: Budget{Propose: 1},
	},
}, {
	// s3 acknowledged two old entries in term 3, which s2 has since overwritten on s1. In term 5, s1 reuses index 2.
	Model: Model{
		Name: "leading a third time", Without: noNoop, Candidates: []raft.ID{1, 2, 1, 2, 1}, LogLength: 2,
		Prefix: slices.Concat(
			elect(1, 2), at(1, Propose), at(1, Propose), elect(2, 3), at(2, Propose),
			roundTrip(1, 3), elect(1, 3), roundTrip(1, 3), roundTrip(1, 3),
			deliver(1, 2), elect(2, 3), roundTrip(2, 1), roundTrip(2, 1), elect(1, 2),
		),
		Budget: Budget{Propose: 1},
	},
	slow: true,
}}

var diskModels = []testModel{{
	// s1 can lose its no-op in the crash, lead again, and then get replies from its first term.
	Model: Model{
		Name: "unfinished writes", Without: basic, Candidates: []raft.ID{1, 1},
		AsyncWrites: true,
		Budget:      Budget{Restart: 1},
	},
	slow: true, second: true, catches: "leader-counts-own-disk save-before-send ignore-stale-replies",
}, {
	// A majority can lose its unfinished writes.
	Model: Model{
		Name: "two crashes", Without: basic, Candidates: []raft.ID{1},
		AsyncWrites: true,
		Budget:      Budget{Propose: 1, Restart: 2},
	},
	slow: true, second: true,
}, {
	// A heartbeat or a duplicate can reach a follower that is still writing the entry.
	Model: Model{
		Name: "heartbeat during a write", Without: basic, Candidates: []raft.ID{1},
		AsyncWrites: true,
		Prefix:      slices.Concat(elect(1, 2), toBoth),
		Budget:      Budget{Propose: 1, Heartbeat: 1, Restart: 1},
	},
	slow: true,
}, {
	// The entry that s2 overwrites may be durable, or still on its way to the disk.
	Model: Model{
		Name: "overwriting a write", Without: noNoop, Candidates: []raft.ID{1, 2}, LogLength: 1,
		AsyncWrites: true,
		Prefix:      slices.Concat(elect(1, 2), elect(2, 3)),
		Budget:      Budget{Propose: 2, Restart: 1},
	},
	slow: true,
}, {
	// s1 has two entries to lose, and its next term's no-op can land on an index that was once durable.
	Model: Model{
		Name: "leading after an overwrite", Without: basic, Candidates: []raft.ID{1, 2, 1}, LogLength: 2,
		AsyncWrites: true,
		Prefix:      slices.Concat(elect(1, 2), at(1, Propose), elect(2, 3), roundTrip(2, 3)),
		Budget:      Budget{Restart: 1},
	},
	slow: true,
}}

var sessionModels = []testModel{{
	// The Append can arrive again before or after it commits.
	Model: Model{
		Name: "service", Without: noNoop, Candidates: []raft.ID{1},
		Service: store,
		Budget:  Budget{Append: 2, Get: 1},
	},
	second: true, catches: "session-table answer-after-commit",
}, {
	// The first Append can arrive again after the second, and the second can arrive twice.
	Model: Model{
		Name: "two Appends", Without: noNoop, Candidates: []raft.ID{1},
		Service: store,
		Prefix:  appendCommitted,
		Budget:  Budget{Append: 1, NextAppend: 2},
	},
}, {
	// A Get goes through the log, and can arrive again. So can the Append, after the other client's entry.
	Model: Model{
		Name: "two clients", Without: noNoop, Candidates: []raft.ID{1},
		Service: store,
		Prefix:  appendCommitted,
		Budget:  Budget{Append: 1, Get: 2},
	},
	slow: true,
}, {
	// Another client's operation can commit at the index where the Append waits.
	Model: Model{
		Name: "overwritten Append", Without: noNoop, Candidates: []raft.ID{1, 2},
		Service: store,
		Prefix:  slices.Concat(elect(1, 2), at(1, Append), elect(2, 3), roundTrip(2, 3)),
		Budget:  Budget{EarlyGet: 1, Heartbeat: 1},
	},
	catches: "check-applied-entry",
}, {
	// The log has room for both copies of the Append.
	Model: Model{
		Name: "retry at a new leader", Without: noNoop, Candidates: []raft.ID{1, 2}, LogLength: 2,
		Service: store,
		Prefix:  append(elect(1, 2), Step{Server: 1, Kind: Append}),
		Budget:  Budget{Append: 1, Get: 1},
	},
	slow: true, catches: "dedup-at-apply",
}, {
	// After the crash, only the snapshot remembers the Append.
	Model: Model{
		Name: "retry after a crash", Without: basic, Candidates: []raft.ID{1, 1},
		Service: store, LogLimit: 1,
		Prefix: appendCommitted,
		Budget: Budget{Append: 1, Restart: 1},
	},
	slow: true, catches: "sessions-in-snapshot",
}, {
	// s1 has restarted, and hasn't applied its log yet. So it can log either Append again, after both.
	Model: Model{
		Name: "late retry", Without: basic, Candidates: []raft.ID{1, 1}, LogLength: 5,
		Service: store,
		Prefix:  slices.Concat(appendCommitted, at(1, NextAppend), roundTrip(1, 2), at(1, Restart), elect(1, 2)),
		Budget:  Budget{Append: 1, NextAppend: 1},
	},
	slow: true,
}, {
	// The swap has failed, and would succeed after the Append. After the crash, only the snapshot has its result.
	Model: Model{
		Name: "failed swap", Without: noNoop, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), at(1, Swap), roundTrip(1, 2), at(1, Append), roundTrip(1, 2)),
		Budget: Budget{Swap: 1, Restart: 1},
	},
	catches: "keep-swap-result",
}, {
	// The swap has succeeded, and the second Append would make it fail.
	Model: Model{
		Name: "successful swap", Without: noNoop, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(appendCommitted, at(1, Swap), roundTrip(1, 2)),
		Budget: Budget{NextAppend: 1, Swap: 1, Restart: 1},
	},
	slow: true,
}}

var readModels = []testModel{{
	// One leader commits the Append, and either leader can get the Get.
	Model: Model{
		Name: "ReadIndex", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), roundTrip(1, 3)),
		Budget: Budget{Append: 1, Get: 1},
	},
	slow: true, catches: "confirm-before-read read-from-own-term wait-for-read-index",
}, {
	// The replies to a round of heartbeats can arrive after a later Get.
	Model: Model{
		Name: "late heartbeat", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), roundTrip(1, 3), at(1, Heartbeat)),
		Budget: Budget{Append: 1, Get: 1},
	},
	slow: true,
}, {
	// s1 numbers its rounds from 1 in both its terms. s2 has answered the first heartbeat in each, and then replaced s1.
	Model: Model{
		Name: "round of an earlier term", Without: basic, Candidates: []raft.ID{1, 1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(
			elect(1, 2), roundTrip(1, 2), roundTrip(1, 3), at(1, Heartbeat), roundTrip(1, 2),
			at(1, Restart), elect(1, 2), roundTrip(1, 2), roundTrip(1, 3),
			[]Step{{Server: 2, Kind: Deliver, From: 1, Message: &raft.AppendEntries{Term: 1, PrevIndex: 1, PrevTerm: 1, Commit: 1, Round: 1}}},
			elect(2, 3), roundTrip(2, 3),
		),
		Budget: Budget{Append: 1, Get: 1},
	},
	catches: "refusal-omits-round",
}, {
	// s2 has replaced s1, whose earlier read still waits for a reply that is in flight.
	Model: Model{
		Name: "overlapping reads", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, EarlyGet), deliver(1, 3), elect(2, 3)),
		Budget: Budget{Append: 1, Get: 1},
	},
	slow: true,
}, {
	// s2 has replaced s1. A late acknowledgement lets s1 commit and apply its no-op while a Get waits.
	Model: Model{
		Name: "apply during a read", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), deliver(1, 2), elect(2, 3), roundTrip(2, 3)),
		Budget: Budget{Append: 1, Get: 1},
	},
	slow: true,
}, {
	// s1 leads again, and has forgotten that the Append is committed. The Get can arrive again while it waits.
	Model: Model{
		Name: "read after a crash", Without: basic, Candidates: []raft.ID{1, 1},
		Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, Append), toBoth, at(1, Restart), elect(1, 2), deliver(1, 3)),
		Budget: Budget{Get: 2},
	},
	slow: true,
}, {
	// s2 has replaced s1, which alone is a majority of the new voters in its joint configuration.
	Model: Model{
		Name: "read during a change", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, Reads: kv.ReadsByIndex,
		Configs: []raft.Config{soleVoter},
		Prefix:  slices.Concat(elect(1, 2), toBoth, reconfigure(soleVoter), elect(2, 3), roundTrip(2, 3)),
		Budget:  Budget{Append: 1, Get: 1},
	},
}}

var snapshotModels = []testModel{{
	// After the quorum check, s1 considers s3 silent, and so keeps no entries for it.
	Model: Model{
		Name: "snapshots", Without: basic, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1, Limits: raft.Limits{Chunk: 12},
		Prefix: append(elect(1, 2), Step{Server: 1, Kind: QuorumCheck}),
		Budget: Budget{Append: 1, Heartbeat: 1, Restart: 1},
	},
	slow: true,
}, {
	// s3 needs a snapshot, and can crash while it writes that or the entry after it.
	Model: Model{
		Name: "unfinished snapshot", Without: basic, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1, AsyncWrites: true,
		Prefix: slices.Concat(elect(1, 2), at(1, QuorumCheck), roundTrip(1, 2), at(1, Heartbeat)),
		Budget: Budget{Append: 1, Restart: 1},
	},
	slow: true, catches: "snapshot-with-state",
}, {
	// Two entries are in flight to s3, and a snapshot of only the first can arrive after both.
	Model: Model{
		Name: "late snapshot", Without: noGathering, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), roundTrip(1, 3), bothSilent, at(1, Propose), at(1, Propose)),
	},
	slow: true, catches: "snapshot-keeps-later-entries",
}, {
	// s1 has given up one snapshot for a newer one, and chunks of both are in flight to s3.
	Model: Model{
		Name: "chunks of two snapshots", Without: noNoop, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1, Limits: raft.Limits{Chunk: 12},
		Prefix: slices.Concat(
			elect(1, 2), toBoth, bothSilent, at(1, Append), roundTrip(1, 2), at(1, Heartbeat), toBoth,
			bothSilent, at(1, NextAppend), roundTrip(1, 2), at(1, Heartbeat), toBoth,
		),
		Budget: Budget{Restart: 1},
	},
	slow: true, catches: "chunks-in-order refuse-older-snapshot",
}, {
	// The first two entries can reach a follower again after it has compacted them, and stored a third.
	Model: Model{
		Name: "entries behind a snapshot", Without: basic, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1, AsyncWrites: true,
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, Propose), toBoth),
		Budget: Budget{Propose: 1, Restart: 1},
	},
	slow: true, catches: "compacted-prefix-matches",
}, {
	// All have compacted entry 1, and s1's entry 2 conflicts with s2's. The second heartbeat can compare them.
	Model: Model{
		Name: "conflict after a snapshot", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, Heartbeat), toBoth, at(1, Propose), elect(2, 3), roundTrip(2, 3)),
		Budget: Budget{Heartbeat: 2, Restart: 1},
	},
	slow: true,
}, {
	// s2's snapshot replaces s1's log, which is longer and conflicts with it.
	Model: Model{
		Name: "snapshot over a conflict", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, LogLimit: 1, AsyncWrites: true,
		Prefix: slices.Concat(elect(1, 2), at(1, Append), elect(2, 3), at(2, QuorumCheck), roundTrip(2, 3), at(2, Heartbeat)),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}, {
	// s3 has applied the first Append, and a snapshot with both is in flight. Then s3 can lead, and get a retry.
	Model: Model{
		Name: "snapshot over a running service", Without: noNoop, Candidates: []raft.ID{1, 3}, LogLength: 3,
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(
			elect(1, 2), toBoth, at(1, Append), toBoth, bothSilent,
			at(1, Heartbeat), deliver(1, 3), at(1, NextAppend), roundTrip(1, 2), at(1, Heartbeat), toBoth,
		),
		Budget: Budget{NextAppend: 1},
	},
	slow: true,
}, {
	// s1's snapshot of term 1 can reach s3 after s2's entries. s2 can also compact an entry of the earlier term.
	Model: Model{
		Name: "snapshot of a replaced leader", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), at(1, QuorumCheck), roundTrip(1, 2), at(1, Heartbeat)),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}, {
	// s3 campaigns with or without the last committed entry. Any log may be empty after its snapshot.
	Model: Model{
		Name: "election among snapshots", Without: noNoop, Candidates: []raft.ID{1, 3},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), toBoth, at(1, Propose), toBoth, at(1, Propose), roundTrip(1, 2), at(1, Heartbeat)),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}, {
	// s3 has voted for s2, and needs its snapshot. s1's request for the same vote can arrive after that.
	Model: Model{
		Name: "vote before a snapshot", Without: noNoop, Candidates: []raft.ID{1, Anyone},
		Service: store, LogLimit: 1,
		Prefix: slices.Concat(
			appendCommitted, at(1, Heartbeat), roundTrip(1, 2),
			at(1, Restart), at(1, ElectionTimeout), elect(2, 3),
		),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}}

var membershipModels = []testModel{{
	// {1} needs joint consensus, and {1, 3} doesn't. The second change can overlap the first.
	Model: Model{
		Name: "membership", Without: basic, Candidates: []raft.ID{1, 2},
		Configs: []raft.Config{{Voters: []raft.ID{1}}, {Voters: []raft.ID{1, 3}}},
		Prefix:  elect(1, 2),
		Budget:  Budget{Reconfigure: 2},
	},
	slow: true, catches: "joint-consensus both-majorities one-change-at-a-time",
}, {
	// s1 is the only voter, so only its own disk counts. If it loses an entry in the crash, it leads again without it.
	Model: Model{
		Name: "learners", Without: basic, Candidates: []raft.ID{1, 1},
		AsyncWrites: true,
		Configs:     []raft.Config{soleVoter},
		Prefix:      soleVoterCommitted,
		Budget:      Budget{Propose: 1, Restart: 1},
	},
	slow: true,
}, {
	// One or both learners become voters. Together they're a majority of the new voters, without s1.
	Model: Model{
		Name: "adding voters", Without: basic, Candidates: []raft.ID{1},
		AsyncWrites: true,
		Configs:     []raft.Config{twoVoters, firstConfig},
		Prefix:      soleVoterCommitted,
		Budget:      Budget{Reconfigure: 1, Restart: 1},
	},
	slow: true,
}, {
	// The old and the new voter share no majority. If s1 loses its write, it restarts as the only voter.
	Model: Model{
		Name: "replacing a voter", Without: basic, Candidates: []raft.ID{1},
		AsyncWrites: true,
		Configs:     []raft.Config{{Voters: []raft.ID{2}}},
		Prefix:      soleVoterCommitted,
		Budget:      Budget{Reconfigure: 1, Restart: 1},
	},
}, {
	// s1 leads until its removal commits, but its own copy no longer counts.
	Model: Model{
		Name: "removing the leader", Without: basic, Candidates: []raft.ID{1, 2},
		Configs: []raft.Config{{Voters: []raft.ID{2, 3}}, {Voters: []raft.ID{2}}},
		Prefix:  slices.Concat(elect(1, 2), toBoth),
		Budget:  Budget{Reconfigure: 1},
	},
	slow: true,
}, {
	// s1 has restarted with a joint configuration. It can campaign in the same term as a server that has the old one.
	Model: Model{
		Name: "election during a change", Without: noNoop, Candidates: []raft.ID{1, Anyone},
		Configs: []raft.Config{soleVoter},
		Prefix:  slices.Concat(elect(1, 2), toBoth, at(1, Propose), toBoth, reconfigure(soleVoter), at(1, Restart)),
	},
	slow: true,
}, {
	// s2 can win with a joint configuration that no other disk holds. The final one would let it commit alone.
	Model: Model{
		Name: "inherited joint configuration", Without: noNoop, Candidates: []raft.ID{1, 2}, LogLength: 3,
		AsyncWrites: true,
		Configs:     []raft.Config{{Voters: []raft.ID{2}}},
		Prefix:      slices.Concat(elect(1, 2), toBoth, at(1, Propose), toBoth),
		Budget:      Budget{Reconfigure: 1},
	},
	slow: true,
}, {
	// s2 overwrites s1's configuration entry, or inherits it. The crash makes a server read its configuration again.
	Model: Model{
		Name: "overwritten configuration", Without: basic, Candidates: []raft.ID{1, 2},
		Configs: []raft.Config{twoVoters},
		Prefix:  slices.Concat(elect(1, 2), roundTrip(1, 2), roundTrip(1, 3)),
		Budget:  Budget{Reconfigure: 1, Restart: 1},
	},
	slow: true, catches: "adopt-at-once",
}, {
	// s3 has left the voters and rejoined. If s2 overwrites the next change, s1 must go back by just one configuration.
	Model: Model{
		Name: "overwritten second change", Without: basic, Candidates: []raft.ID{1, 2},
		Configs: []raft.Config{soleVoter},
		Prefix: slices.Concat(
			elect(1, 2), toBoth, reconfigure(twoVoters), toBoth, reconfigure(firstConfig), toBoth,
			reconfigure(soleVoter), elect(2, 3),
		),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}, {
	// A server can compact its log before or after the change commits, and s3 can learn of it from a snapshot.
	Model: Model{
		Name: "configuration in a snapshot", Without: basic, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1,
		Configs: []raft.Config{twoVoters},
		Prefix:  slices.Concat(elect(1, 2), at(1, QuorumCheck), roundTrip(1, 2)),
		Budget:  Budget{Reconfigure: 1, Heartbeat: 1, Restart: 1},
	},
	slow: true,
}, {
	// A snapshot can end between the two entries of a change, and a server can restart from it or campaign with it.
	Model: Model{
		Name: "joint configuration in a snapshot", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, LogLimit: 1,
		Configs: []raft.Config{soleVoter},
		Prefix:  slices.Concat(elect(1, 2), toBoth, bothSilent, reconfigure(soleVoter)),
		Budget:  Budget{Restart: 1},
	},
	slow: true,
}, {
	// A snapshot of entry 2 is in flight to s3, and can arrive after the configuration in entry 3.
	Model: Model{
		Name: "snapshot before a configuration", Without: noGathering, Candidates: []raft.ID{1},
		Service: store, LogLimit: 1,
		Configs: []raft.Config{twoVoters},
		Prefix: slices.Concat(
			elect(1, 2), toBoth, at(1, Propose), toBoth, bothSilent,
			at(1, Propose), deliver(1, 2), reconfigure(twoVoters), deliver(2, 1), roundTrip(1, 3),
		),
		Budget: Budget{Restart: 1},
	},
}, {
	// s2's snapshot replaces s1's log, which ends with an uncommitted configuration.
	Model: Model{
		Name: "snapshot over a configuration", Without: basic, Candidates: []raft.ID{1, 2},
		Service: store, LogLimit: 1,
		Configs: []raft.Config{twoVoters},
		Prefix: slices.Concat(
			elect(1, 2), toBoth, at(1, Propose), reconfigure(twoVoters),
			elect(2, 3), at(2, QuorumCheck), roundTrip(2, 3), at(2, Heartbeat),
		),
		Budget: Budget{Restart: 1},
	},
	slow: true,
}}

var serveModels = []testModel{{
	// It takes two quorum checks to make a leader step down that has heard from a follower.
	Model: Model{
		Name: "all rules", Candidates: []raft.ID{1, 2},
		Budget: Budget{QuorumCheck: 2, Restart: 1},
	},
	slow: true,
}, {
	// These are the settings of `serve`. They leave room for only one term.
	Model: Model{
		Name: "all rules and the service", Candidates: []raft.ID{1},
		Service: store, Reads: kv.ReadsByIndex, AsyncWrites: true,
		Budget: Budget{Append: 2, Get: 1, Restart: 1},
	},
	slow: true, catches: "reads-through-log",
}}

var (
	soleVoter = raft.Config{Voters: []raft.ID{1}, Learners: []raft.ID{2, 3}}
	twoVoters = raft.Config{Voters: []raft.ID{1, 2}, Learners: []raft.ID{3}}
)

// toBoth delivers s1's last message to each follower, and then their replies.
var toBoth = slices.Concat(deliver(1, 2), deliver(1, 3), deliver(2, 1), deliver(3, 1))

// bothSilent makes s1 consider its followers silent, so that it keeps no compacted entries for them until they reply.
var bothSilent = slices.Concat(at(1, QuorumCheck), at(1, QuorumCheck))

// soleVoterCommitted elects s1, which makes the other servers learners.
var soleVoterCommitted = slices.Concat(elect(1, 2), toBoth, reconfigure(soleVoter), toBoth, toBoth)

// appendCommitted elects s1, which commits the first Append with s2.
var appendCommitted = slices.Concat(elect(1, 2), roundTrip(1, 2), at(1, Append), roundTrip(1, 2))

// figure8 is the paper's Figure 8 with three servers. It begins when s1 has appended an entry in term 1.
var figure8 = Model{
	Name: "Figure 8", Without: noNoop, Prefix: append(elect(1, 3), Step{Server: 1, Kind: Propose}),
	Candidates: []raft.ID{1, 2, 1}, LogLength: 1, Budget: Budget{Propose: 1},
}

// at returns a single step that needs no message.
func at(server raft.ID, kind Kind) []Step { return []Step{{Server: server, Kind: kind}} }

// elect returns the steps in which a candidate wins with one other vote.
func elect(candidate, voter raft.ID) []Step {
	return append([]Step{{Server: candidate, Kind: ElectionTimeout}}, roundTrip(candidate, voter)...)
}

// roundTrip returns the steps that deliver a's last message to b, and then b's reply.
func roundTrip(a, b raft.ID) []Step { return slices.Concat(deliver(a, b), deliver(b, a)) }

// deliver returns the step that delivers one server's last message to another.
func deliver(from, to raft.ID) []Step { return []Step{{Server: to, Kind: Deliver, From: from}} }

// reconfigure returns the step that asks s1 to change the membership.
func reconfigure(c raft.Config) []Step { return []Step{{Server: 1, Kind: Reconfigure, Config: c}} }
