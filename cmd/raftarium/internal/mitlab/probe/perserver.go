package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Most leaders keep matchIndex in a slice of integers. Others use a map, or a struct for each peer, as etcd does. We need
// it in all these forms, because it shows what the leader has taken from a reply.

// holdsMatchIndexes reports whether t is a slice or a map of either integers or peer structs. The caller holds mu.
func holdsMatchIndexes(t reflect.Type) bool {
	isMapByID := t.Kind() == reflect.Map && isInteger(t.Key())
	isPerServer := t.Kind() == reflect.Slice || isMapByID
	return isPerServer && (isInteger(t.Elem()) || matchField(t.Elem()) != nil)
}

// findRenamedMatch returns the path to a Raft's matchIndex if no field has a usual name for it, or nil. It's either in the
// peer structs, or the only other field of nextIndex's type. The caller holds mu.
func findRenamedMatch(raft reflect.Type) []int {
	if path := findField(raft, holdsPeerStructs); path != nil {
		return path
	}
	next := locate(raft, job.Next)
	if next == nil {
		return nil
	}
	nextField := raft.FieldByIndex(next)
	path := findField(raft, func(field reflect.StructField) []int {
		if field.Type == nextField.Type && field.Name != nextField.Name {
			return field.Index
		}
		return nil
	})
	structs.guessedMatch[raft] = path != nil
	return path
}

// recordGuessedMatch records a job.GuessedMatchRemark if the Raft needs one. The caller holds mu.
func recordGuessedMatch(server int, raft reflect.Type) {
	if layoutOf(raft).has(job.Match) && structs.guessedMatch[raft] { // layoutOf makes the guess
		emit(tape.Event{Kind: tape.Remark, Server: server, Text: job.GuessedMatchRemark})
	}
}

// holdsPeerStructs is a matcher for a slice or a map of peer structs, whatever its name. The caller holds mu.
func holdsPeerStructs(field reflect.StructField) []int {
	if t := pointee(field.Type); holdsMatchIndexes(t) && !isInteger(t.Elem()) {
		return field.Index
	}
	return nil
}

// matchField returns the path to matchIndex in a struct that describes one peer, or nil for any other type. A struct with
// a term is more likely to be a queued reply. The caller holds mu.
func matchField(t reflect.Type) (path []int) {
	t = pointee(t)
	if t.Kind() != reflect.Struct || layoutOf(t).has(job.MessageTerm) {
		return nil
	}
	for field := range t.Fields() {
		if isInteger(field.Type) && job.Match.Matches(field.Name) {
			return field.Index
		}
	}
	return nil
}

// perServer reads nextIndex or matchIndex. It returns nil unless v is a slice with one element for each server, or a map
// whose keys are server IDs. The caller holds mu.
func perServer(v reflect.Value, servers int) []int {
	hasWrongLength := v.Kind() == reflect.Slice && v.Len() != servers
	if !v.IsValid() || hasWrongLength {
		return nil
	}
	list := make([]int, servers)
	if v.Kind() == reflect.Slice {
		for id := range list {
			list[id] = readIndex(v.Index(id))
		}
		return list
	}

	for key, element := range v.Seq2() {
		id := readInt(key)
		if id < 0 || id >= servers {
			return nil
		}
		list[id] = readIndex(element)
	}
	return list
}

// readIndex reads an integer, or the matchIndex of a peer struct. A nil peer reads as 0, like a key that a map lacks. The
// caller holds mu.
func readIndex(element reflect.Value) int {
	if index := readInt(element); index != tape.Unknown {
		return index
	}
	t := element.Type()
	if structs.matchFields[t] == nil {
		structs.matchFields[t] = matchField(t)
	}
	if field := fieldAt(element, structs.matchFields[t]); field.IsValid() {
		return readInt(field)
	}
	return 0
}
