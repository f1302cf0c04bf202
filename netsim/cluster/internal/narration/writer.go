package narration

import (
	"slices"

	"raftarium/netsim"
)

// writer is the part that all narrators share. It gives them the current event to read, and takes their notes.
type writer struct {
	w      World
	run    Run
	book   Notebook
	newest Note // the last note; a local variable would cost an allocation for each note
}

// add writes a note about the current event.
func (wr *writer) add(note Note) {
	wr.newest = note
	wr.newest.ID = wr.w.Events()
	wr.newest.At = wr.w.Now()
	wr.book.Write(&wr.newest)
}

// isRuleOff reports whether a rule is openly off. It ignores the rule of a seeded bug, which no sentence may reveal.
func (wr *writer) isRuleOff(rule string) bool { return slices.Contains(wr.w.Without(), rule) }

// received returns the message that a server receives in the current event, or nil.
func (wr *writer) received(s Server) any {
	if ev := wr.w.Event(); ev.Kind == netsim.Delivery && ev.Node == s.node() {
		return ev.Payload
	}
	return nil
}
