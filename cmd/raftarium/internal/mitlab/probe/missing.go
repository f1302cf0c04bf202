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

// If the probe does not find a field that the judge needs, it warns the student. The warning lists the fields of
// the struct that could be meant, so that the student can name the right one with --field.

// neededField describes a field that the judge reads.
type neededField struct {
	meaning       string // its name for --field
	field         job.Field
	readableTypes string // for the student: the types that the probe can read
	// hints are regular expressions for usual parts of its name. A name that matches more of them is a better guess.
	hints []string
}

// The texts for readableTypes.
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

// missingField is a meaning for which a struct type has no field.
type missingField struct {
	in      reflect.Type
	meaning string
}

// require reports whether a struct type has a needed field. If not, it warns once. The caller holds mu.
func require(t reflect.Type, need neededField) bool {
	if layoutOf(t).has(need.field) {
		return true
	}
	missing := missingField{t, need.meaning}
	if !structs.reported[missing] && t.Kind() == reflect.Struct {
		structs.reported[missing] = true
		text, mappings := need.advice(t)
		warn(job.NotJudged, text, mappings...)
	}
	return false
}

// requireState warns of the fields that a Raft lacks. It omits lastIncludedIndex, which is needed only after a
// snapshot. The caller holds mu.
func requireState(raft reflect.Type) {
	for _, need := range []neededField{needTerm, needVote, needRole, needCommit, needLog} {
		require(raft, need)
	}
}

// mostCandidates limits the number of fields that a warning lists.
const mostCandidates = 5

// advice returns the warning for a struct type that lacks the field. Its text continues the words "not judged:".
// mappings has a value of --field for each field that the text proposes. The caller holds mu.
func (need neededField) advice(t reflect.Type) (text string, mappings []string) {
	unused := unusedFields(t, need.field)
	text = fmt.Sprintf("checks that need %s, because ", need.meaning)

	// Some fields have the right type, but an unusual name.
	if candidates := need.candidates(unused); len(candidates) > 0 {
		listed := candidates[:min(len(candidates), mostCandidates)]
		for _, name := range listed {
			mappings = append(mappings, job.Mapping{Meaning: need.meaning, Name: name}.String())
		}
		list := strings.Join(listed, ", ")
		if len(candidates) > mostCandidates {
			list += fmt.Sprintf(" and %d more", len(candidates)-mostCandidates)
		}
		return text + fmt.Sprintf("lab cannot tell which field of %s this is.\n  These could fit: %s.", t.Name(), list), mappings
	}

	// A field has the right name, but a type that the probe cannot read.
	for _, f := range unused {
		if !need.field.Matches(f.name()) {
			continue
		}
		if entry := entryType(f.typ); need.field == job.Log && entry != nil {
			return needEntryTerm.advice(entry) // the log is fine, but the term of its entries was not found
		}
		return text + fmt.Sprintf("%s.%s has the type %s.\n  lab can read only %s, so --field does not help.", t.Name(), f.path, f.typ, need.readableTypes), nil
	}

	return text + fmt.Sprintf("%s has no field that could fit.\n  lab can read only %s, so --field does not help.", t.Name(), need.readableTypes), nil
}

// entryType returns the element of a slice of structs, or nil for another type.
func entryType(t reflect.Type) reflect.Type {
	if t.Kind() != reflect.Slice || pointee(t.Elem()).Kind() != reflect.Struct {
		return nil
	}
	return pointee(t.Elem())
}

// candidates returns the paths of those fields whose type fits, with the best guess first. The caller holds mu.
func (need neededField) candidates(fields []namedField) (paths []string) {
	fields = slices.DeleteFunc(slices.Clone(fields), func(f namedField) bool { return !need.accepts(f.typ) })
	slices.SortStableFunc(fields, func(a, b namedField) int { return cmp.Compare(need.score(b), need.score(a)) })
	for _, f := range fields {
		paths = append(paths, f.path)
	}
	return paths
}

// accepts reports whether a field of a type could be the needed one. The caller holds mu.
func (need neededField) accepts(t reflect.Type) bool {
	if need.field == job.Role && t.Kind() != reflect.String && len(student.roles) == 0 {
		return false // without constants, a number names no role
	}
	return typeFits(need.field, t) && t.PkgPath() != "time" // a time.Duration is an integer too
}

// score returns the number of hints that the path of a field matches.
func (need neededField) score(f namedField) (score int) {
	for _, hint := range need.hints {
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

// name returns the last part of the path.
func (f namedField) name() string { return f.path[strings.LastIndexByte(f.path, '.')+1:] }

// skeletonFields are the integers that the course's skeleton gives every Raft. They are never a needed field.
var skeletonFields = []string{"me", "dead"}

// fieldsOfSameKind returns the paths of those meanings that belong to the same kind of struct as f: a Raft, an
// entry or a message. A layout does not know the kind of its struct, so it also has guesses for the other kinds.
// This method relies on the order of the constants of job.Field.
func (l *layout) fieldsOfSameKind(f job.Field) [][]int {
	switch {
	case f < job.EntryTerm:
		return l[:job.EntryTerm]
	case f < job.MessageTerm:
		return l[job.EntryTerm:job.MessageTerm]
	}
	return l[job.MessageTerm:]
}

// unusedFields returns the fields of a struct type that have no meaning yet, including those of the student's
// structs within it. wanted is the field that the struct lacks. The caller holds mu.
func unusedFields(t reflect.Type, wanted job.Field) (list []namedField) {
	usedPaths := layoutOf(t).fieldsOfSameKind(wanted)

	// addFields adds the fields of outer, which is at outerPath within t. prefix is that path as names.
	var addFields func(outer reflect.Type, prefix string, outerPath []int)
	addFields = func(outer reflect.Type, prefix string, outerPath []int) {
		for field := range outer.Fields() {
			path := slices.Concat(outerPath, field.Index)
			used := slices.ContainsFunc(usedPaths, func(p []int) bool { return slices.Equal(p, path) })
			if used || slices.Contains(skeletonFields, field.Name) {
				continue
			}
			inner := pointee(field.Type)
			list = append(list, namedField{prefix + field.Name, inner})
			if isOwnStruct(inner, t) && len(path) < maxNesting {
				addFields(inner, prefix+field.Name+".", path)
			}
		}
	}
	addFields(t, "", nil)
	return list
}
