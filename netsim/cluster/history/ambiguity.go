package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Some texts have two meanings. "Rab" can read the value ab, or the value b of the key a. In "get x ->
// 1." the full stop can belong to the value. This file picks the more likely reading, and keeps the other
// one, so that the answer can warn if it would give another verdict.

// alternative is another reading of the same text. An answer mentions it if its verdict differs.
type alternative struct {
	history *History
	// The note consists of difference, then the verdict of this reading, and then advice.
	difference, advice string
}

// declaresKeyless reports whether a line is `keys none`.
func declaresKeyless(line string) bool {
	words, _ := split(line)
	return len(words) == 2 && words[0].isAnyOf("key keys") && words[1].is("none")
}

// attempt is the result of one reading. history is valid if err is nil.
type attempt struct {
	how     reading
	history *History
	err     error
}

// readWithOrWithoutKeys reads the lines with keys if it can, and otherwise without.
func readWithOrWithoutKeys(lines []string, opLimit int) attempt {
	declared := slices.ContainsFunc(lines, func(line string) bool { return len(line) <= maxLine && declaresKeyless(line) })
	oneValue := reading{opLimit: opLimit, widths: plainWidths, keyless: true, saysKeysNone: declared}.try(lines)
	if declared {
		return oneValue
	}
	withKeys := reading{opLimit: opLimit, widths: plainWidths}.try(lines)

	switch {
	case withKeys.err == nil:
		if oneValue.err == nil {
			addKeylessAlternative(withKeys.history, oneValue.history)
		}
		return withKeys
	case oneValue.err != nil:
		return attempt{err: likelyMistake(lines, withKeys, oneValue)}
	case isTableOfWrites(oneValue.history):
		return withKeys // with its error: rows like `put x` more likely lack their values than their keys
	}
	h := oneValue.history
	h.noteReading("the operations are read without keys, so all use one value. The first is %s.", &h.Ops[0])
	return oneValue
}

func isTableOfWrites(h *History) bool {
	return !h.Diagram && !slices.ContainsFunc(h.Ops, func(o Op) bool { return o.Kind == Get })
}

// likelyMistake chooses the error for a text that both readings refuse.
func likelyMistake(lines []string, withKeys, oneValue attempt) error {
	// A text with both "Wx1" and "R1" mixes the two forms.
	lacksKey := withKeys.failedFormValidIn(oneValue.how)
	hasKey := oneValue.failedFormValidIn(withKeys.how)
	if lacksKey != nil && hasKey != nil {
		return fmt.Errorf("line %d: %s has a key, but %s in line %d lacks a key or a value: write a key in all operations, like `Ax1` and `Rx?`, or in none, like `Ax` and `R?`",
			hasKey.op.Line, quoteStart(hasKey.form.text), quoteStart(lacksKey.form.text), lacksKey.op.Line)
	}

	// The reading that understands more operations is the intended one, so its error is the true cause.
	if oneValue.how.countOperations(lines) > withKeys.how.countOperations(lines) {
		return oneValue.err
	}
	return withKeys.err
}

// failedFormValidIn returns the short form at which the attempt has failed if another reading accepts it, or nil.
func (a attempt) failedFormValidIn(other reading) *shortFormError {
	e, ok := errors.AsType[*shortFormError](a.err)
	if !ok || newReader(other).operations.addOperation(e.op, []word{e.form}) != nil {
		return nil
	}
	return e
}

func addKeylessAlternative(h *History, keyless *History) {
	var keys []string
	for _, key := range h.Keys {
		keys = append(keys, quoteIfNeeded(key))
	}
	noun := "keys"
	if len(keys) == 1 {
		noun = "a key"
	}
	h.alternatives = append(h.alternatives, alternative{
		history: keyless,
		difference: fmt.Sprintf("this answer takes %s for %s, as in %s. With one value and no keys, as in %s,",
			joinWords(keys, "and", 6), noun, &h.Ops[0], &keyless.Ops[0]),
		advice: "For that reading, add the line `keys none`.",
	})
}

// resolvePunctuation decides whether punctuation at the end of a word, as in `get x -> 1.`, belongs to
// the value. h is the history in which it does.
func resolvePunctuation(h *History, lines []string, how reading) *History {
	if h.punctuated.line == 0 {
		return h
	}
	place := h.punctuated
	how.dropsPunctuation = true
	without, err := how.read(lines)
	if err == nil && !writesPunctuation(h) {
		// No write can have produced such a result, so the punctuation belongs to a sentence.
		without.noteReading("%s in line %d is read without its punctuation.", quoteStart(place.text), place.line)
		return without
	}
	h.noteReading("%s in line %d is read with its punctuation. If that is intended, put it in quotes.", quoteStart(place.text), place.line)
	if err == nil {
		h.alternatives = append(h.alternatives, alternative{without, "without such punctuation,", "For that reading, remove it."})
	}
	return h
}

// writesPunctuation reports whether a key, a written value or an initial value has more than letters and digits.
func writesPunctuation(h *History) bool {
	return slices.ContainsFunc(h.Ops, func(o Op) bool {
		return strings.ContainsFunc(o.Key+o.Value+h.initial[o.Key].value, func(r rune) bool { return !alphanumeric(r) })
	})
}

// addLateAssignmentAlternative adds the reading in which an assignment below the operations is the initial state.
func addLateAssignmentAlternative(h *History, all []string, how reading) {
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
