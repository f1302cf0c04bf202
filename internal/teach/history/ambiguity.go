package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Some input is ambiguous. "Rab" could read the value ab, or read b from key a, and the full stop in "get x -> 1."
// could be part of the value. We pick the likelier reading but keep the other, so that the answer can warn if their
// verdicts differ.

// alternative is another reading of the same text. An answer mentions it if its verdict differs.
type alternative struct {
	history *History
	// These go before and after the alternative's verdict in the note.
	difference, advice string
}

// declaresKeyless reports whether a line is `keys none`.
func declaresKeyless(line string) bool {
	words, _ := split(line)
	return len(words) == 2 && words[0].isAnyOf("key keys") && words[1].is("none")
}

// attempt is the result of parsing with one reading. history is valid only if err is nil.
type attempt struct {
	options reading
	history *History
	err     error
}

// readWithOrWithoutKeys parses the lines with keys, and falls back to a keyless reading.
func readWithOrWithoutKeys(lines []string, opLimit int) attempt {
	declared := slices.ContainsFunc(lines, func(line string) bool { return len(line) <= maxLine && declaresKeyless(line) })
	keyless := reading{opLimit: opLimit, widths: plainWidths, keyless: true, saysKeysNone: declared}.try(lines)
	if declared {
		return keyless
	}
	withKeys := reading{opLimit: opLimit, widths: plainWidths}.try(lines)

	switch {
	case withKeys.err == nil:
		if keyless.err == nil {
			addKeylessAlternative(withKeys.history, keyless.history)
		}
		return withKeys
	case keyless.err != nil:
		return attempt{err: likelyMistake(lines, withKeys, keyless)}
	case isTableOfWrites(keyless.history):
		return withKeys // keep the error: `put x` more likely lacks its value than its key
	}
	h := keyless.history
	h.noteReading("the operations are read without keys, so they all read and write one shared variable. For example, the first is read as %s.", &h.Ops[0])
	return keyless
}

func isTableOfWrites(h *History) bool {
	return !h.Diagram && !slices.ContainsFunc(h.Ops, func(o Op) bool { return o.Kind == Get })
}

// likelyMistake picks the error to report when both readings fail.
func likelyMistake(lines []string, withKeys, keyless attempt) error {
	// A text with both "Wx1" and "R1" mixes the two forms.
	lacksKey := withKeys.failedFormValidIn(keyless.options)
	hasKey := keyless.failedFormValidIn(withKeys.options)
	if lacksKey != nil && hasKey != nil {
		return fmt.Errorf("line %d: %s has a key, but %s in line %d lacks a key or a value: write a key in every operation, like `Ax1` and `Rx?`, or in none, like `Ax` and `R?`",
			hasKey.op.Line, quoteExcerpt(hasKey.form.text), quoteExcerpt(lacksKey.form.text), lacksKey.op.Line)
	}

	// The user probably meant the reading that parses more operations.
	if keyless.options.countOperations(lines) > withKeys.options.countOperations(lines) {
		return keyless.err
	}
	return withKeys.err
}

// failedFormValidIn returns the attempt's error if it failed on a short form that the other reading accepts, or nil.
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
		difference: fmt.Sprintf("this answer treats %s as %s, as in %s. If there is just one variable and no keys, as in %s,",
			joinWords(keys, "and", 6), noun, &h.Ops[0], &keyless.Ops[0]),
		advice: "If that's what you meant, add the line `keys none`.",
	})
}

// resolvePunctuation decides whether the punctuation in a line like `get x -> 1.` is part of the value. h is the
// history that was parsed with the punctuation kept.
func resolvePunctuation(h *History, lines []string, options reading) *History {
	if h.firstPunctuated.line == 0 {
		return h
	}
	place := h.firstPunctuated
	options.dropsPunctuation = true
	without, err := options.read(lines)
	if err == nil && !writesPunctuation(h) {
		// No write could produce such a result, so the punctuation isn't part of it.
		without.noteReading("%s in line %d is read without its punctuation.", quoteExcerpt(place.text), place.line)
		return without
	}
	if err == nil && differOnlyInKeyNames(h, without) { // as with the keys /a and /b
		return h
	}
	h.noteReading("%s in line %d is read with its punctuation. If the punctuation is part of the value, put the value in quotes.", quoteExcerpt(place.text), place.line)
	if err == nil {
		h.alternatives = append(h.alternatives, alternative{without, "without such punctuation,", "If that's what you meant, remove the punctuation."})
	}
	return h
}

// differOnlyInKeyNames reports whether h and the same text read without punctuation must get the same answer.
func differOnlyInKeyNames(h, without *History) bool {
	same := func(a, b Op) bool {
		sameInitial := h.initial[a.Key] == without.initial[b.Key]
		a.Key = b.Key
		return sameInitial && a == b
	}
	return len(h.Keys) == len(without.Keys) && slices.EqualFunc(h.Ops, without.Ops, same)
}

// writesPunctuation reports whether a key, a written value or an initial value contains anything but letters and
// digits.
func writesPunctuation(h *History) bool {
	return slices.ContainsFunc(h.Ops, func(o Op) bool {
		return strings.ContainsFunc(o.Key+o.Value+h.initial[o.Key].value, func(r rune) bool { return !alphanumeric(r) })
	})
}

// addLateAssignmentAlternative adds the reading in which an assignment below the operations is the initial state.
func addLateAssignmentAlternative(h *History, all []string, options reading) {
	if h.lateAssignment == 0 {
		return
	}
	options.acceptsLateInitial = true
	if other, err := options.read(all); err == nil {
		other = resolvePunctuation(other, all, options)
		difference := fmt.Sprintf("with line %d as the initial state,", h.lateAssignment)
		h.alternatives = append(h.alternatives, alternative{other, difference, "This answer does not use that line."})
	}
}
