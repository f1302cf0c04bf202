package script

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/internal/words"
)

// The first word of a line is a verb, such as "crash", or the name of a header line, such as "servers".
// This file has the tables of both. The parser, the help texts and the suggestions for misspelled words
// all use these tables.

// VerbInfo describes an action or a header line, for help, completion and reference pages.
type VerbInfo struct {
	Name     string   // the first word, as in [Action.Verb]
	Usage    string   // the whole line, with placeholders in capitals
	Help     string   // one sentence
	Examples []string // lines that parse; at least one

	synonyms []string // the parser refuses these words, but suggests Name
	traits   Traits   // of all its actions
	// read reads the arguments of an action. It is nil for a header line.
	read func(*parser) (action, *Error)
	// standard rewrites the arguments in their standard form. It is nil for arguments that
	// are names and amounts.
	standard func(s *standardizer, arguments []piece) *Error
}

// verbs is the table of all actions, by name. The file of each subject has its part.
var verbs []VerbInfo

// The parser of "when" reads the table, so an initializer would be a cycle.
func init() {
	verbs = slices.Concat(serverVerbs, linkVerbs, messageVerbs, diskVerbs, assumptionVerbs, memberVerbs, clientVerbs,
		readVerbs, ruleVerbs, noteVerbs, stagingVerbs, taskVerbs, conditionVerbs)
	slices.SortFunc(verbs, func(a, b VerbInfo) int { return strings.Compare(a.Name, b.Name) })
}

// headers is the table of all header lines.
var headers = slices.Concat(settings, givenHeaders)

// settings are the header lines with one value, which a flag can also set.
var settings = []VerbInfo{
	{Name: "servers", Usage: "servers N", Help: "How many servers there are, 1 to 25.",
		Examples: []string{"servers 5"}, synonyms: []string{"nodes", "peers", "cluster", "size"}},
	{Name: "clients", Usage: "clients N", Help: "How many clients there are, 0 to 100.",
		Examples: []string{"clients 3"}},
	{Name: "seed", Usage: "seed N", Help: "The seed of all random numbers.",
		Examples: []string{"seed 42"}, synonyms: []string{"random"}, standard: (*standardizer).rewriteNumber},
	{Name: "latency", Usage: "latency RANGE", Help: "How long messages travel.",
		Examples: []string{"latency 1ms..10ms", "latency 5ms"}, synonyms: []string{"delay", "jitter"}},
	{Name: "loss", Usage: "loss PERCENT", Help: "The percentage of messages that are lost.",
		Examples: []string{"loss 5%"}, synonyms: []string{"unreliable"}},
	{Name: "duplicate", Usage: "duplicate PERCENT", Help: "The percentage of messages that arrive twice.",
		Examples: []string{"duplicate 1%"}, synonyms: []string{"dup", "duplication"}},
	{Name: "reorder", Usage: "reorder PERCENT", Help: "The percentage of messages that are delayed and overtaken.",
		Examples: []string{"reorder 1%"}, synonyms: []string{"reordering"}},
	{Name: "bandwidth", Usage: "bandwidth RATE|unlimited", Help: "The bits per second on each link between servers; further messages queue up.",
		Examples: []string{"bandwidth 10Mbit", "bandwidth unlimited"}, synonyms: []string{"throughput", "rate"}},
	{Name: "disk", Usage: "disk DURATION", Help: "How long a durable write takes.",
		Examples: []string{"disk 200us"}, synonyms: []string{"fsync"}},
	{Name: "for", Usage: "for DURATION", Help: "How long the run lasts; 0 sets no end.",
		Examples: []string{"for 30s"}, synonyms: []string{"duration", "length", "until", "time"}},
	{Name: "without", Usage: "without RULE...", Help: "Which rules of the algorithm are switched off, or none.",
		Examples: []string{"without election-restriction"}, synonyms: []string{"disable"}},
	{Name: "bug", Usage: "bug NAME|none", Help: "Which seeded bug the code has: one rule is off, and nothing says which.",
		Examples: []string{"bug perch", "bug none"}, synonyms: []string{"mistake"}},
	{Name: "workload", Usage: "workload append|mixed|none", Help: "The operations that idle clients start.",
		Examples: []string{"workload mixed"}, synonyms: []string{"load"}},
	{Name: "keys", Usage: "keys N", Help: "The number of keys in the workload, 1 to 10000.",
		Examples: []string{"keys 16"}, standard: (*standardizer).rewriteNumber},
	{Name: "faults", Usage: "faults crash,partition,pause,disk,clock", Help: "Which random faults happen; or none.",
		Examples: []string{"faults crash,partition", "faults none"}, synonyms: []string{"chaos", "nemesis"}},
	{Name: "heartbeat", Usage: "heartbeat DURATION", Help: "The interval between a leader's heartbeats.",
		Examples: []string{"heartbeat 50ms"}},
	{Name: "election", Usage: "election RANGE", Help: "How long a server waits for a leader before it asks for votes.",
		Examples: []string{"election 150ms..300ms"}},
	{Name: "snapshot", Usage: "snapshot BYTES|none", Help: "The log size, in bytes, at which a server makes a snapshot and compacts its log.",
		Examples: []string{"snapshot 1000", "snapshot none"}, synonyms: []string{"compact", "compaction"}, standard: (*standardizer).rewriteNumber},
	{Name: "sessions", Usage: "sessions N|registered|implicit", Help: "Clients register sessions, and servers keep the N most recently used. Implicit sessions never expire.",
		Examples: []string{"sessions 3", "sessions registered", "sessions implicit"}, synonyms: []string{"session", "register"}},
	{Name: "window", Usage: "window N", Help: "How many operations a client has outstanding at most, 1 to 16.",
		Examples: []string{"window 4"}, synonyms: []string{"outstanding", "pipeline"}},
	{Name: "uncommitted", Usage: "uncommitted BYTES|default", Help: "The limit of a leader's uncommitted bytes; above it, the leader refuses clients as busy.",
		Examples: []string{"uncommitted 200", "uncommitted default"}, synonyms: []string{"busy", "backpressure"}, standard: (*standardizer).rewriteNumber},
	{Name: "reads", Usage: "reads log|index|lease", Help: "How servers answer a Get: by an entry in the log, by asking a majority, or by a lease.",
		Examples: []string{"reads index", "reads lease"}, synonyms: []string{"readindex", "lease"}},
}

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
		out[i].read, out[i].standard = nil, nil // reflect.DeepEqual cannot compare functions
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

// likeExamples returns the examples for an error: like `cut s1 s2` or `cut s1 -> s2`.
func (v *VerbInfo) likeExamples() string {
	quoted := make([]string, len(v.Examples))
	for i, ex := range v.Examples {
		quoted[i] = "`" + ex + "`"
	}
	return "like " + words.Join(quoted, "or")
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

// shorten returns the beginning of a line for an error, with single blanks.
func shorten(line string) string { return truncate(strings.Join(strings.Fields(line), " ")) }
