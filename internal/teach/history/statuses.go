package history

import (
	"fmt"
	"slices"
	"strings"
)

// Test tools such as Jepsen log a single variable, with a status after each value. In our notation, "write 5 timeout"
// writes the value "timeout" to the key 5. That's a valid history too, so we answer it as written, and add a note.

// statusWords lists the usual statuses, in addition to errorWords.
const statusWords = "ok done ack success succeeded committed aborted info unknown pending maybe crashed"

func isStatus(value string) bool {
	w := word{text: trimPunctuation(value)}
	return w.isAnyOf(statusWords) || namesError(w)
}

// isNumberOrNil reports whether a key looks more like the value of a variable.
func isNumberOrNil(key string) bool {
	digits := strings.Replace(strings.TrimPrefix(key, "-"), ".", "", 1)
	return isDigits(digits) || oneOf(key, emptyWords)
}

// statusNote returns a note if all of h's keys are numbers and all its values are statuses. Otherwise it returns "".
func statusNote(h *History) string {
	if slices.ContainsFunc(h.Keys, func(key string) bool { return !isNumberOrNil(key) }) {
		return ""
	}

	var note string
	for i := range h.Ops {
		o := &h.Ops[i]
		value := o.Value
		if o.Kind == Get {
			value = o.Result
		}
		if value == "" {
			continue
		}
		if !isStatus(value) {
			return ""
		}
		if note == "" {
			note = fmt.Sprintf("line %d is read with %s as a key and %q as its value. "+
				"If that word is a status, and there is just one variable, remove the statuses and add the line `keys none`. "+
				"For a write that may or may not have taken effect, as after a timeout, %s. "+
				"Remove any other operation that didn't succeed.",
				o.Line, quoteIfNeeded(o.Key), value, noReplyAdvice(h))
		}
	}
	return note
}
