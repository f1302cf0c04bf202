package history

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A key starts empty unless the history says otherwise. The explicit form is "initial x 0", but an exam
// more often writes "Initially, x = 0" or only "x = 0". This file reads these forms, and adds a note
// whenever it has to guess.

const initialWords = "initial initially init"

// readInitial reads the words after "initial": keys, each with a value and perhaps a version.
func (r *reader) readInitial(words []word) error {
	if n := len(words); n > 0 && !words[n-1].quoted { // the end of a sentence
		words[n-1].text = strings.TrimSuffix(words[n-1].text, ".")
	}
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("is and value values of state") || w == word{} })
	if r.keyless {
		return r.readKeylessInitial(words)
	}
	for {
		if len(words) < 2 {
			return errors.New("write an initial value like `initial x 0`, or with a version like `initial x 0 v1`")
		}
		key := words[0].text
		s := state{words[1].value(), noVersion}
		words = words[2:]
		keyNamedV := len(words) > 1 && words[0].text == "v"
		if !keyNamedV {
			s.version, words = parseVersion(words)
		}
		if _, stated := r.initial[key]; stated {
			return fmt.Errorf("the key %s already has an initial value", quoteIfNeeded(key))
		}
		r.initial[key] = s
		if len(words) == 0 {
			return nil
		}
	}
}

// readKeylessInitial reads the initial value of a history without keys. The text may give the value a
// name, as in "Initially, x = 0".
func (r *reader) readKeylessInitial(words []word) error {
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("the") })
	if len(words) == 2 && isValueName(words[0].text) {
		words = words[1:]
	}
	if len(words) != 1 || len(r.initial) > 0 {
		return errors.New("a history without keys has one initial value: write it like `initial 0`")
	}
	r.initial[noKey] = state{words[0].value(), noVersion}
	return nil
}

// isValueName reports whether a word can name the only value of a history without keys.
func isValueName(name string) bool { return oneOf(name, "x v value register") }

// readAssignments takes lines such as "x = 0, y = 0" above the operations for initial values. A line stays
// ignored if it names no key of the history, such as "N = 3". So does one below the operations,
// which may be the final state.
func (r *reader) readAssignments(all []string) {
	r.ignoredLines = slices.DeleteFunc(r.ignoredLines, func(n int) bool {
		values := r.assignments(all[n-1])
		switch {
		case values == nil:
			if r.assignsToKey(all[n-1]) {
				r.noteReading("line %d is not read as the initial state. If it is one, write it like `initial x 0`.", n)
			}
			return false
		case n > r.Ops[0].Line && !r.assignsBelow:
			r.noteReading("line %d is below the operations, so it is not read as the initial state. If it is one, move it above them.", n)
			r.lateAssignment = n
			return false
		}
		maps.Copy(r.initial, values)
		r.noteReading("line %d is read as the initial state.", n)
		return true
	})
}

// addLateAssignmentAlternative adds the reading in which an assignment below the operations is the initial state.
func (h *History) addLateAssignmentAlternative(all []string, how reading) {
	if h.lateAssignment == 0 {
		return
	}
	how.assignsBelow = true
	if other, err := how.read(all); err == nil {
		other = resolvePunctuation(other, all, how)
		difference := fmt.Sprintf("with line %d as the initial state,", h.lateAssignment)
		h.alternatives = append(h.alternatives, alternative{other, difference, "This answer does not use that line."})
	}
}

// keyNamed returns the key that a name in an assignment stands for, and whether the history has it.
func (r *reader) keyNamed(name string) (key string, used bool) {
	if r.keyless && isValueName(name) {
		return noKey, true
	}
	return name, slices.Contains(r.Keys, name)
}

// assignsToKey reports whether a key stands before an equals sign, as in "Let x = 0".
func (r *reader) assignsToKey(line string) bool {
	parts := strings.Split(line, "=")
	return slices.ContainsFunc(parts[:len(parts)-1], func(part string) bool {
		words, _ := split(part)
		if len(words) == 0 {
			return false
		}
		_, used := r.keyNamed(words[len(words)-1].text)
		return used
	})
}

// assignedPairs returns each name and its value in a line such as "x = 0 and y = 1" or "x = y = 0", or nil.
func assignedPairs(line string) (pairs []word) {
	words, closed := split(strings.TrimSuffix(strings.TrimSpace(line), "."))
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("and") || w.is(initialWords) })
	signs := strings.Count(line, "=")
	switch {
	case !closed || signs == 0:
	case len(words) == 2*signs: // "x = 0 and y = 1"
		return words
	case len(words) == signs+1: // "x = y = 0"
		for _, name := range words[:signs] {
			pairs = append(pairs, name, words[signs])
		}
	}
	return pairs
}

// isChain reports whether a line gives one value to several names, as in "Initially x = y = 0".
func isChain(line string) bool {
	words, _ := split(line)
	return len(assignedPairs(line)) > 2 && len(words) == strings.Count(line, "=")+2
}

// assignments returns the initial states that a line assigns, or nil if it assigns none.
func (r *reader) assignments(line string) map[string]state {
	words := assignedPairs(line)
	if len(words) == 0 {
		return nil
	}
	values := map[string]state{}
	for pair := range slices.Chunk(words, 2) {
		key, used := r.keyNamed(pair[0].text)
		if !used {
			continue // an exam states the same initial values for all its histories
		}
		_, stated := r.initial[key]
		if stated || r.versioned(key) || pair[1].is("?") {
			return nil
		}
		values[key] = state{pair[1].value(), noVersion}
	}
	if len(values) == 0 {
		return nil
	}
	return values
}

// completeInitial checks the initial states against the operations, and gives each its version.
func (h *History) completeInitial() error {
	var keys []string
	for key := range h.initial {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	for _, key := range keys {
		s := h.initial[key]
		switch {
		case !slices.Contains(h.Keys, key):
			return fmt.Errorf("no operation uses the key %s, which has an initial value: write it like `initial %s 0`", quoteIfNeeded(key), quoteIfNeeded(h.Keys[0]))
		case s.version != noVersion:
		case s.value != "" && h.versioned(key):
			return fmt.Errorf("the key %[1]s has versions, so its initial value needs one: write it like `initial %[1]s %s v1`", quoteIfNeeded(key), quoteIfNeeded(s.value))
		default:
			h.initial[key] = state{value: s.value}
		}
	}
	return nil
}
