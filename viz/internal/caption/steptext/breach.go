package steptext

import (
	"raftarium/internal/rulename"
	"raftarium/internal/words"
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
	text := "Raft requires " + words.Either(b.noun != "", b.noun, server+" to "+b.duty)
	if off := rule.FirstOff(v, b.rules...); off != "" {
		text += ", but " + off + " is off"
	}
	return text
}

// Breaches in elections.
var (
	keptRole      = breach{deed: "keeps its role", duty: "step down", rules: []string{rulename.StepDownOnHigherTerm}}
	outdatedVote  = breach{deed: "counts an outdated vote", noun: "a vote from the current term", rules: []string{rulename.VotesCountForTheirTerm}}
	forgottenVote = breach{deed: "forgets its vote", duty: "keep its vote", rules: []string{rulename.KeepVoteWithinTerm}, needsSwitch: true}
	lonelyWin     = breach{deed: "wins alone", noun: "a majority", rules: []string{rulename.MajorityToWin}, needsSwitch: true}
)

// Breaches of the election timer's rules.
var (
	abandonedElection = breach{deed: "doesn't try again", duty: "start another election", rules: []string{rulename.RetryElection}, needsSwitch: true}
	restartOnRefusal  = breach{duty: "leave its timer alone", rules: []string{rulename.ResetTimerOnlyOnGrant}, needsSwitch: true}
	// Without refuse-stale-appends, a server follows the old leader even if the consistency check then fails.
	restartForOldLeader = breach{
		duty: "leave its timer alone", needsSwitch: true,
		rules: []string{rulename.RefuseStaleAppends, rulename.StaleAppendsKeepTimer},
	}
)

// Breaches in replication.
var (
	keptConflict   = breach{noun: "a deletion here", rules: []string{rulename.TruncateOnConflict}}
	outdatedReply  = breach{deed: "counts an outdated reply", noun: "a reply from the current term", rules: []string{rulename.IgnoreStaleReplies}}
	oldEntryCommit = breach{noun: "an entry from the current term", rules: []string{rulename.CurrentTermCommit}}

	needlessDeletion = breach{
		deed: "deletes too much", duty: "keep its entries", needsSwitch: true,
		rules: []string{rulename.TruncateOnlyOnConflict, rulename.CompactedPrefixMatches},
	}
	deletionAfterSnapshot = breach{
		deed: "deletes too much", duty: "keep its entries", needsSwitch: true,
		rules: []string{rulename.SnapshotKeepsLaterEntries},
	}
	outdatedSnapshot = breach{duty: "ignore an outdated snapshot", rules: []string{rulename.RefuseOlderSnapshot}, needsSwitch: true}
)

// Messages that leave before the disk has their state.
var (
	unsavedVote = breach{
		deed: "sends an unsaved vote", duty: "save its vote first",
		rules: []string{rulename.PersistentVote, rulename.SaveBeforeSend, rulename.PersistentTerm},
	}
	voteInUnsavedTerm = breach{
		deed: "votes in an unsaved term", duty: "save its term first",
		rules: []string{rulename.PersistentTerm, rulename.SaveBeforeSend},
	}
	unsavedEntries = breach{
		deed: "confirms unsaved entries", duty: "save the entries first", needsSwitch: true,
		rules: []string{rulename.PersistentLog, rulename.SaveBeforeSend},
	}
	unsavedTerm = breach{
		deed: "uses an unsaved term", duty: "save its term first", needsSwitch: true,
		rules: []string{rulename.SaveBeforeSend, rulename.PersistentTerm},
	}
)

// Breaches by the service.
var (
	earlyAnswer = breach{deed: "answers too early", duty: "commit the entry first", rules: []string{rulename.AnswerAfterCommit}}

	unconfirmedRead = breach{
		deed: "answers on its own", duty: "hear from a majority first", needsSwitch: true,
		rules: []string{rulename.ReadsThroughLog, rulename.ConfirmBeforeRead},
	}
	wrongConfirmation = breach{
		deed: "confirms a lost command", duty: "check whose entry it has applied", needsSwitch: true,
		rules: []string{rulename.CheckAppliedEntry},
	}
	// If a client's retry has a new sequence number, the server can't know that it's a duplicate.
	repeatedWrite = breach{
		deed: "repeats a write", duty: "skip a duplicate", needsSwitch: true,
		rules: []string{rulename.SessionTable, rulename.DedupAtApply, rulename.SessionsInSnapshot},
	}
)
