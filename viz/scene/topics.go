package scene

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene/internal/logs"
)

// The logs show matchIndex, nextIndex and session tables in lessons that mention them. Scenarios have no keyword for
// this, so we search the author's text.

// AboutProgress reports whether sc mentions nextIndex or matchIndex. See Options.Progress.
func AboutProgress(sc *script.Scenario) bool {
	return mentions(sc, "nextIndex") || mentions(sc, "matchIndex")
}

// AboutSessions reports whether sc mentions the session table. See Options.Sessions.
func AboutSessions(sc *script.Scenario) bool { return mentions(sc, logs.SessionTitle) }

// mentions reports whether phrase appears in a note, question or task in any of sc's futures.
func mentions(sc *script.Scenario, phrase string) bool {
	hasPhrase := func(text string) bool { return strings.Contains(text, phrase) }
	for _, future := range sc.Branches() {
		for _, step := range future.Steps {
			// Final strips any "when" conditions from the action.
			if slices.ContainsFunc(textsOf(script.Final(step.Action)), hasPhrase) {
				return true
			}
		}
	}
	return false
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
