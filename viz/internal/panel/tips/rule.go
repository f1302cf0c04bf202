package tips

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// After the user has broken the cluster by switching off a rule, they can replay their actions with that rule on. A tip
// introduces the replay, leaves the events to the caption, and returns with the result.

// RuleReplay describes a future that repeats the user's actions with a rule on.
type RuleReplay struct {
	Rule      string
	Violation check.Violation // what happened without the rule
	Since     netsim.EventID  // the replay's first event
	Start     netsim.Time     // the time of that event
}

// tip claims a result only after the replay has had time to go as wrong as the original.
func (r RuleReplay) tip(in In) (t Tip) {
	const margin = 2 // in election timeouts
	isViolated := len(in.View.Verdict.Violations) > 0
	switch {
	case isViolated: // the caption or the violation's card reports that
		return Tip{}
	case in.View.Now < r.Violation.At.Add(margin*in.View.Timing.ElectionMax):
		t.Verdict = "Your actions happen again, with " + r.Rule + " on."
		t.Reason = "This is a new future."
		t.IsBrief = true
		t.RelaysNews = true // so that Auto doesn't hurry through the first actions
		return t
	}

	t.Verdict = "With " + r.Rule + " on, there is no violation so far."
	t.Reason = fmt.Sprintf("Without it, the run violated “%s” at %s.", r.Violation.Property, words.Clock(r.Violation.At.Duration()))
	if skipped := r.skippedActions(in); skipped > 0 {
		t.Reason += " The replay skipped " + words.Count(skipped, "action") + " that no longer applied."
	}
	t.Next = compareFutures
	return t
}

// skippedActions counts the replay's actions that the cluster has refused.
func (r RuleReplay) skippedActions(in In) (count int) {
	for _, skipped := range in.World.Skipped() {
		if skipped.Step.At >= r.Start && !script.Commentary(skipped.Step.Action) {
			count++
		}
	}
	return count
}
