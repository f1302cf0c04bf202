package rulelist

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// topics lists the dialog's groups and their rules in display order, starting with what a student meets first. A topic
// has at most seven rules, so that it fits on a laptop's screen.
var topics = []struct {
	name        string
	description string
	rules       []string
}{
	{"Figure 2: votes", "Who gets a vote, and who wins an election", []string{
		"one-vote-per-term", "majority-to-win", "election-restriction", "compare-last-terms", "keep-vote-within-term",
		"votes-count-for-their-term",
	}},
	{"Figure 2: terms and timers", "How servers handle outdated messages, and when they start an election", []string{
		"step-down-on-higher-term", "refuse-stale-appends", "ignore-stale-replies", "retry-election",
		"reset-timer-only-on-grant", "stale-appends-keep-timer",
	}},
	{"Figure 2: logs and commits", "How a leader repairs logs, and when an entry is committed", []string{
		"append-consistency-check", "truncate-on-conflict", "truncate-only-on-conflict", "match-only-what-was-sent",
		"majority-to-commit", "current-term-commit", "commit-up-to-last-new-entry",
	}},
	{"Figure 2: persistent state", "What a server must save to survive a crash", []string{
		"persistent-term", "persistent-vote", "persistent-log", "save-before-send", "leader-counts-own-disk",
	}},
	{"Exactly once", "Why a retried operation doesn't take effect twice", []string{
		"session-table", "one-sequence-number", "dedup-at-apply", "sessions-in-snapshot", "keep-answers", "keep-swap-result",
	}},
	{"Clients and their sessions", "When a client gets its reply, where it retries, and when its session ends", []string{
		"answer-after-commit", "check-applied-entry", "retry-elsewhere", "leader-hint", "register-through-log",
		"expire-through-log", "give-up-expired",
	}},
	{"Reads", "Why a Get never returns a stale value", []string{
		"reads-through-log", "confirm-before-read", "wait-for-read-index", "read-from-own-term", "refusal-omits-round",
	}},
	{"Leases", "How long a leader may answer reads without asking its followers", []string{
		"lease-from-sending", "lease-shorter-than-timeout", "abstain-after-restart", "transfer-ends-lease",
	}},
	{"Snapshots", "How servers shorten their logs, and how a lagging follower catches up", []string{
		"send-snapshot", "chunks-in-order", "repeat-only-lost-chunks", "refuse-older-snapshot",
		"snapshot-keeps-later-entries", "compacted-prefix-matches", "snapshot-with-state",
	}},
	{"Membership changes", "How to add and remove servers without electing two leaders in one term", []string{
		"joint-consensus", "both-majorities", "leave-joint-consensus", "adopt-at-once", "one-change-at-a-time",
		"change-in-own-term", "removed-leader-steps-down",
	}},
	{"Learners and leader transfer", "How a new server catches up, and how a leader hands over", []string{
		"learners-catch-up", "only-voters-stand", "transfer-after-catch-up", "no-proposals-in-transfer", "give-up-transfer",
	}},
	{"No-op and extensions", "Additions to Figure 2 that keep the cluster available", []string{
		"leader-noop", "pre-vote", "leader-stickiness", "check-quorum", "reply-while-writing", "yield-when-stalled",
	}},
	{"Efficient replication", "Optimisations that save time, messages and memory", []string{
		"fast-backup", "next-above-match", "batching", "gather-small-appends", "bound-batches", "bound-uncommitted",
	}},
}

// otherTopic holds the rules that only a user's own implementation has.
const otherTopic = "Other rules"

// topicOf returns the name of a rule's topic.
func topicOf(name string) string {
	for _, t := range topics {
		if slices.Contains(t.rules, name) {
			return t.name
		}
	}
	return otherTopic
}

// ByTopic groups rules as the dialog does. Empty groups are omitted.
func ByTopic(rules []raft.Rule) (groups []rule.Group) {
	for _, t := range topics {
		g := rule.Group{Name: t.name, Description: t.description}
		for _, name := range t.rules {
			if i := slices.IndexFunc(rules, func(r raft.Rule) bool { return r.Name == name }); i >= 0 {
				g.Rules = append(g.Rules, &rules[i])
			}
		}
		groups = append(groups, g)
	}

	others := rule.Group{Name: otherTopic, Description: "The rules that your own code adds"}
	for i := range rules {
		if topicOf(rules[i].Name) == otherTopic {
			others.Rules = append(others.Rules, &rules[i])
		}
	}
	return slices.DeleteFunc(append(groups, others), func(g rule.Group) bool { return g.Rules == nil })
}
