package history

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A key starts empty unless the history says otherwise. This file reads the lines that do so explicitly:
//
//	initial x 0
//	initial x 0 v1                 with a version
//	Initially, x = 0 and y is 1.   signs and filler words have no meaning

const initialWords = "initial initially init"

// readInitial reads the words after "initial": keys, each with a value and perhaps a version.
func (r *reader) readInitial(words []word) error {
	if n := len(words); n > 0 && !words[n-1].quoted { // the end of a sentence
		words[n-1].text = strings.TrimSuffix(words[n-1].text, ".")
	}
	words = slices.DeleteFunc(words, func(w word) bool { return w.isAnyOf("is and value values of state") || w == word{} })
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

// completeInitial checks the initial states against the operations, and gives each its version.
func (h *History) completeInitial() error {
	for _, key := range slices.Sorted(maps.Keys(h.initial)) {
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
