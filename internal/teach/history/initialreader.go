package history

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// initialReader reads the initial states of keys. A key starts empty unless the history says otherwise:
//
//	initial x 0
//	initial x 0 v1                 with a version
//	Initially, x = 0 and y is 1.   signs and filler words have no meaning
//
// An exam often gives the initial state as a bare "x = 0". The reader accepts such lines above the operations
// too, and says so in a note. Line numbers count from 1.
type initialReader struct {
	history *History
	keyless bool
}

const (
	initialWords = "initial initially init"
	fillerWords  = "is and value values of state"
)

// initialLine returns the line that gives a key its initial value, in backticks.
func initialLine(key, value string) string {
	quote := func(text string) string {
		if oneOf(text, fillerWords+" the") {
			return strconv.Quote(text)
		}
		return quoteIfNeeded(text)
	}
	if key == noKey {
		return "`initial " + quote(value) + "`"
	}
	return "`initial " + quote(key) + " " + quote(value) + "`"
}

// readInitial parses the words after "initial": keys, each with a value and an optional version.
func (r initialReader) readInitial(words []word) error {
	if n := len(words); n > 0 && !words[n-1].quoted { // drop a closing full stop
		words[n-1].text = strings.TrimSuffix(words[n-1].text, ".")
	}
	words = slices.DeleteFunc(words, func(w word) bool { return w.isAnyOf(fillerWords) || w == word{} })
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
		keyNamedV := len(words) > 1 && words[0].text == "v" // in "initial u 0 v 1", v is the next key
		if !keyNamedV {
			s.version, words = parseVersion(words)
		}

		if _, stated := r.history.initial[key]; stated {
			return fmt.Errorf("the key %s already has an initial value", quoteIfNeeded(key))
		}
		r.history.initial[key] = s
		if len(words) == 0 {
			return nil
		}
	}
}

// readKeylessInitial parses a keyless history's initial value, which may be named, as in "Initially, x = 0".
func (r initialReader) readKeylessInitial(words []word) error {
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("the") })
	if len(words) == 2 && isValueName(words[0].text) {
		words = words[1:]
	}
	if len(words) != 1 || len(r.history.initial) > 0 {
		return errors.New("a history without keys can have only one initial value: write it like `initial 0`")
	}
	r.history.initial[noKey] = state{words[0].value(), noVersion}
	return nil
}

// isValueName reports whether name can refer to a keyless history's single value.
func isValueName(name string) bool { return oneOf(name, "x v value register") }

// readAssignments takes initial values from the ignored lines. It runs after all operations are read, because "x = 0"
// is an initial value only if x is a key. A line such as "N = 3" stays ignored.
//
// Below the operations, "x = 0" could also be the final state, so it stays ignored too.
func (r initialReader) readAssignments(all []string) {
	var stillIgnored []int
	for _, number := range r.history.ignoredLines {
		states := r.assignedStates(all[number-1])
		if len(states) == 0 || number > r.history.Ops[0].Line {
			stillIgnored = append(stillIgnored, number)
			continue
		}
		maps.Copy(r.history.initial, states)
		r.history.noteReading("line %d is read as the initial state.", number)
	}
	r.history.ignoredLines = stillIgnored
}

// assignedStates returns the initial states that a line assigns to the history's keys. It returns nil if any of those
// keys is already initialized, needs a version, or is assigned "?".
func (r initialReader) assignedStates(line string) map[string]state {
	states := map[string]state{}
	for _, a := range parseAssignments(line) {
		key, used := r.keyNamed(a.name.text)
		if !used {
			continue // exams share initial values between several histories
		}
		_, stated := r.history.initial[key]
		if stated || r.history.versioned(key) || a.value.is("?") {
			return nil
		}
		states[key] = state{a.value.value(), noVersion}
	}
	return states
}

// keyNamed resolves a name in an assignment to a key, and reports whether the history uses that key.
func (r initialReader) keyNamed(name string) (key string, used bool) {
	if r.keyless && isValueName(name) {
		return noKey, true
	}
	return name, slices.Contains(r.history.Keys, name)
}

var (
	// mentionedValue matches "x = 0", "x = y = 0" or "x holds 0" in a sentence. It captures the names, the verb and the value.
	mentionedValue = regexp.MustCompile(`((?:[\pL\d_]+\s*:?=\s*)*[\pL\d_]+)\s*(:?=|\s(?:is|was|holds|contains|equals|has the value)\s)\s*("[^"]*"|-?[\pL\d]+)`)
	saysAtFirst    = regexp.MustCompile(`(?i)\b(at first|beginning|start|before|initial)`)
)

// mentionedStates returns the values that an ignored line may give to the history's keys, as in "Let x = 0".
func (r initialReader) mentionedStates(line string) map[string]state {
	states := map[string]state{}
	for _, match := range mentionedValue.FindAllStringSubmatch(line, -1) {
		names, _ := split(match[1])
		values, _ := split(match[3])
		isValue := strings.HasSuffix(match[2], "=") || isDigits(match[3]) || saysAtFirst.MatchString(line) // unlike "x is shared"
		for _, name := range names {
			if key, used := r.keyNamed(name.text); used && isValue {
				states[key] = state{value: wordAt(values, 0).value()}
			}
		}
	}
	return states
}

// addInitialAlternative adds the reading in which the ignored lines give the initial values that they mention.
func addInitialAlternative(h *History, lines []string) {
	r := initialReader{history: h, keyless: h.Keys[0] == noKey}
	initial := map[string]state{}
	firstLine, example := 0, ""
	for _, number := range h.ignoredLines {
		if isQuestion(lines[number-1]) {
			continue
		}
		states := r.mentionedStates(lines[number-1])
		for _, key := range slices.Sorted(maps.Keys(states)) {
			s := states[key]
			if _, stated := h.initial[key]; stated && number > h.Ops[0].Line {
				continue // it's the final state
			}
			if s.value != "" && h.versioned(key) {
				s.version = 1
			}
			initial[key] = s
			if firstLine == 0 {
				firstLine, example = number, initialLine(key, s.value)
			}
		}
	}
	if firstLine != 0 {
		advice := "If it states the initial value, write it like " + example + ". Otherwise begin it with #."
		addAlternative(h, firstLine, advice, func(other *History) { maps.Copy(other.initial, initial) })
	}
}

type assignment struct{ name, value word }

// parseAssignments returns nil unless a line has only assignments. split drops the equals signs, so we count them to
// tell the two forms apart:
//
//	x = 0 and y = 1   two words for each sign, not counting "and"
//	x = y = 0         one name for each sign, and one value
func parseAssignments(line string) (list []assignment) {
	words, closed := split(strings.TrimSuffix(strings.TrimSpace(line), "."))
	if !closed {
		return nil
	}
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("and") || w.isAnyOf(initialWords) })

	switch signs := strings.Count(line, "="); len(words) {
	case 2 * signs:
		for pair := range slices.Chunk(words, 2) {
			list = append(list, assignment{name: pair[0], value: pair[1]})
		}
	case signs + 1:
		for _, name := range words[:signs] {
			list = append(list, assignment{name: name, value: words[signs]})
		}
	}
	return list
}

// isChainedAssignment reports whether a line is like "Initially x = y = 0".
func isChainedAssignment(line string) bool {
	const otherWords = 2 // "Initially" and the value
	words, _ := split(line)
	names := len(parseAssignments(line))
	return names > 1 && len(words) == names+otherWords
}
