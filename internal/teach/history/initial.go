package history

import (
	"maps"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// initialReader reads the initial states of keys. A key starts empty unless the history says otherwise:
//
//	initial x 0
//	initial x 0 v1   with a version
//	initial 0        without keys
//	x = y = 0        only above the operations, because below them it could be the final state
type initialReader struct {
	reading
	states     map[string]state // receives the results
	keys       map[string]keyUse
	isComplete bool // keys covers all of the text's operations
}

// initialLine returns the line that gives a key its initial value, in backticks.
func initialLine(key, value string) string {
	if key == noKey {
		return "`initial " + quoteIfNeeded(value) + "`"
	}
	return "`initial " + quoteIfNeeded(key) + " " + quoteIfNeeded(value) + "`"
}

// assignment gives a key its initial state.
type assignment struct {
	key string
	state
}

// read reads one line. After an error, nothing has changed.
func (r initialReader) read(text string, isBelowOperations bool) error {
	words := split(text, true)
	keyword := words[0]
	if keyword.is("initial") {
		words = words[1:]
	} else if isBelowOperations {
		return notation.TwoReadings("", "the initial or the final state: write an initial value like `initial x 0`")
	}

	if last := len(words) - 1; keyword.text == "Initial" && last >= 0 && !words[last].quoted && isLettersOnly(words[last].text) {
		return notation.TwoReadings("", "an initial value or a sentence: begin an initial value with a small letter, and a remark with #")
	}
	list, err := r.parse(words)
	if err != nil {
		return err
	}
	return r.assign(list)
}

// parse reads keys, each with a value and an optional version. Keys that are joined by = share their value.
func (r initialReader) parse(words []word) (list []assignment, err error) {
	p := operationParser{reading: r.reading, words: words}
	for len(list) == 0 || len(p.words) > 0 {
		var keys []string
		if r.keyless && len(words) == 1 {
			keys = []string{noKey}
		}
		for len(keys) == 0 || (len(p.words) > 1 && p.words[1].is("=")) {
			key, err := p.takeValue(keyColumn, "a key, like x")
			if err != nil {
				return nil, err
			}
			keys = append(keys, r.keyNamed(key.text))
			if !p.peek().is("=") {
				break
			}
			p.words = p.words[1:]
		}

		value, err := p.takeValue(valueColumn, "an initial value, like 0")
		if err != nil {
			return nil, err
		}
		s := state{value.value(), max(p.takeVersion(), 0)}
		for _, key := range keys {
			list = append(list, assignment{key, s})
		}
	}
	return list, nil
}

// keyNamed returns the key for a name. Without keys, a few names stand for the one value.
func (r initialReader) keyNamed(name string) string {
	if r.keyless && oneOf(name, "x v value register") {
		return noKey
	}
	return name
}

func (r initialReader) assign(list []assignment) error {
	isUsed := func(a assignment) bool { return r.keys[a.key].operations > 0 }
	usesAny := slices.ContainsFunc(list, isUsed)
	states := map[string]state{}
	for _, a := range list {
		_, isStated := r.states[a.key]
		_, isRepeated := states[a.key]
		use := r.keys[a.key]
		otherCase := r.keys[strings.ToLower(a.key)].operations + r.keys[strings.ToUpper(a.key)].operations
		switch {
		case isStated || isRepeated:
			return notation.Expected(valueName(a.key), "a key that has no initial value yet")
		case !r.isComplete:
		case !isUsed(a) && usesAny && isLetter(a.key) && otherCase == 0: // exams share a line between several histories
			continue
		case !isUsed(a):
			return notation.Expected(a.key, "a key that an operation uses")
		case a.version == 0 && a.value != "" && use.hasVersions:
			return notation.Expected("", "a version after the value, like v1, because the key's operations have versions")
		}
		states[a.key] = a.state
	}
	maps.Copy(r.states, states)
	return nil
}
