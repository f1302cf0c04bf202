package probe

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If the probe can't find a field that the checkers need, it warns the student and lists the likely candidates, so that
// they can pick the right one with --field.

// neededField describes a field that the checkers read.
type neededField struct {
	meaning       string // its name for --field
	field         job.Field
	readableTypes string // tells the student which types the probe can read
	// hints are regexps for common parts of its name. The more a name matches, the better the guess.
	hints []string
}

// Common values for readableTypes.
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

// missingField identifies a needed field that a struct type lacks.
type missingField struct {
	in      reflect.Type
	meaning string
}

// require reports whether t has the needed field, and warns once if it doesn't. The caller holds mu.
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

// requireState warns about missing Raft fields, except lastIncludedIndex, which is needed only after a snapshot. The
// caller holds mu.
func requireState(raft reflect.Type) {
	for _, need := range []neededField{needTerm, needVote, needRole, needCommit, needLog} {
		require(raft, need)
	}
}

// requireRoleConstants warns if the Raft's role field holds a number that no constants explain. The caller holds mu.
func requireRoleConstants(role reflect.Value) {
	if len(student.roles) == 0 && readInt(unwrapAtomicValue(role)) != tape.Unknown {
		warn(job.NotJudged, "checks that need the field \"role\", because `lab` can't tell which number stands for which role.\n"+
			"  Declare constants named Follower, Candidate and Leader for these numbers, outside any function.")
	}
}

// mostCandidates limits the number of fields that a warning lists.
const mostCandidates = 5

// advice returns the warning for when t lacks the field, worded to follow "not judged:". mappings holds a --field value
// for each suggested field. The caller holds mu.
func (need neededField) advice(t reflect.Type) (text string, mappings []string) {
	unused := unusedFields(t, need.field)
	text = fmt.Sprintf("checks that need the field %q, because ", need.meaning)

	// The student has named a field with --field, so other fields are of no interest.
	if i := slices.IndexFunc(unused, need.isMappedTo); i >= 0 {
		return need.adviceOnType(t, unused[i])
	}
	namesake := slices.IndexFunc(unused, func(f namedField) bool { return need.field.Matches(f.name()) && !need.accepts(f.typ) })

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

		text += fmt.Sprintf("`lab` can't tell which field of %s has that meaning.", t.Name())
		if namesake >= 0 {
			text += "\n  " + need.describeType(t, unused[namesake])
		}
		return text + fmt.Sprintf("\n  These fields could fit: %s.", list), mappings
	}

	if namesake >= 0 {
		return need.adviceOnType(t, unused[namesake])
	}
	return text + fmt.Sprintf("%s has no field that could fit.\n  `lab` can read only %s, so --field won't help.", t.Name(), need.readableTypes), nil
}

// isMappedTo reports whether --field gives f the needed meaning, although the probe can't read its type. The caller
// holds mu.
func (need neededField) isMappedTo(f namedField) bool {
	namesField := func(m job.Mapping) bool {
		return m.Meaning == need.meaning && strings.HasSuffix("."+f.path, "."+m.Name)
	}
	return slices.ContainsFunc(thisJob.Fields, namesField) && !need.accepts(f.typ)
}

// adviceOnType is advice for when f is the needed field of t, but has a type that the probe can't read. The caller
// holds mu.
func (need neededField) adviceOnType(t reflect.Type, f namedField) (text string, mappings []string) {
	if entry := entryType(f.typ); need.field == job.Log && entry != nil {
		return needEntryTerm.advice(entry) // the log is fine, but its entries' term field wasn't found
	}
	return fmt.Sprintf("checks that need the field %q, because your field has a type that `lab` can't read. --field won't help.\n  %s", need.meaning, need.describeType(t, f)), nil
}

func (need neededField) describeType(t reflect.Type, f namedField) string {
	return fmt.Sprintf("%s.%s has the type %s, but `lab` can read only %s.", t.Name(), f.path, f.typ, need.readableTypes)
}

// entryType returns the element type if t is a slice of structs, or nil.
func entryType(t reflect.Type) reflect.Type {
	if t.Kind() != reflect.Slice || pointee(t.Elem()).Kind() != reflect.Struct {
		return nil
	}
	return pointee(t.Elem())
}

// candidates returns the paths of the fields whose type fits, best guess first. The caller holds mu.
func (need neededField) candidates(fields []namedField) (paths []string) {
	fields = slices.DeleteFunc(slices.Clone(fields), func(f namedField) bool { return !need.accepts(f.typ) })
	slices.SortStableFunc(fields, func(a, b namedField) int { return cmp.Compare(need.score(b), need.score(a)) })
	for _, f := range fields {
		paths = append(paths, f.path)
	}
	return paths
}

// accepts reports whether the needed field could have type t. The caller holds mu.
func (need neededField) accepts(t reflect.Type) bool {
	if need.field == job.Role && t.Kind() != reflect.String && len(student.roles) == 0 {
		return false // a numeric role is meaningless without constants
	}
	return typeFits(need.field, t) && t.PkgPath() != "time" // a time.Duration is an integer too
}

// score counts the hints that f's path matches.
func (need neededField) score(f namedField) (score int) {
	for _, hint := range need.hints {
		if regexp.MustCompile("(?i)" + hint).MatchString(f.path) {
			score++
		}
	}
	return score
}

// namedField is a struct field, possibly nested.
type namedField struct {
	path string       // in --field syntax, like Previous.Index
	typ  reflect.Type // dereferenced
}

// name returns the last part of the path.
func (f namedField) name() string { return f.path[strings.LastIndexByte(f.path, '.')+1:] }

// skeletonFields are the integers that the course's skeleton gives every Raft. They are never a needed field.
var skeletonFields = []string{"me", "dead"}

// fieldsOfSameKind returns the paths for the fields that belong to the same kind of struct as f: Raft, entry or
// message. A layout doesn't know which kind it describes, so it holds guesses for all three. This relies on the order
// of the job.Field constants.
func (l *layout) fieldsOfSameKind(f job.Field) [][]int {
	switch {
	case f < job.EntryTerm:
		return l[:job.EntryTerm]
	case f < job.MessageTerm:
		return l[job.EntryTerm:job.MessageTerm]
	}
	return l[job.MessageTerm:]
}

// unusedFields returns the fields of t, and of the student's structs nested in it, that haven't been assigned a
// meaning. wanted is the missing field. The caller holds mu.
func unusedFields(t reflect.Type, wanted job.Field) (list []namedField) {
	usedPaths := layoutOf(t).fieldsOfSameKind(wanted)

	// addFields adds the fields of outer, which is at outerPath within t. prefix is the same path in dotted form.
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
