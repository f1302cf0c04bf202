package script

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// A line starts with either a verb, such as "crash", or a header name, such as "servers". This file assembles the
// tables of both, which drive parsing, help and spelling suggestions.

// VerbInfo describes an action or a header line, for help, completion and reference pages.
type VerbInfo struct {
	Name     string   // the first word, as in [Action.Verb]
	Usage    string   // the whole line, with placeholders in capitals
	Help     string   // a sentence or two
	Examples []string // lines that parse; at least one

	synonyms []string // rejected by the parser, which suggests Name instead
	traits   Traits   // shared by all actions with this verb

	// style tells package spelling what follows the first word. The default is names and amounts.
	style spelling.Style

	// Actions set read, settings set field, and [Given] headers set neither.
	read  func(arguments) action // parses the arguments, in standard form
	field settingField
}

// likeExamples formats the examples for an error message: like `cut s1 s2` or `cut s1 -> s2`.
func (v *VerbInfo) likeExamples() string { return "like " + QuoteNames(v.Examples, "or") }

// usageError returns the message for missing or invalid arguments.
func (v *VerbInfo) usageError(what string) string {
	return "`" + v.Name + "` takes " + what + ", " + v.likeExamples()
}

// verbs lists all actions, sorted by name. The entries are defined in actions_*.go.
var verbs []VerbInfo

// readWhen refers to verbs, so a variable initializer would form a cycle.
func init() {
	verbs = slices.Concat(serverVerbs, linkVerbs, messageVerbs, diskVerbs, assumptionVerbs, memberVerbs, clientVerbs,
		readVerbs, ruleVerbs, noteVerbs, presentationVerbs, taskVerbs, conditionVerbs)
	slices.SortFunc(verbs, func(a, b VerbInfo) int { return strings.Compare(a.Name, b.Name) })
}

// headers is the table of all header lines.
var headers = slices.Concat(settings, givenHeaders)

// Verbs returns a copy of the table of actions, sorted by name.
func Verbs() []VerbInfo { return cloneInfos(verbs) }

// Headers returns a copy of the header table, in the order used in saved scenarios. It omits the [Given] headers, which
// have no corresponding flags.
func Headers() []VerbInfo { return cloneInfos(settings) }

// HeaderMeant maps a synonym to its header name, such as "duration" to "for". It returns "" if word isn't a synonym.
func HeaderMeant(word string) string { return nameOfSynonym(strings.ToLower(word), settings) }

func nameOfSynonym(word string, infos []VerbInfo) string {
	for _, h := range infos {
		if slices.Contains(h.synonyms, word) {
			return h.Name
		}
	}
	return ""
}

func cloneInfos(infos []VerbInfo) []VerbInfo {
	out := slices.Clone(infos)
	for i := range out {
		out[i].Examples = slices.Clone(out[i].Examples)
		out[i].read = nil // reflect.DeepEqual cannot compare functions
		out[i].field = settingField{}
	}
	return out
}

// lookup returns the entry with the given name, or nil.
func lookup(infos []VerbInfo, name string) *VerbInfo {
	for i := range infos {
		if v := &infos[i]; len(v.Name) == len(name) && v.Name[0] == name[0] && v.Name == name {
			return v
		}
	}
	return nil
}

func names(infos []VerbInfo) []string {
	out := make([]string, len(infos))
	for i, v := range infos {
		out[i] = v.Name
	}
	return out
}

// suggestName returns the most probable name for a synonym or a misspelled word, or "".
func suggestName(word string, infos []VerbInfo) string {
	return cmp.Or(nameOfSynonym(word, infos), Nearest(word, names(infos)))
}

// unknownVerb returns the error message for an unrecognized verb.
func unknownVerb(word string) string {
	if word == "at" {
		return "expected only the action, like `crash s1`: remove `at` and the time"
	}
	if lookup(headers, word) != nil {
		return "that setting cannot change during a run: put it above the first `at` line"
	}
	if m := suggestName(word, verbs); m != "" {
		return "no action has that name; did you mean `" + m + "`?"
	}
	return "no action has that name; the actions are " + words.Join(names(verbs), "and")
}

// unknownHeader returns the error message for an unrecognized header name.
func unknownHeader(word string, line string) string {
	if lookup(verbs, word) != nil {
		return "an action needs a time: write `at 1s " + shorten(line) + "`"
	}
	if isTime(word) {
		return "a step must start with `at`: write `at " + shorten(line) + "`"
	}
	if m := suggestName(word, headers); m != "" {
		return "no setting has that name; did you mean `" + m + "`?"
	}
	if m := suggestName(word, verbs); m != "" {
		return "no setting has that name; for the action `" + m + "`, write `at 1s " + m + " ...`"
	}
	return "no setting has that name; the settings are " + words.Join(names(headers), "and") +
		"; an action needs a time, like `at 1.5s crash s1`"
}
