package job

import (
	"regexp"
	"strings"
	"sync"
)

// Field identifies what a student's struct field means.
type Field int

// The server, entry and message fields. OK is a reply's voteGranted or success, Base is lastIncludedIndex, and Fields
// is the number of fields. For each field before Tracked, the probe keeps one assignment site per server.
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

// IsTracked reports whether the probe records where f is assigned. Next and Match are tracked per peer.
func (f Field) IsTracked() bool { return f < Tracked || f == Next || f == Match }

// patterns matches each field's conventional names, lower-cased and without underscores.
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

// Matches reports whether name is a conventional name for f.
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
