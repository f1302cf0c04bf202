package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// Some input is ambiguous. "Rab" could read the value ab, or read b from key a, and the full stop in "get x -> 1."
// could be part of the value. We pick one reading and keep the other as an [alternative].

// chooseReading returns the history with its alternatives.
func chooseReading(s *source) (*History, error) {
	chosen := reading{keyless: true, keysNone: s.keysNone}.read(s)
	if !s.keysNone {
		chosen = withOrWithoutKeys(reading{}.read(s), chosen)
	}
	h := chosen.history
	if chosen.err == nil && len(h.Unread) == 0 && len(h.Ops) > 0 {
		addPunctuationAlternative(h, s, chosen.reading)
		addStatusAlternatives(h, s)
	}
	return h, chosen.err
}

// withOrWithoutKeys returns the reading with keys, unless more operations fit without them, or else more lines.
func withOrWithoutKeys(withKeys, keyless attempt) attempt {
	h, other := withKeys.history, keyless.history
	if cmp.Or(withKeys.misfits-keyless.misfits, len(h.Unread)-len(other.Unread)) > 0 {
		if len(other.Ops) > 0 {
			other.noteReading("the operations are read without keys, so they all read and write one shared variable. For example, the first is read as %s.", &other.Ops[0])
		}
		return keyless
	}
	if len(other.Unread) == 0 && len(h.Ops) > 0 && !hasObviousKeys(h) {
		addKeylessAlternative(h, other)
	}
	return withKeys
}

// hasObviousKeys reports whether h follows the usual convention, as "Wxa" and "Ryb" do: x is a key, and no value is
// spelt with a key's letter. Nobody who writes that means the values xa and yb.
func hasObviousKeys(h *History) bool {
	letters := map[rune]bool{}
	for _, r := range strings.Join(h.Keys, "") {
		letters[r] = true
	}
	usesKeyAsValue := func(o Op) bool {
		return strings.ContainsFunc(o.Value+o.Result, func(r rune) bool { return letters[r] })
	}
	return slices.Contains(h.Keys, "x") && !slices.ContainsFunc(h.Ops, usesKeyAsValue)
}

func addKeylessAlternative(h *History, keyless *History) {
	first := &h.Ops[0]
	advice := fmt.Sprintf("If %s is a key, write at least one operation in full, like `%s`. If there is just one variable, as in %s, add the line `keys none`.",
		quoteIfNeeded(first.Key), first, &keyless.Ops[0])
	h.alternatives = append(h.alternatives, alternative{keyless, first.Line, advice})
}

// addPunctuationAlternative adds the reading in which unquoted words such as "1.", "1,500" and "a--b" end before their
// punctuation.
func addPunctuationAlternative(h *History, s *source, chosen reading) {
	line, punctuated := firstPunctuated(s)
	if line == 0 {
		return
	}
	chosen.dropsPunctuation = true
	if other := chosen.read(s).history; len(other.Unread) == 0 {
		advice := fmt.Sprintf("If all of %s is the value or key, put it in quotes wherever it appears. Otherwise remove the punctuation.", notation.Quote(punctuated))
		h.alternatives = append(h.alternatives, alternative{other, line, advice})
	}
}

// firstPunctuated returns a key or a value that has a second reading without its punctuation, or the line 0.
func firstPunctuated(s *source) (line int, text string) {
	for _, initial := range s.initials {
		words := split(initial.Text, true)
		if i := slices.IndexFunc(words, word.isPunctuated); i >= 0 {
			return initial.Number, words[i].text
		}
	}
	for _, c := range s.calls {
		if i := slices.IndexFunc(c.words[1:], word.isPunctuated); i >= 0 {
			return c.line.Number, c.words[1+i].text
		}
	}
	return 0, ""
}
