package probe

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// neededField describes a field that the checks read.
type neededField struct {
	meaning       string // its name for --field
	field         job.Field
	readableTypes string // the types that the probe can read
	// hints are usual parts of its name. A field with more of them is a better guess.
	hints []string
}

const (
	anInteger = "an integer"
	aLog      = "a slice of structs that each have a term"
)

var (
	needTerm         = neededField{"currentTerm", job.Term, anInteger, []string{"term|epoch", "cur"}}
	needVote         = neededField{"votedFor", job.Vote, anInteger, []string{"vote|cho", "for|cand"}}
	needRole         = neededField{"role", job.Role, "a string, or an integer with constants like Leader", []string{"role|stat|mode"}}
	needCommit       = neededField{"commitIndex", job.Commit, anInteger, []string{"commit|cmt", "ind|idx"}}
	needLog          = neededField{"log", job.Log, aLog, []string{"log|entr"}}
	needBase         = neededField{"lastIncludedIndex", job.Base, anInteger, []string{"snap|includ", "off|base|first|start|compact|trim|cut", "ind|idx|off|base"}}
	needEntryTerm    = neededField{"entryTerm", job.EntryTerm, anInteger, []string{"term|epoch"}}
	needMessageTerm  = neededField{"term", job.MessageTerm, anInteger, []string{"term|epoch"}}
	needEntries      = neededField{"entries", job.Log, aLog, []string{"log|entr"}}
	needPrevLogIndex = neededField{"prevLogIndex", job.MessageIndex, anInteger, []string{"pre|last|before", "ind|idx"}}
	needLeaderCommit = neededField{"leaderCommit", job.MessageCommit, anInteger, []string{"commit|cmt"}}
)

type missingField struct {
	in      reflect.Type
	meaning string
}

var reportedLacks = map[missingField]bool{} // guarded by mu

// require reports whether a struct has a field. If not, it warns and says how to map the field. The
// caller holds mu.
func require(t reflect.Type, n neededField) bool {
	if layoutOf(t)[n.field] != nil {
		return true
	}
	if key := (missingField{t, n.meaning}); !reportedLacks[key] && t.Kind() == reflect.Struct {
		reportedLacks[key] = true
		text, candidates := n.advice(t)
		warn(job.NotJudged, text, candidates...)
	}
	return false
}

// requireState warns of the fields that a Raft lacks. It needs lastIncludedIndex only after a snapshot.
func requireState(raft reflect.Type) {
	for _, n := range []neededField{needTerm, needVote, needRole, needCommit, needLog} {
		require(raft, n)
	}
}

// mostCandidates limits the fields that an advice lists.
const mostCandidates = 5

// advice names a field that t lacks, and the fields that could be meant. It also returns these as mappings.
func (n neededField) advice(t reflect.Type) (text string, candidates []string) {
	fields := unusedFields(t, n.field)
	text = fmt.Sprintf("checks that need %s, because ", n.meaning)

	if names := n.candidates(fields); len(names) > 0 {
		listed := names[:min(len(names), mostCandidates)]
		for _, name := range listed {
			candidates = append(candidates, job.Mapping{Meaning: n.meaning, Name: name}.String())
		}
		list := strings.Join(listed, ", ")
		if len(names) > mostCandidates {
			list += fmt.Sprintf(" and %d more", len(names)-mostCandidates)
		}
		return text + fmt.Sprintf("lab cannot tell which field of %s this is.\n  These could fit: %s.", t.Name(), list), candidates
	}

	for _, f := range fields {
		if !n.field.Matches(f.name()) {
			continue
		}
		if entry := entryType(f.typ); n.field == job.Log && entry != nil {
			return needEntryTerm.advice(entry)
		}
		return text + fmt.Sprintf("%s.%s has the type %s.\n  lab can read only %s, so --field does not help.", t.Name(), f.path, f.typ, n.readableTypes), nil
	}
	return text + fmt.Sprintf("%s has no field that could fit.\n  lab can read only %s, so --field does not help.", t.Name(), n.readableTypes), nil
}

// entryType returns the element of a slice of structs, or nil for another type.
func entryType(t reflect.Type) reflect.Type {
	if t.Kind() != reflect.Slice || pointee(t.Elem()).Kind() != reflect.Struct {
		return nil
	}
	return pointee(t.Elem())
}

// candidates returns the paths of the fields whose type fits, with the best guess first.
func (n neededField) candidates(fields []namedField) (paths []string) {
	fields = slices.DeleteFunc(slices.Clone(fields), func(f namedField) bool { return !n.accepts(f.typ) })
	slices.SortStableFunc(fields, func(a, b namedField) int { return cmp.Compare(n.score(b), n.score(a)) })
	for _, f := range fields {
		paths = append(paths, f.path)
	}
	return paths
}

func (n neededField) accepts(t reflect.Type) bool {
	if n.field == job.Role && t.Kind() != reflect.String && len(roles) == 0 {
		return false // without constants, a number names no role
	}
	return typeFits(n.field, t) && t.PkgPath() != "time"
}

func (n neededField) score(f namedField) (score int) {
	for _, hint := range n.hints {
		if regexp.MustCompile("(?i)" + hint).MatchString(f.path) {
			score++
		}
	}
	return score
}

// namedField is a field of a struct, or of a struct within it.
type namedField struct {
	path string       // as --field takes it: Previous.Index
	typ  reflect.Type // without pointers
}

func (f namedField) name() string { return f.path[strings.LastIndexByte(f.path, '.')+1:] }

// skeletonFields are the numbers that the course gives every Raft.
var skeletonFields = []string{"me", "dead"}

// fieldsOfSameKind returns the paths of the fields that belong to the same kind of struct as f: a server, an
// entry or a message. A layout also has guesses for the other kinds.
func (l *layout) fieldsOfSameKind(f job.Field) [][]int {
	switch {
	case f < job.EntryTerm:
		return l[:job.EntryTerm]
	case f < job.MessageTerm:
		return l[job.EntryTerm:job.MessageTerm]
	}
	return l[job.MessageTerm:]
}

// unusedFields returns the fields of a struct that have no meaning yet, also those of the student's
// structs within it. wanted is the field that the struct lacks.
func unusedFields(t reflect.Type, wanted job.Field) (list []namedField) {
	const deepest = 3 // as in find
	known := layoutOf(t).fieldsOfSameKind(wanted)
	var add func(outer reflect.Type, prefix string, index []int)
	add = func(outer reflect.Type, prefix string, index []int) {
		for sf := range outer.Fields() {
			path := slices.Concat(index, sf.Index)
			used := slices.ContainsFunc(known, func(p []int) bool { return slices.Equal(p, path) })
			if used || slices.Contains(skeletonFields, sf.Name) {
				continue
			}
			inner := pointee(sf.Type)
			list = append(list, namedField{prefix + sf.Name, inner})

			ownStruct := inner.Kind() == reflect.Struct && inner.PkgPath() == t.PkgPath() && inner != t
			if ownStruct && len(path) < deepest {
				add(inner, prefix+sf.Name+".", path)
			}
		}
	}
	add(t, "", nil)
	return list
}
