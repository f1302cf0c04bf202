package history

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/netsim/cluster/check"
)

// alternative is another reading of a history's text. It has the same operations in the same order. If its answer
// differs, the history gets no verdict.
type alternative struct {
	history *History
	line    int    // the ambiguous line
	advice  string // how to write each of the two meanings, in whole sentences
}

// addAlternative records the reading that results from edit, which gets a copy of h.
func addAlternative(h *History, line int, advice string, edit func(*History)) {
	other := editableCopy(h)
	edit(other)
	h.alternatives = append(h.alternatives, alternative{other, line, advice})
}

func editableCopy(h *History) *History {
	other := new(*h)
	other.Ops = slices.Clone(h.Ops)
	other.initial = maps.Clone(h.initial)
	other.alternatives = nil
	return other
}

// findAmbiguity returns a reading whose answer differs from a, or nil.
func findAmbiguity(a *Answer, limit budget) *alternative {
	if a.Linearizable == check.Unknown || a.generated { // a generated question's legend says how to read it
		return nil
	}
	for i, other := range a.alternatives {
		if changesAnswer(a, other.history, limit) {
			return &a.alternatives[i]
		}
	}
	if a.Linearizable == check.Yes {
		return nil
	}

	// A missing initial value can also hide the effect of another reading.
	for _, other := range append([]alternative{{history: a.History}}, a.alternatives...) {
		if guess := guessInitial(other.history, limit); guess != nil && guess.history.decide(limit) != check.No {
			if other.history == a.History {
				return guess
			}
			return &other
		}
	}
	return nil
}

// changesAnswer reports whether other has a different verdict from a, or different possible values. It searches with
// the same budget, since with less, "unknown" could be due to the budget alone.
func changesAnswer(a *Answer, other *History, limit budget) bool {
	if other.decide(limit) != a.Linearizable {
		return true
	}
	if a.Linearizable == check.No {
		return false
	}
	b := other.answerWithin(limit)
	finalsDiffer := slices.Equal(a.Keys, b.Keys) && !slices.EqualFunc(a.Finals, b.Finals, mayBeEqual)
	return finalsDiffer || !slices.EqualFunc(byOperation(a.Results), byOperation(b.Results), mayBeEqual)
}

func byOperation(results []Outcomes) []Outcomes {
	return slices.SortedFunc(slices.Values(results), func(a, b Outcomes) int { return a.Op - b.Op })
}

// mayBeEqual reports whether two lists have the same values apart from punctuation, or one of them is incomplete.
func mayBeEqual(a, b Outcomes) bool {
	plain := func(o Outcomes) map[string]bool {
		set := map[string]bool{}
		for _, value := range o.Values {
			set[strings.TrimSpace(blankOut(value, func(r rune) bool { return !alphanumeric(r) }))] = true
		}
		return set
	}
	return !a.Complete || !b.Complete || maps.Equal(plain(a), plain(b))
}

// refusal returns the answer to a history whose reading matters.
func refusal(h *History, other *alternative) *Answer {
	text := strings.Split(h.Text, "\n")[other.line-1]
	reason := fmt.Sprintf("Line %d is %s. %s", other.line, quoteLine(text), other.advice)
	return &Answer{History: h, Linearizable: check.Unknown, Refused: true, Reason: reason}
}

// guessInitial returns the reading in which keys start with a value that their results suggest, or nil. It only
// changes keys that have no stated initial value, and no linearization if they start empty.
func guessInitial(h *History, limit budget) *alternative {
	guess := alternative{history: editableCopy(h)}
	var guessed, empty []string
	opsOn := h.opsByKey()
	for _, key := range h.Keys {
		if _, stated := h.initial[key]; stated {
			continue
		}
		ops := opsOn[key]
		value, line := likelyInitial(ops)
		if line == 0 || statesVersion(ops) {
			continue
		}
		remaining := limit / budget(len(h.Keys))
		if s, _ := searchKey(h, key, ops, firstOrder, &remaining); s.found {
			continue
		}
		if guessed == nil {
			guess.line = line
		}
		guess.history.initial[key] = state{value: value}
		guessed = append(guessed, initialLine(key, value))
		empty = append(empty, initialLine(key, ""))
	}
	if guessed == nil {
		return nil
	}
	guess.advice = fmt.Sprintf("Its result may come from an initial value, but the history doesn't state one. Add %s, or %s for an empty start.",
		joinWords(guessed, "and", maxOps), joinWords(empty, "and", maxOps))
	return &guess
}

// likelyInitial returns the initial value that one key's results suggest, and the line of such a result, or line 0.
// That's a value which no operation writes, or else 0, the usual initial value in exams.
func likelyInitial(ops []Op) (value string, line int) {
	written := map[string]bool{"": true}
	hasAppend, hasUnknown := false, false
	for _, o := range ops {
		written[o.Value] = true
		hasAppend = hasAppend || o.Kind == Append
		hasUnknown = hasUnknown || o.writesUnknown
	}

	for _, o := range ops {
		var seen string
		switch {
		case o.Kind == Get:
			seen = o.Result
		case o.Kind == CAS && o.Result == swapped:
			seen = o.Old
		}
		if !written[seen] && !hasAppend && !hasUnknown {
			return seen, o.Line
		}
		if line == 0 && (seen == "0" || (hasAppend && strings.HasPrefix(seen, "0"))) {
			line = o.Line
		}
	}
	return "0", line
}
