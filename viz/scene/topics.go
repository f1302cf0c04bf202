package scene

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene/internal/logs"
)

// The logs show matchIndex, nextIndex and the session tables in a lesson that speaks of them. A scenario has no
// keyword for that, so this file searches the texts that its author wrote.

// AboutProgress reports whether a scenario tells its reader of nextIndex or matchIndex. See
// Options.Progress.
func AboutProgress(sc *script.Scenario) bool {
	return mentions(sc, "nextIndex") || mentions(sc, "matchIndex")
}

// AboutSessions reports whether a scenario tells its reader of the session table. See Options.Sessions.
func AboutSessions(sc *script.Scenario) bool { return mentions(sc, logs.SessionTitle) }

// mentions reports whether a note, a question or a task in any future of a scenario contains a phrase.
func mentions(sc *script.Scenario, phrase string) bool {
	hasPhrase := func(text string) bool { return strings.Contains(text, phrase) }
	for _, future := range sc.Branches() {
		for _, step := range future.Steps {
			// Final skips the "when" conditions of a line, and returns the action at its end.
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
