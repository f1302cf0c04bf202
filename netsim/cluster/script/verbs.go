package script

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/spelling"
)

// The first word of a line is a verb, such as "crash", or the name of a header line, such as "servers".
// This file joins the tables of both. The parser, the help texts and the suggestions for misspelled words
// all use these tables.

// VerbInfo describes an action or a header line, for help, completion and reference pages.
type VerbInfo struct {
	Name     string   // the first word, as in [Action.Verb]
	Usage    string   // the whole line, with placeholders in capitals
	Help     string   // one sentence
	Examples []string // lines that parse; at least one

	synonyms []string // the parser refuses these words, but suggests Name
	traits   Traits   // of all its actions

	// style tells package spelling what follows the first word. The default is names and amounts.
	style spelling.Style

	// An action has read, a setting has field, and the lines of [Given] have neither.
	read  func(arguments) action // reads the standard form of the words after the verb
	field settingField
}

// likeExamples returns the examples for an error: like `cut s1 s2` or `cut s1 -> s2`.
func (v *VerbInfo) likeExamples() string {
	quoted := make([]string, len(v.Examples))
	for i, ex := range v.Examples {
		quoted[i] = "`" + ex + "`"
	}
	return "like " + words.Join(quoted, "or")
}

// takes returns the error text for missing or wrong arguments.
func (v *VerbInfo) takes(what string) string {
	return "`" + v.Name + "` takes " + what + ", " + v.likeExamples()
}

// verbs is the table of all actions, by name. The file of each subject has its part.
var verbs []VerbInfo

// readWhen reads the table, so an initializer would be a cycle.
func init() {
	verbs = slices.Concat(serverVerbs, linkVerbs, messageVerbs, diskVerbs, assumptionVerbs, memberVerbs, clientVerbs,
		readVerbs, ruleVerbs, noteVerbs, stagingVerbs, taskVerbs, conditionVerbs)
	slices.SortFunc(verbs, func(a, b VerbInfo) int { return strings.Compare(a.Name, b.Name) })
}

// headers is the table of all header lines.
var headers = slices.Concat(settings, givenHeaders)

// Verbs returns a copy of the table of actions, sorted by name.
func Verbs() []VerbInfo { return cloneInfos(verbs) }

// Headers returns a copy of the table of header lines, in the order of a saved scenario. It omits
// the lines of [Given], which have no flags.
func Headers() []VerbInfo { return cloneInfos(settings) }

// HeaderMeant returns the name of the header line for a synonym, such as "for" for "duration".
// It returns "" if there is none.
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

// lookup returns the entry with a name, or nil.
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

// unknownVerb returns the error text for a word in the place of a verb.
func unknownVerb(word string) string {
	if word == "at" {
		return "an action belongs here, without a time of its own, like `crash s1`"
	}
	if lookup(headers, word) != nil {
		return "that setting cannot change during a run: it belongs above the first `at` line"
	}
	if m := suggestName(word, verbs); m != "" {
		return "no action has that name; did you mean `" + m + "`?"
	}
	return "no action has that name; there are " + words.Join(names(verbs), "and")
}

// unknownHeader returns the error text for a word in the place of a header line's name.
func unknownHeader(word string, line string) string {
	if lookup(verbs, word) != nil {
		return "an action needs its time: write `at 1s " + shorten(line) + "`"
	}
	if isTime(word) {
		return "a step starts with `at`: write `at " + shorten(line) + "`"
	}
	if m := suggestName(word, headers); m != "" {
		return "no header line starts like that; did you mean `" + m + "`?"
	}
	if m := suggestName(word, verbs); m != "" {
		return "no line starts like that; did you mean the action `" + m + "`, with its time in front: `at 1s " + m + " ...`?"
	}
	return "no header line starts like that; there are " + words.Join(names(headers), "and") +
		", and after them lines like `at 1.5s crash s1`"
}
