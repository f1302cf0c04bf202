package servicetest

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/tests/exercises/internal/spy"
)

// history tracks the values that each client's outstanding Get may return. A client's latest operation counts as
// outstanding, because its reply may have been lost.
type history struct {
	values map[string][]string // every value that each key has had, oldest first
	latest map[kv.ClientID]operation
}

type operation struct {
	kv.Command
	firstValue int // position in history.values of its key's value when it began
}

func newHistory() history {
	return history{values: map[string][]string{}, latest: map[kv.ClientID]operation{}}
}

// begin records a new operation, which must not be a retry. All earlier writes are complete by then, and a write takes
// effect at once.
func (h history) begin(command kv.Command) {
	op := command.Op
	values := h.values[op.Key]
	if values == nil {
		values = []string{""}
	}
	current := len(values) - 1
	h.latest[command.Client] = operation{Command: command, firstValue: current}

	switch op.Kind {
	case kv.Put:
		values = append(values, op.Value)
	case kv.Append:
		values = append(values, values[current]+op.Value)
	}
	h.values[op.Key] = values
}

// expectTrueReplies checks that each OK reply to an outstanding Get holds a value that its key has had since that Get
// began. It ignores all other replies. had describes the server for a report.
func (h history) expectTrueReplies(replies []kv.Reply, had func() string) {
	for _, reply := range replies {
		get := h.latest[reply.Client]
		if reply.Status != kv.OK || reply.Seq != get.Seq || get.Op.Kind != kv.Get {
			continue
		}
		allowed := h.values[get.Op.Key][get.firstValue:]
		if slices.Contains(allowed, string(reply.Value)) {
			continue
		}

		expected := "the value " + quote(allowed[0])
		if len(allowed) > 1 {
			expected += ", or a later value of that key"
		}
		spy.Fail(spy.Mismatch{
			Mistake:  "a server answered a retried Get with the wrong value",
			Had:      had(),
			Got:      fmt.Sprintf("a retry of C%d's Get of %s (operation %d)", get.Client, quote(get.Op.Key), get.Seq),
			Expected: expected,
			Found:    "the value " + quote(string(reply.Value)),
			Rule:     "A Get must return a value that its key had at some moment after the Get began. So a snapshot must replace all values, including empty ones. If a server saves results for retries, it must save every result, and restore it exactly from a snapshot. A late copy of an older request must not change it.",
		})
	}
}

// quote quotes text, and shortens it if it's long.
func quote(text string) string {
	const maxRunes = 40
	if len([]rune(text)) > maxRunes {
		return fmt.Sprintf("%.*q (shortened from %d bytes)", maxRunes, text, len(text))
	}
	return fmt.Sprintf("%q", text)
}
