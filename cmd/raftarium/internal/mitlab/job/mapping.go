package job

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The meanings of the result of a reply.
const (
	VoteGranted = "voteGranted"
	Success     = "success"
)

// meanings has the names that --field accepts. They are those of Figures 2 and 13, where these have one.
var meanings = map[string]Field{
	"currentTerm": Term, "votedFor": Vote, "role": Role, "log": Log, "commitIndex": Commit, "lastApplied": Applied,
	"lastIncludedIndex": Base, "nextIndex": Next, "matchIndex": Match, "entryTerm": EntryTerm, "command": Command,
	"term": MessageTerm, "prevLogIndex": MessageIndex, "prevLogTerm": MessageIndexTerm, "entries": Log, "leaderCommit": MessageCommit,
	VoteGranted: OK, Success: OK,
}

// Mapping gives a meaning to a field with an unusual name.
type Mapping struct {
	Meaning string
	Name    string // a nested field has a name like Previous.Index
	Value   string // of a result: the value that means yes
}

// ParseMapping reads the form MEANING=NAME[:VALUE].
func ParseMapping(text string) (Mapping, error) {
	meaning, rest, _ := strings.Cut(text, "=")
	name, value, hasValue := strings.Cut(rest, ":")
	switch f, known := meanings[meaning]; {
	case !known || name == "":
		return Mapping{}, fmt.Errorf("found %q, but expected a meaning and your field, like log=diary, prevLogIndex=Previous.Index or success=Err:OK; the meanings are %s",
			text, strings.Join(slices.Sorted(maps.Keys(meanings)), ", "))
	case f != OK && hasValue:
		return Mapping{}, fmt.Errorf("found %q, but only %s and %s take a value", text, VoteGranted, Success)
	case f == OK && !hasValue:
		value = "true"
	}
	return Mapping{meaning, name, value}, nil
}

// Field returns the field of the meaning.
func (m Mapping) Field() Field { return meanings[m.Meaning] }

// Path returns the names of the fields that lead to the mapped one, and its own.
func (m Mapping) Path() []string { return strings.Split(m.Name, ".") }

// String returns the form of ParseMapping.
func (m Mapping) String() string {
	if m.Field() != OK || m.Value == "true" {
		return m.Meaning + "=" + m.Name
	}
	return m.Meaning + "=" + m.Name + ":" + m.Value
}
