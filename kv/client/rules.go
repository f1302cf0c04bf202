package client

import "raftarium/raft"

var table = raft.RuleTable{Layer: "kv client"}

// Rules returns the client rules that can be switched off. The caller owns the slice.
func Rules() []raft.Rule { return table.Rules() }

// Each rule is checked only at its Site. A test in package raft enforces this.
var (
	oneSequenceNumber = table.Add(raft.Rule{
		Name: "one-sequence-number", Kind: raft.Safety, Site: "kv/client/client.go:retry",
		Defends: "exactly once", Section: "§8; dissertation §6.3",
		Summary: "All tries of an operation have the same sequence number, so that servers recognize duplicates.",
	})
	retryElsewhere = table.Add(raft.Rule{
		Name: "retry-elsewhere", Kind: raft.Liveness, Site: "kv/client/client.go:chooseNextServer",
		Defends: "progress", Section: "§8; dissertation §6.2",
		Summary: "After a timeout, or a refusal without a hint, a client asks another server.",
	})
	leaderHint = table.Add(raft.Rule{
		Name: "leader-hint", Kind: raft.Cost, Site: "kv/client/client.go:followHint",
		Defends: "tries per operation", Section: "§8; dissertation §6.2",
		Summary: "When a follower refuses a request, the client asks the leader that the follower names.",
	})
	giveUpExpired = table.Add(raft.Rule{
		Name: "give-up-expired", Kind: raft.Safety, Site: "kv/client/register.go:expired",
		Defends: "exactly once", Section: "dissertation §6.3", Needs: raft.NeedsSessions,
		Summary: "If its session has expired, a client reports the operation's outcome as unknown, and never retries it in a new session.",
	})
)
