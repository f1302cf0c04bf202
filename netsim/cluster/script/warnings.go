package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// This file generates warnings about a scenario that is valid, but probably not what its author meant.

func logWarnings(source Source, g Given, n int) []string {
	if g.IsZero() || !g.fits(n) {
		return nil
	}
	extras := readRowExtras(source, g)
	warnings := extras.remarks
	if extras.hole != "" {
		warnings = append(warnings, extras.hole+" The run moves the later entries up to fill the gap.")
	}
	if extras.conflict != "" {
		warnings = append(warnings, extras.conflict+" The run ignores the commands, and uses only the entries' terms.")
	}
	search := originSearch{g, n}
	if o := search.decideForCurrentTerms(); o.Impossible {
		warnings = append(warnings, impossibleWarning(g, o.Reason, search.decideForAnyTerms()))
	}
	return append(warnings, leaderWarnings(g, n, extras.leaders)...)
}

// impossibleWarning says whether the logs are impossible outright, or perhaps only with these current terms. reason
// applies to these terms, and anyTerms is the result when terms are unconstrained.
func impossibleWarning(g Given, reason string, anyTerms Origin) string {
	const notWithTheseTerms = "Raft cannot produce these logs with these current terms. "
	switch {
	case anyTerms.Impossible:
		return "Raft cannot produce these logs. " + reason
	case anyTerms.Possible && anyTerms.Terms[0] <= MaxGivenTerm:
		return notWithTheseTerms + termAdvice(g, anyTerms.Terms[0])
	}
	return notWithTheseTerms + reason
}

func termAdvice(g Given, term raft.Term) string {
	advice := fmt.Sprintf("The logs are possible if the current terms are %d: write a line like `term s1 %[1]d` for each server", term)
	if len(g.Terms) > 0 {
		return advice + ", and remove the terms that you stated before."
	}
	return advice + "."
}

// digitsHint returns a hint if a log like "112" may have been meant as "1 1 2", or "". An explicit current term of at
// least 112 would confirm that it's a single term.
func digitsHint(g Given) string {
	for i, log := range g.Logs {
		id := raft.ID(i + 1)
		if len(log) != 1 || g.Terms[id] >= log[0] {
			continue
		}
		if digits := strings.Split(fmt.Sprint(log[0]), ""); len(digits) > 1 && slices.IsSorted(digits) {
			return fmt.Sprintf("S%d has one entry, of term %d. For %d entries, write `%s`.", id, log[0], len(digits), strings.Join(digits, " "))
		}
	}
	return ""
}

// leaderWarnings explains why the "leader" labels can't be true, or returns nil.
func leaderWarnings(g Given, n int, labelled []raft.ID) []string {
	claim := newLeaderClaim(g, n, labelled)
	// Logs that are impossible anyway have their own warning.
	if len(claim.leaders) == 0 || findContradiction(g, n) != nil {
		return nil
	}
	if o := claim.decide(); o.Impossible {
		return []string{o.Reason}
	}
	return nil
}

// oncePerTask reports whether a task takes only one line of this kind. A second would silently replace the first, which
// is probably a mistake.
func oncePerTask(a Action) bool {
	switch a.(type) {
	case Turn, Solution, Flaw, Moment:
		return true
	}
	return false
}

// replacedLines warns about each line that overrides an earlier one in the same task. A task's lines all have the same
// time.
func replacedLines(futures []Future) (warnings []string) {
	for _, future := range futures {
		latest := map[string]Step{}
		for _, step := range future.Steps {
			if _, isNote := step.Action.(Note); isNote {
				delete(latest, Solution{}.Verb()) // a solution after the task's note begins a saved replay
			}
			if step.Line == 0 || !oncePerTask(step.Action) {
				continue
			}
			verb := step.Action.Verb()
			earlier, found := latest[verb]
			latest[verb] = step
			if !found || earlier.At != step.At {
				continue
			}

			warning := fmt.Sprintf("Line %d replaces the `%s` of line %d, because a task can have only one such line. Delete one of the two lines.",
				step.Line, verb, earlier.Line)
			if !slices.Contains(warnings, warning) { // futures share their first steps
				warnings = append(warnings, warning)
			}
		}
	}
	return warnings
}
