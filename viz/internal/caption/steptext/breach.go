package steptext

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/rule"
)

// breach is a way to break one of Raft's requirements in a single step. See [serverStep.forbid].
type breach struct {
	// deed is a predicate for the bold line that names the forbidden act. It's "" if that line's latest outcome already
	// does. Any later outcomes then count as parts of that act.
	deed string
	// Raft requires either a noun, such as "a majority", or the server to do a duty, such as "step down".
	noun, duty string
	// rules lists the switches that can remove the requirement.
	rules []string
	// needsSwitch means that somebody's own code could have a safe reason for the step. It's then only forbidden while
	// one of the rules is off.
	needsSwitch bool
}

// isForbiddenIn reports whether a step that fits b is forbidden in the run that v shows.
func (b breach) isForbiddenIn(v *cluster.View) bool {
	return !b.needsSwitch || rule.FirstOff(v, b.rules...) != ""
}

// objection says what Raft requires of the named server, and which rule is off.
func (b breach) objection(v *cluster.View, server string) string {
	text := "Raft requires " + either(b.noun != "", b.noun, server+" to "+b.duty)
	if off := rule.FirstOff(v, b.rules...); off != "" {
		text += ", but " + off + " is off"
	}
	return text
}

// Breaches in elections.
var (
	keptRole      = breach{deed: "keeps its role", duty: "step down", rules: []string{rule.StepDown}}
	outdatedVote  = breach{deed: "counts an outdated vote", noun: "a vote from the current term", rules: []string{rule.VotesCountForTheirTerm}}
	forgottenVote = breach{deed: "forgets its vote", duty: "keep its vote", rules: []string{rule.KeepVoteWithinTerm}, needsSwitch: true}
	lonelyWin     = breach{deed: "wins alone", noun: "a majority", rules: []string{rule.MajorityToWin}, needsSwitch: true}
)

// Breaches of the election timer's rules.
var (
	abandonedElection = breach{deed: "doesn't try again", duty: "start another election", rules: []string{rule.RetryElection}, needsSwitch: true}
	restartOnRefusal  = breach{duty: "leave its timer alone", rules: []string{rule.ResetTimerOnlyOnGrant}, needsSwitch: true}
	// Without refuse-stale-appends, a server follows the old leader even if the consistency check then fails.
	restartForOldLeader = breach{
		duty: "leave its timer alone", needsSwitch: true,
		rules: []string{rule.RefuseStaleAppends, rule.StaleAppendsKeepTimer},
	}
)

// Breaches in replication.
var (
	keptConflict   = breach{noun: "a deletion here", rules: []string{rule.TruncateOnConflict}}
	outdatedReply  = breach{deed: "counts an outdated reply", noun: "a reply from the current term", rules: []string{rule.IgnoreStaleReplies}}
	oldEntryCommit = breach{noun: "an entry from the current term", rules: []string{rule.CurrentTermCommit}}

	needlessDeletion = breach{
		deed: "deletes too much", duty: "keep its entries", needsSwitch: true,
		rules: []string{rule.TruncateOnlyOnConflict, rule.CompactedPrefixMatches},
	}
	deletionAfterSnapshot = breach{
		deed: "deletes too much", duty: "keep its entries", needsSwitch: true,
		rules: []string{rule.SnapshotKeepsLaterEntries},
	}
	outdatedSnapshot = breach{duty: "ignore an outdated snapshot", rules: []string{rule.RefuseOlderSnapshot}, needsSwitch: true}
)

// Messages that leave before the disk has their state.
var (
	unsavedVote = breach{
		deed: "sends an unsaved vote", duty: "save its vote first",
		rules: []string{rule.PersistentVote, rule.SaveBeforeSend, rule.PersistentTerm},
	}
	voteInUnsavedTerm = breach{
		deed: "votes in an unsaved term", duty: "save its term first",
		rules: []string{rule.PersistentTerm, rule.SaveBeforeSend},
	}
	unsavedEntries = breach{
		deed: "confirms unsaved entries", duty: "save the entries first", needsSwitch: true,
		rules: []string{rule.PersistentLog, rule.SaveBeforeSend},
	}
	unsavedTerm = breach{
		deed: "uses an unsaved term", duty: "save its term first", needsSwitch: true,
		rules: []string{rule.SaveBeforeSend, rule.PersistentTerm},
	}
)

// Breaches by the service.
var (
	earlyAnswer = breach{deed: "answers too early", duty: "commit the entry first", rules: []string{rule.AnswerAfterCommit}}

	unconfirmedRead = breach{
		deed: "answers on its own", duty: "hear from a majority first", needsSwitch: true,
		rules: []string{rule.ReadsThroughLog, rule.ConfirmBeforeRead},
	}
	wrongConfirmation = breach{
		deed: "confirms a lost command", duty: "check whose entry it has applied", needsSwitch: true,
		rules: []string{rule.CheckAppliedEntry},
	}
	// If a client's retry has a new sequence number, the server can't know that it's a duplicate.
	repeatedWrite = breach{
		deed: "repeats a write", duty: "skip a duplicate", needsSwitch: true,
		rules: []string{rule.SessionTable, rule.DedupAtApply, rule.SessionsInSnapshot},
	}
)
