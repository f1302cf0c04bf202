package eventlog

import (
	"strings"

	"raftarium/viz/scene/internal/viewtext"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// lineText returns the text for an event log line. A folded line gets a summary, such as "C1 tried 3 times to append
// A".
func lineText(t *viewtext.Builder, v *cluster.View, n *Line) string {
	switch {
	case n.Folds > 0 && n.Attempt > 0: // retries of one request; Try is the latest attempt
		t.Begin().Client(n.Client).Str(" tried ").Num(uint64(n.Attempt)).Str(" times")
		if word := appendedWord(&n.Op); word != "" {
			return t.Str(" to append ").Str(word).End()
		}
		return t.Str(": request number ").Num(n.Seq).End()
	case n.Title != "": // related notes, such as the votes in an election
		return t.Begin().Str(n.Title).Str(" (").Num(uint64(n.Folds)).Str(" events)").End()
	case n.Folds > 0: // folded notes with the same text
		return t.Begin().Str(n.Text).Str(" (").Num(uint64(n.Folds)).Str(" times)").End()
	case n.Ahead: // an event after the playhead
		return t.Begin().Str("Next: ").Str(n.Text).End()
	}
	return withEventNumber(t, v, noteText(&n.Note), n.ID)
}

// noteText returns n's text for the event log. Ordinary commits use the brief form, because the reason (a majority
// stored the entry) is always the same.
func noteText(n *cluster.Note) string {
	if n.Because == cluster.BecauseMajorityStored || n.Because == cluster.BecauseJointMajorities {
		return n.Brief
	}
	return n.Text
}

// appendedWord returns an Append's value if it's a short, printable word, or "" otherwise.
func appendedWord(op *kv.Op) string {
	const maxLen = 24
	word := strings.TrimRight(op.Value, " ")
	readable := len(word) <= maxLen && !strings.Contains(word, " ") && script.Visible(word) == word
	if op.Kind != kv.Append || !readable {
		return ""
	}
	return word
}
