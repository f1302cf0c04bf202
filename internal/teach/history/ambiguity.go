package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Some input is ambiguous. "Rab" could read the value ab, or read b from key a, and the full stop in "get x -> 1."
// could be part of the value. We pick the likelier reading and keep the other as an [alternative].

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
	case withKeys.err == nil && keyless.err == nil && len(keyless.history.Unread) < len(withKeys.history.Unread):
		// Only the keyless reading understands a line such as `initial 0`.
	case withKeys.err == nil:
		if keyless.err == nil && len(keyless.history.Unread) == 0 && !hasObviousKeys(withKeys.history) {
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

// hasObviousKeys reports whether h follows the usual convention, as "Wxa" and "Ryb" do: x is a key, and no value is
// spelt with a key's letter. Nobody who writes that means the values xa and yb.
func hasObviousKeys(h *History) bool {
	letters := strings.Join(h.Keys, "")
	usesKeyAsValue := func(o Op) bool { return strings.ContainsAny(o.Value+o.Result, letters) }
	return slices.Contains(h.Keys, "x") && !slices.ContainsFunc(h.Ops, usesKeyAsValue)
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
	first := &h.Ops[0]
	advice := fmt.Sprintf("If %s is a key, write at least one operation in full, like `%s`. If there is just one variable, as in %s, add the line `keys none`.",
		quoteIfNeeded(first.Key), first, &keyless.Ops[0])
	h.alternatives = append(h.alternatives, alternative{keyless, first.Line, advice})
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
		advice := fmt.Sprintf("If the punctuation of %s is part of the value or key, put it in quotes wherever it appears. Otherwise remove the punctuation.", quoteExcerpt(place.text))
		h.alternatives = append(h.alternatives, alternative{without, place.line, advice})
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

// addThousandsAlternative adds the reading in which "put x 1,500" writes one number, not 1 with the version 500.
func addThousandsAlternative(h *History) {
	if h.firstGrouped.line == 0 {
		return
	}
	advice := fmt.Sprintf("If %s is one number, put it in quotes wherever it appears. If it's a value and a version, write each version with a v, like `put x 1 v500 -> OK`.", h.firstGrouped.text)
	addAlternative(h, h.firstGrouped.line, advice, func(other *History) {
		for i := range other.Ops {
			joinVersion(&other.Ops[i])
		}
	})
}

// joinVersion makes o's version the last three digits of its value.
func joinVersion(o *Op) {
	digits := fmt.Sprintf(",%03d", o.Version)
	switch {
	case o.Version == noVersion:
	case o.Kind == VersionedPut:
		o.Kind = Put
		o.Value += digits
		o.Result = ""
	case o.Result != "":
		o.Result += digits
	}
	o.Version = noVersion
}

// addDashAlternative adds the reading in which the dashes in "|--put x 1--slow--|" separate a value from a remark.
func addDashAlternative(h *History) {
	if h.firstDashed.line == 0 {
		return
	}
	advice := fmt.Sprintf("If %s is one value, put it in quotes wherever it appears. Otherwise remove the text after its dashes.", quoteExcerpt(h.firstDashed.text))
	addAlternative(h, h.firstDashed.line, advice, func(other *History) {
		for i := range other.Ops {
			o := &other.Ops[i]
			o.Value = beforeStrokes(o.Value)
			o.Result = beforeStrokes(o.Result)
		}
	})
}
