package rulelesson

import (
	"embed"
	"io/fs"
	"strings"
)

// This file embeds a scenario for each safety and liveness rule. With the rule off, the scenario violates the
// property that the rule protects. With the rule on, it passes all checkers.
//
// Each scenario is a demonstration with notes and two futures. The first, which a plain run plays, shows the damage.
// The second switches the rule on and repeats the actions. Lines that begin with "#?" are expectations that back the
// notes. They're comments, because they would fail for a caller that switches the rule on in the header.

// files holds the rules' scenarios. Each is named, so that a stray file in this folder isn't published with the
// page or a handout.
//
//go:embed abstain-after-restart.txt adopt-at-once.txt answer-after-commit.txt append-consistency-check.txt
//go:embed both-majorities.txt change-in-own-term.txt check-applied-entry.txt chunks-in-order.txt
//go:embed commit-up-to-last-new-entry.txt compacted-prefix-matches.txt compare-last-terms.txt confirm-before-read.txt
//go:embed current-term-commit.txt dedup-at-apply.txt election-restriction.txt expire-through-log.txt give-up-expired.txt
//go:embed give-up-transfer.txt ignore-stale-replies.txt joint-consensus.txt keep-answers.txt keep-swap-result.txt
//go:embed keep-vote-within-term.txt leader-counts-own-disk.txt leader-noop.txt lease-from-sending.txt
//go:embed lease-shorter-than-timeout.txt leave-joint-consensus.txt majority-to-commit.txt majority-to-win.txt
//go:embed match-only-what-was-sent.txt one-change-at-a-time.txt one-sequence-number.txt one-vote-per-term.txt
//go:embed persistent-log.txt persistent-term.txt persistent-vote.txt read-from-own-term.txt reads-through-log.txt
//go:embed refusal-omits-round.txt refuse-older-snapshot.txt refuse-stale-appends.txt register-through-log.txt
//go:embed repeat-only-lost-chunks.txt reply-while-writing.txt reset-timer-only-on-grant.txt retry-election.txt
//go:embed retry-elsewhere.txt save-before-send.txt send-snapshot.txt session-table.txt sessions-in-snapshot.txt
//go:embed snapshot-keeps-later-entries.txt snapshot-with-state.txt stale-appends-keep-timer.txt
//go:embed step-down-on-higher-term.txt transfer-ends-lease.txt truncate-on-conflict.txt truncate-only-on-conflict.txt
//go:embed votes-count-for-their-term.txt wait-for-read-index.txt yield-when-stalled.txt
var files embed.FS

const suffix = ".txt"

// For returns the text of a rule's scenario, whose header switches the rule off. ok is false if the
// rule has no scenario.
func For(rule string) (text string, ok bool) {
	b, err := fs.ReadFile(files, rule+suffix)
	return string(b), err == nil
}

// Names returns the sorted names of the rules that have a lesson. The caller owns the slice.
func Names() []string {
	entries, _ := fs.ReadDir(files, ".") // can't fail: the files are embedded
	names := make([]string, 0, len(entries))
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), suffix))
	}
	return names
}
