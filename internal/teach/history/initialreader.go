package history

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// initialReader reads the initial states of keys, once the operations are known. A key starts empty unless the history
// says otherwise:
//
//	initial x 0
//	initial x 0 v1                with a version
//	initial 0                     without keys
//	Initially, x = 0 and y = 1.
//	x = y = 0                     only above the operations, because below them it could be the final state
type initialReader struct{ history *History }

const initialWords = "initial initially init"

func beginsWithInitial(line string) bool {
	words, _ := split(line)
	return wordAt(words, 0).isAnyOf(initialWords)
}

// initialLine returns the line that gives a key its initial value, in backticks.
func initialLine(key, value string) string {
	quote := func(text string) string {
		if oneOf(text, "and") {
			return strconv.Quote(text)
		}
		return quoteIfNeeded(text)
	}
	if key == noKey {
		return "`initial " + quote(value) + "`"
	}
	return "`initial " + quote(key) + " " + quote(value) + "`"
}

// assignment gives a key its initial state.
type assignment struct {
	name, value word
	version     int // 0 if there is none
}

// read reads a line that begins with "initial", or that has only assignments. After an error, nothing has changed.
func (r initialReader) read(s statement) error {
	h := r.history
	example := initialLine(h.Keys[0], "0")
	if !beginsWithInitial(s.text) && s.line > h.Ops[0].Line {
		return errors.New("below the operations, this could be the final state: write an initial value like " + example)
	}
	list := parseAssignments(s.text)
	if list == nil {
		list = parseInitial(s.text, h.Keys[0] == noKey)
		if couldBeSentence(s.text, list) {
			return errors.New("write an initial value like " + example)
		}
	}

	states := map[string]state{}
	for _, a := range list {
		key, isUsed := r.keyNamed(a.name.text)
		_, isStated := h.initial[key]
		_, isRepeated := states[key]
		switch {
		case !isUsed && utf8.RuneCountInString(key) == 1 && r.usesAny(list): // exams share a line between several histories
			continue
		case !isUsed:
			return fmt.Errorf("no operation uses the key %s: write an initial value like %s", quoteIfNeeded(key), example)
		case isStated || isRepeated:
			return fmt.Errorf("%s already has an initial value", valueName(key))
		case !a.value.quoted && strings.Contains(a.value.text, "?"):
			return errors.New("an initial value can't be unknown: write it like " + example)
		case a.version == 0 && a.value.value() != "" && h.versioned(key):
			return fmt.Errorf("the key %[1]s has versions, so its initial value needs a version too: write it like `initial %[1]s %s v1`",
				quoteIfNeeded(key), quoteIfNeeded(a.value.value()))
		}
		states[key] = state{a.value.value(), a.version}
	}
	if len(states) == 0 {
		return errors.New("write an initial value like " + example)
	}
	maps.Copy(h.initial, states)
	return nil
}

// couldBeSentence reports whether a line without equals signs begins like a sentence, and has a word as a value:
// "Initial state" or "Initially x unknown".
func couldBeSentence(line string, list []assignment) bool {
	words, _ := split(line)
	isKeyword := words[0].text == "initial" || words[0].text == "init"
	return !isKeyword && slices.ContainsFunc(list, func(a assignment) bool { return !a.value.quoted && isLettersOnly(a.value.text) })
}

// keyNamed resolves a name in an assignment to a key, and reports whether the history uses that key.
func (r initialReader) keyNamed(name string) (key string, isUsed bool) {
	if r.history.Keys[0] == noKey && oneOf(name, "x v value register") {
		return noKey, true
	}
	return name, slices.Contains(r.history.Keys, name)
}

// usesAny reports whether the history uses any of the keys in list. A key that differs only in case is a mistake.
func (r initialReader) usesAny(list []assignment) (uses bool) {
	for _, a := range list {
		_, isUsed := r.keyNamed(a.name.text)
		if !isUsed && slices.ContainsFunc(r.history.Keys, func(key string) bool { return strings.EqualFold(key, a.name.text) }) {
			return false
		}
		uses = uses || isUsed
	}
	return uses
}

// assignmentWords returns a line's words without a leading "initial", any "and", or a closing full stop. It returns nil
// if a quote isn't closed.
func assignmentWords(line string) []word {
	words, closed := split(line)
	if !closed || len(words) == 0 {
		return nil
	}
	if last := &words[len(words)-1]; !last.quoted {
		last.text = strings.TrimSuffix(last.text, ".")
	}
	if words[0].isAnyOf(initialWords) {
		words = words[1:]
	}
	return slices.DeleteFunc(words, func(w word) bool { return w.is("and") || w == word{} })
}

// parseInitial returns nil unless a line has only keys, each with a value and an optional version such as "v1".
func parseInitial(line string, keyless bool) (list []assignment) {
	words := assignmentWords(line)
	if keyless && len(words) == 1 {
		return []assignment{{name: word{text: noKey}, value: words[0]}}
	}
	for len(words) >= 2 {
		a := assignment{name: words[0], value: words[1]}
		words = words[2:]

		// In "initial x is 0" the number is no version, and in "initial u 0 v 1", v is the next key.
		if next := wordAt(words, 0); !isDigits(next.text) && !next.is("v") {
			a.version, words = parseVersion(words)
			a.version = max(a.version, 0)
		}
		list = append(list, a)
	}
	if len(words) > 0 {
		return nil
	}
	return list
}

// parseAssignments returns nil unless a line has only assignments. split drops the equals signs, so we count them to
// tell the two forms apart:
//
//	x = 0 and y = 1   two words for each sign
//	x = y = 0         one name for each sign, and one value
func parseAssignments(line string) (list []assignment) {
	words := assignmentWords(line)
	code, _, _ := strings.Cut(line, " #")
	switch signs := strings.Count(code, "="); len(words) {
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
