package history

import (
	"fmt"
	"slices"
)

// Our notation has no status after a value, but test tools write one. An operation with a status such as "timeout" either
// had no effect or just got no reply, so such a history gets two alternative readings.

// failure is a meaning of "failed". It edits an operation accordingly.
type failure func(*Op)

var failures = []failure{removeEffect, removeReply}

// removeEffect turns o into a pending Get, which neither changes nor shows anything.
func removeEffect(o *Op) {
	*o = Op{Line: o.Line, Client: o.Client, Start: o.Start, End: Never, Kind: Get, Key: o.Key, Version: noVersion}
}

func removeReply(o *Op) {
	o.End = Never
	o.Result = ""
	o.Asked = false
}

func failureAdvice(h *History) string {
	return "Delete an operation that had no effect. If it may have taken effect, as after a timeout, " + noReplyAdvice(h.Diagram) + "."
}

// The usual statuses, in addition to errorWords.
const (
	successWords = "ok done ack success succeeded committed"
	statusWords  = successWords + " aborted info unknown pending maybe crashed"
)

// statusOf returns the word that an operation such as "write 5 timeout" has in place of a value.
func statusOf(o *Op) word {
	if o.Kind == Get {
		return word{text: trimPunctuation(o.Result)}
	}
	return word{text: trimPunctuation(o.Value)}
}

// addStatusAlternatives adds the readings of a log as test tools such as Jepsen write it: with a single variable, and a
// status after each value. In our notation, "write 5 timeout" writes the value "timeout" to the key 5.
func addStatusAlternatives(h *History, s *source) {
	first := slices.IndexFunc(h.Ops, func(o Op) bool { return statusOf(&o).text != "" })
	if first < 0 || h.Keys[0] == noKey || len(h.initial) > 0 {
		return
	}
	for i := range h.Ops {
		status := statusOf(&h.Ops[i])
		isStatus := status.text == "" || status.isAnyOf(statusWords) || namesError(status)
		c := &s.calls[i]
		if !isStatus || slices.ContainsFunc(c.words, word.isArrow) || c.parts[keyColumn].exists() {
			return
		}
	}

	o := &h.Ops[first]
	advice := fmt.Sprintf("If %q is a value and %s is a key, add the line %s. If it's a status, remove the statuses and add the line `keys none`. %s",
		statusOf(o).text, quoteIfNeeded(o.Key), initialLine(o.Key, ""), failureAdvice(h))
	h.alternatives = slices.DeleteFunc(h.alternatives, func(a alternative) bool { return a.history.Keys[0] == noKey }) // superseded
	for _, fail := range failures {
		addAlternative(h, o.Line, advice, func(other *History) {
			other.Keys = []string{noKey}
			for i := range other.Ops {
				applyStatus(&other.Ops[i], fail)
			}
		})
	}
	h.noteReading("line %d is read with %s as a key and %q as its value. If that word is a status, remove the statuses and add the line `keys none`.",
		o.Line, quoteIfNeeded(o.Key), statusOf(o).text)
}

// applyStatus takes o's key as its value, and its value as its status.
func applyStatus(o *Op, fail failure) {
	status := statusOf(o)
	value := word{text: o.Key}.value()
	o.Key = noKey
	if o.Kind == Get {
		o.Result = value
	} else {
		o.Value = value
	}
	if !status.isAnyOf(successWords) {
		fail(o)
	}
}
