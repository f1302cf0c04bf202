package history

import (
	"raftarium/internal/plaintext/notation"
	"raftarium/netsim/cluster/check"
)

// UnreadLine is a line that is neither notation nor a comment, or that has two readings. We never guess what it means,
// because it could state an initial value or a failure in any language.
type UnreadLine = notation.Unread

// refuseUnread returns the answer to a history with unread lines.
func refuseUnread(h *History) *Answer {
	refusal := notation.Refusal{Unread: h.Unread, Examples: []notation.Example{notation.HistoryExample}}
	return &Answer{History: h, Linearizable: check.Unknown, Refused: true, Reason: refusal.Error()}
}
