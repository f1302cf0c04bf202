package job

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The meanings of a reply's result field.
const (
	VoteGranted = "voteGranted"
	Success     = "success"
)

// meanings holds the names that --field accepts. Where possible, they come from Figures 2 and 13.
var meanings = map[string]Field{
	"currentTerm": Term, "votedFor": Vote, "role": Role, "log": Log, "commitIndex": Commit, "lastApplied": Applied,
	"lastIncludedIndex": Base, "nextIndex": Next, "matchIndex": Match, "entryTerm": EntryTerm, "command": Command,
	"term": MessageTerm, "prevLogIndex": MessageIndex, "prevLogTerm": MessageIndexTerm, "entries": Log, "leaderCommit": MessageCommit,
	VoteGranted: OK, Success: OK,
}

// Mapping assigns a meaning to an unconventionally named field.
type Mapping struct {
	Meaning string
	Name    string // dotted if nested, like Previous.Index
	Value   string // for a result field, the value that means yes
}

// ParseMapping parses MEANING=NAME[:VALUE].
func ParseMapping(text string) (Mapping, error) {
	meaning, rest, _ := strings.Cut(text, "=")
	name, value, hasValue := strings.Cut(rest, ":")
	switch f, known := meanings[meaning]; {
	case !known || name == "":
		return Mapping{}, fmt.Errorf("found %q, but expected the usual name and then your field's name, like log=diary, prevLogIndex=Previous.Index or success=Err:OK; the usual names are %s",
			text, strings.Join(slices.Sorted(maps.Keys(meanings)), ", "))
	case f != OK && hasValue:
		return Mapping{}, fmt.Errorf("found %q, but only %s and %s take a value after a colon", text, VoteGranted, Success)
	case f == OK && !hasValue:
		value = "true"
	}
	return Mapping{meaning, name, value}, nil
}

// Field returns the Field for m.Meaning.
func (m Mapping) Field() Field { return meanings[m.Meaning] }

// Path splits m.Name into its components.
func (m Mapping) Path() []string { return strings.Split(m.Name, ".") }

// String formats m in ParseMapping's syntax.
func (m Mapping) String() string {
	if m.Field() != OK || m.Value == "true" {
		return m.Meaning + "=" + m.Name
	}
	return m.Meaning + "=" + m.Name + ":" + m.Value
}
