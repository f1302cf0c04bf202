package server

import "raftarium/raft"

var table = raft.RuleTable{Layer: "kv server"}

// Rules returns the server rules that can be switched off. The caller owns the slice.
func Rules() []raft.Rule { return table.Rules() }

// Each rule is checked only at its Site. A test in package raft enforces this.
var (
	sessionTable = table.Add(raft.Rule{
		Name: "session-table", Kind: raft.Safety, Site: "kv/server/session.go:lookUp",
		Defends: "exactly once", Section: "§8; dissertation §6.3",
		Summary: "A server records each client's last executed operation, and never executes it again.",
	})
	dedupAtApply = table.Add(raft.Rule{
		Name: "dedup-at-apply", Kind: raft.Safety, Site: "kv/server/server.go:execute",
		Defends: "exactly once", Section: "dissertation §6.3",
		Summary: "A server checks the session table when it applies an entry, not only when a request arrives, because the log can contain an operation twice.",
	})
	answerAfterCommit = table.Add(raft.Rule{
		Name: "answer-after-commit", Kind: raft.Safety, Site: "kv/server/waiters.go:accepted",
		Defends: "acknowledged means durable", Section: "§5.3, §8",
		Summary: "A server replies when the entry is committed and applied, not when the leader has appended it.",
	})
	readsThroughLog = table.Add(raft.Rule{
		Name: "reads-through-log", Kind: raft.Safety, Site: "kv/server/server.go:request",
		Defends: "linearizability", Section: "§8; dissertation §6.4",
		Summary: "A Get is a log entry like any other operation, so a leader that doesn't know it was replaced can't return stale data.",
	})
	checkAppliedEntry = table.Add(raft.Rule{
		Name: "check-applied-entry", Kind: raft.Safety, Site: "kv/server/server.go:trustsIndexAlone",
		Defends: "acknowledged means durable", Section: "§8; dissertation §6.3",
		Summary: "A server confirms a request only if the entry applied at its index is the one proposed for it, and abandons the request if it stops being the leader.",
	})
	sessionsInSnapshot = table.Add(raft.Rule{
		Name: "sessions-in-snapshot", Kind: raft.Safety, Site: "kv/server/snapshot.go:appendSnapshot",
		Defends: "exactly once", Section: "§7, §8; dissertation §6.3", Needs: raft.NeedsSnapshots,
		Summary: "A snapshot includes the session table, so that a restored server knows which operations took effect.",
	})
	waitForReadIndex = table.Add(raft.Rule{
		Name: "wait-for-read-index", Kind: raft.Safety, Site: "kv/server/read.go:readAnswered",
		Defends: "linearizability", Section: "§8; dissertation §6.4", Needs: raft.NeedsReads,
		Summary: "A Get without a log entry waits until the server has applied all entries that were committed when it arrived.",
	})
	registerThroughLog = table.Add(raft.Rule{
		Name: "register-through-log", Kind: raft.Safety, Site: "kv/server/register.go:handleSessionRequest",
		Defends: "exactly once", Section: "dissertation §6.3", Needs: raft.NeedsSessions,
		Summary: "A session is opened through the log, so that all servers know about it, not just the one that received the request.",
	})
	expireThroughLog = table.Add(raft.Rule{
		Name: "expire-through-log", Kind: raft.Safety, Site: "kv/server/register.go:markUsed",
		Defends: "exactly once", Section: "dissertation §6.3", Needs: raft.NeedsSessions,
		Summary: "The log determines which session expires, so that all servers drop the same one.",
	})
	keepAnswers = table.Add(raft.Rule{
		Name: "keep-answers", Kind: raft.Safety, Site: "kv/server/window.go:recordInWindow",
		Brief:   "For a client with several outstanding operations, the session table records each executed operation, back to the oldest unanswered one.",
		Defends: "exactly once", Section: "dissertation §6.3", Needs: raft.NeedsSessions,
		Summary: "For a client with several outstanding operations, the session table records each executed operation, back to the oldest unanswered one; without the rule, it records only the last.",
	})
	keepSwapResult = table.Add(raft.Rule{
		Name: "keep-swap-result", Kind: raft.Safety, Site: "kv/server/server.go:repeatedResult",
		Brief:   "A server answers a retried compare-and-swap with its first result from the session table.",
		Defends: "linearizability", Section: "§8; dissertation §6.3", Needs: raft.NeedsCompareAndSwap,
		Summary: "A server answers a retried compare-and-swap with its first result from the session table; without the rule, it compares again.",
	})
)
