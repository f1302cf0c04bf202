package scene

import (
	"slices"
	"strings"

	"raftarium/internal/teach/lecture"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/rule"
)

// Some drawings only appear in scenarios about their topic. A seeded bug's scenario has no topic, because that would be
// a clue.

// AboutProgress reports whether sc mentions nextIndex or matchIndex. See Options.Progress. Every run uses them, so only
// the author's text can tell.
func AboutProgress(sc *script.Scenario) bool {
	mentions := func(text string) bool {
		return strings.Contains(text, "nextIndex") || strings.Contains(text, "matchIndex")
	}
	return hasAction(sc, func(a script.Action) bool { return slices.ContainsFunc(textsOf(a), mentions) })
}

// AboutLeases reports whether sc ever reads by lease. See Options.Leases.
func AboutLeases(sc *script.Scenario) bool {
	choosesLeases := func(a script.Action) bool {
		reads, ok := a.(script.Reads)
		return ok && reads.By == kv.ReadsByLease
	}
	return sc.Config.Bug == "" && (sc.Config.Reads == kv.ReadsByLease || hasAction(sc, choosesLeases))
}

// AboutSessions reports whether sc's settings or actions concern the session table. See Options.Sessions. Actions only
// count in a scenario with stops, so that free play looks the same after a reload.
func AboutSessions(sc *script.Scenario) bool {
	if sc.Config.Bug != "" {
		return false
	}
	if sc.Config.Sessions > 0 || slices.ContainsFunc(sc.Config.Without, rule.IsAboutSessions) {
		return true
	}
	hasStops, _ := lecture.Has(sc)
	return hasStops && hasAction(sc, concernsSessions)
}

// concernsSessions reports whether a switches a session rule, or loses a reply, so that a client retries a request
// that has taken effect.
func concernsSessions(a script.Action) bool {
	switch a := a.(type) {
	case script.Without:
		return slices.ContainsFunc(a.Rules, rule.IsAboutSessions)
	case script.With:
		return slices.ContainsFunc(a.Rules, rule.IsAboutSessions)
	case script.LoseReply:
		return true
	case script.Cut:
		return a.OneWay && a.To.Client != 0
	}
	return false
}

// hasAction reports whether an action in any of sc's futures matches, once it's stripped of any "when" conditions.
func hasAction(sc *script.Scenario, matches func(script.Action) bool) bool {
	return sc.HasStep(func(step script.Step) bool { return matches(script.Final(step.Action)) })
}

// textsOf returns the sentences that an action shows to the reader.
func textsOf(a script.Action) []string {
	switch a := a.(type) {
	case script.Note:
		return []string{a.Text}
	case script.Ask:
		texts := []string{a.Question}
		for _, choice := range a.Choices {
			texts = append(texts, choice.Text, choice.Reply)
		}
		return texts
	case script.Goal:
		return []string{a.Text}
	case script.DeadEnd:
		return []string{a.Text}
	case script.Flaw:
		return []string{a.Text, a.Rule}
	case script.Moment:
		return []string{a.Without, a.With}
	}
	return nil
}
