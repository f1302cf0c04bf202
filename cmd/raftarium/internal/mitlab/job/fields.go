package job

import (
	"regexp"
	"strings"
	"sync"
)

// Field is the meaning of a struct field.
type Field int

// The fields of a server, of an entry and of a message. A server has one source location for the
// assignments to each field before Tracked.
const (
	Term Field = iota
	Vote
	Role
	Log
	Commit
	OK
	Base
	Applied
	Next
	Match
	EntryTerm
	EntryIndex
	Command
	MessageTerm
	MessageIndex
	MessageIndexTerm
	MessageCommit
	PreVote
	Fields

	Tracked = Base
)

// IsTracked reports whether the probe notes the source locations of assignments to the field. For Next, it notes one
// for each peer.
func (f Field) IsTracked() bool { return f < Tracked || f == Next }

// patterns has the usual names of each field, in lower case and without underscores.
var patterns = sync.OnceValue(func() (list [Fields]*regexp.Regexp) {
	const index, last = `(index|idx)`, `(candidate|leader)?(prev?|previous|last)(included?|snapshot)?(log)?(entry)?`
	for f, p := range [Fields]string{
		Term:             `(cur|curr|current)?term`,
		Vote:             `voted?(for|to)(id)?`,
		Role:             `(server|node|peer|raft|my|cur|curr|current)?(state|role|status|identity)`,
		Log:              `(raft)?logs?|(log)?entr(ies|ys)|logentry|loglist`,
		Commit:           `(last)?commit(t?ed)?` + index + `?`,
		OK:               `(is)?(vote)?grant(ed)?|(is)?succe(ss|eded|ssful)|ok|accept(ed)?`,
		Base:             `(last)?(included?|snap(shot)?(last)?(included)?)(log)?` + index + `|(log)?(base|offset)` + index + `?|index0`,
		Applied:          `(last)?appl(y|ied)` + index + `?`,
		Next:             `next(index|idx|indexe?s|indices)?`,
		Match:            `match(ed)?(index|idx|indexe?s|indices)?`,
		EntryTerm:        `(log|entry|command)?term(received)?`,
		EntryIndex:       `(log|entry)?` + index,
		Command:          `(log)?(command|cmd|data|op|value|content)`,
		MessageTerm:      `(leader|candidate|follower|reply|resp|response|cur|curr|current)?term`,
		MessageIndex:     last + index,
		MessageIndexTerm: last + `term`,
		MessageCommit:    `(leader)?commit(t?ed)?` + index + `?`,
		PreVote:          `(is)?pre(vote|election)?`,
	} {
		list[f] = regexp.MustCompile("^(" + p + ")$")
	}
	return list
})

// Matches reports whether a name is usual for the field.
func (f Field) Matches(name string) bool {
	return patterns()[f].MatchString(strings.ToLower(strings.ReplaceAll(name, "_", "")))
}

// RoleOf returns the role that a name like StateLeader denotes: 0 for a follower, 1 for a
// candidate and 2 for a leader.
func RoleOf(name string) (role int, ok bool) {
	name = strings.ToLower(name)
	for _, filler := range []string{"_", "state", "role", "status", "raft", "server", "node", "peer"} {
		name = strings.ReplaceAll(name, filler, "")
	}
	role, ok = map[string]int{"follower": 0, "candidate": 1, "leader": 2}[name]
	return role, ok
}
