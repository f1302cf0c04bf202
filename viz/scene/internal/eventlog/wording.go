package eventlog

import (
	"strings"

	"raftarium/viz/scene/internal/viewtext"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// lineWords returns the text of a line of the event log. A line that folds several notes (Folds > 0) gets a
// summary, such as "C1 tried 3 times to append A".
func lineWords(t *viewtext.Builder, v *cluster.View, n *Line) string {
	switch {
	case n.Folds > 0 && n.Try > 0: // the retries of one request; Try is the number of the newest
		t.Begin().Client(n.Client).Str(" tried ").Num(uint64(n.Try)).Str(" times")
		if word := appendedWord(&n.Op); word != "" {
			return t.Str(" to append ").Str(word).End()
		}
		return t.Str(": request number ").Num(n.Seq).End()
	case n.Title != "": // folded notes with different texts, such as the votes of an election
		return t.Begin().Str(n.Title).Str(" (").Num(uint64(n.Folds)).Str(" events)").End()
	case n.Folds > 0: // folded notes with the same text
		return t.Begin().Str(n.Text).Str(" (").Num(uint64(n.Folds)).Str(" times)").End()
	case n.Ahead: // an event after the playhead
		return t.Begin().Str("Next: ").Str(n.Text).End()
	}
	return withEvent(t, v, noteText(&n.Note), n.ID)
}

// noteText returns the text of a note for the event log. For an ordinary commit it returns the brief text, because
// the reason, a majority of copies, is the same each time.
func noteText(n *cluster.Note) string {
	if n.Because == cluster.BecauseMajorityStored || n.Because == cluster.BecauseJointMajorities {
		return n.Brief
	}
	return n.Text
}

// appendedWord returns the value of an Append if it is a short, visible word, and otherwise "".
func appendedWord(op *kv.Op) string {
	const longest = 24
	word := strings.TrimRight(op.Value, " ")
	readable := len(word) <= longest && !strings.Contains(word, " ") && script.Visible(word) == word
	if op.Kind != kv.Append || !readable {
		return ""
	}
	return word
}
