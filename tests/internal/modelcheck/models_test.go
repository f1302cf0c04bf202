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
	store  = service.Implementation()
)

// models lists what is checked. docs/contributing/testing.md describes the same table.
var models = []struct {
	Model
	slow    bool   // only the slow tests search it to the end
	second  bool   // tests/secondnode runs it too
	catches string // switching off any one of these rules must give a violation
}{{
	Model:  Model{Name: "one election", Without: noNoop, Candidates: []raft.ID{Anyone}, AsyncWrites: true, Budget: Budget{Restart: 1}},
	second: true, catches: "one-vote-per-term keep-vote-within-term majority-to-win persistent-term persistent-vote",
}, {
	Model: Model{Name: "two elections", Without: basic, Candidates: []raft.ID{Anyone, Anyone}},
	slow:  true, second: true, catches: "votes-count-for-their-term step-down-on-higher-term election-restriction",
}, {
	Model:   Model{Name: "replication", Without: basic, Candidates: []raft.ID{1}, Budget: Budget{Propose: 1, Heartbeat: 1}},
	second:  true,
	catches: "append-consistency-check truncate-only-on-conflict match-only-what-was-sent majority-to-commit persistent-log",
}, {
	Model: Model{Name: "new leader", Without: basic, Candidates: []raft.ID{1, 2}, Budget: Budget{Heartbeat: 1}},
	slow:  true, second: true, catches: "refuse-stale-appends truncate-on-conflict commit-up-to-last-new-entry",
}, {
	Model: Model{Name: "unfinished writes", Without: basic, Candidates: []raft.ID{1, 1}, AsyncWrites: true, Budget: Budget{Restart: 1}},
	slow:  true, second: true, catches: "leader-counts-own-disk save-before-send ignore-stale-replies",
}, {
	Model: Model{Name: "two crashes", Without: basic, Candidates: []raft.ID{1}, AsyncWrites: true, Budget: Budget{Propose: 1, Restart: 2}},
	slow:  true, second: true,
}, {
	Model: figure8, slow: true, catches: "current-term-commit compare-last-terms",
}, {
	Model:  Model{Name: "service", Without: noNoop, Candidates: []raft.ID{1}, Service: store, Budget: Budget{Append: 2, Get: 1}},
	second: true, catches: "session-table answer-after-commit",
}, {
	Model: Model{Name: "retry at a new leader", Without: noNoop, Candidates: []raft.ID{1, 2}, Service: store,
		Prefix: append(elect(1, 2), Step{Server: 1, Kind: Append}), LogLength: 2, Budget: Budget{Append: 1, Get: 1}},
	slow: true, catches: "dedup-at-apply",
}, {
	Model: Model{Name: "retry after a crash", Without: basic, Candidates: []raft.ID{1, 1}, Service: store, LogLimit: 1,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), []Step{{Server: 1, Kind: Append}}, roundTrip(1, 2)),
		Budget: Budget{Append: 1, Restart: 1}}, slow: true, catches: "sessions-in-snapshot",
}, {
	Model: Model{Name: "ReadIndex", Without: basic, Candidates: []raft.ID{1, 2}, Service: store, Reads: kv.ReadsByIndex,
		Prefix: slices.Concat(elect(1, 2), roundTrip(1, 2), roundTrip(1, 3)), Budget: Budget{Append: 1, Get: 1}},
	slow: true, catches: "confirm-before-read read-from-own-term wait-for-read-index",
}, {
	// After the quorum check, s1 considers s3 silent, and so keeps no entries for it.
	Model: Model{Name: "snapshots", Without: basic, Candidates: []raft.ID{1}, Service: store, LogLimit: 1, Limits: raft.Limits{Chunk: 12},
		Prefix: append(elect(1, 2), Step{Server: 1, Kind: QuorumCheck}), Budget: Budget{Append: 1, Heartbeat: 1, Restart: 1}},
	slow: true, catches: "chunks-in-order refuse-older-snapshot",
}, {
	Model: Model{Name: "membership", Without: basic, Candidates: []raft.ID{1, 2}, Prefix: elect(1, 2),
		Configs: []raft.Config{{Voters: []raft.ID{1}}, {Voters: []raft.ID{1, 3}}}, Budget: Budget{Reconfigure: 2}},
	slow: true, catches: "joint-consensus both-majorities one-change-at-a-time",
}, {
	Model: Model{Name: "all rules", Candidates: []raft.ID{1, 2}, Budget: Budget{QuorumCheck: 2, Restart: 1}}, slow: true,
}, {
	Model: Model{Name: "all rules and the service", Candidates: []raft.ID{1}, Service: store, Reads: kv.ReadsByIndex,
		AsyncWrites: true, Budget: Budget{Append: 2, Get: 1, Restart: 1}}, slow: true, catches: "reads-through-log",
}}

// figure8 is the paper's Figure 8 with three servers. It begins when s1 has appended an entry in term 1.
var figure8 = Model{
	Name: "Figure 8", Without: noNoop, Prefix: append(elect(1, 3), Step{Server: 1, Kind: Propose}),
	Candidates: []raft.ID{1, 2, 1}, LogLength: 1, Budget: Budget{Propose: 1},
}

// elect returns the steps in which a candidate wins with one other vote.
func elect(candidate, voter raft.ID) []Step {
	return append([]Step{{Server: candidate, Kind: ElectionTimeout}}, roundTrip(candidate, voter)...)
}

// roundTrip returns the steps that deliver a's last message to b, and then b's reply.
func roundTrip(a, b raft.ID) []Step {
	return []Step{{Server: b, Kind: Deliver, From: a}, {Server: a, Kind: Deliver, From: b}}
}
