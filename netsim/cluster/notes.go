package cluster

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// noteVerbs are the actions that add a user's sentence to the narration.
var noteVerbs = []verb{harmless(planNote), harmless(planAsk)}

// Stop is a note or a question of a run. A lecture pauses there.
type Stop struct {
	Event     netsim.EventID // equals World.Events directly after it
	At        netsim.Time
	Text      string      // the note or the question, through script.Caption
	Ask       *script.Ask // nil for a note; read-only
	Triggered bool        // it is the action of a "when"
}

// Stops returns the notes and questions so far, with any Options. The slice is read-only.
func (w *World) Stops() []Stop { return slices.Clip(w.commentary.stops) }

func planNote(w *World, a script.Note) (effect, error) {
	return func() string { return w.addStop(a.Text, nil) }, nil
}

func planAsk(w *World, a script.Ask) (effect, error) {
	return func() string { return w.addStop(a.Question, &a) }, nil
}

// addStop records the current action as a stop, and returns its caption.
func (w *World) addStop(text string, ask *script.Ask) string {
	c := &w.commentary
	text = script.Caption(text)
	c.stops = append(c.stops, Stop{Event: w.event, At: w.Now(), Text: text, Ask: ask, Triggered: c.cause != 0})
	return text
}

// notesKept bounds the narration.
const notesKept = 4096

// notebook keeps the newest sentences of the narration.
type notebook struct {
	// list is shared with clones: each world appends behind its own end only.
	list    []Note
	shared  bool // another world reads list: do not move its elements
	dropped int  // notes that are no longer kept
	copied  int  // notes copied since the notebook was made or cloned
}

// clone returns a notebook with the same notes for another world, whose first note copies
// them.
func (n *notebook) clone() notebook {
	n.shared = true
	c := *n
	c.list, c.copied = slices.Clip(n.list), 0
	return c
}

// keep drops the notes of events before from.
func (n *notebook) keep(from netsim.EventID) {
	i, _ := slices.BinarySearchFunc(n.list, from, func(one Note, id netsim.EventID) int { return cmp.Compare(one.ID, id) })
	if i > 0 {
		n.list, n.shared = slices.Clone(n.list[i:]), false
		n.dropped += i
		n.copied += len(n.list)
	}
}

// write adds a note.
func (n *notebook) write(note Note) {
	if len(n.list) == notesKept {
		n.dropOldest()
	}
	if len(n.list) == cap(n.list) { // append copies the notes
		n.copied += len(n.list)
		n.shared = false
	}
	n.list = append(n.list, note)
}

// dropOldest drops a quarter of the notes.
func (n *notebook) dropOldest() {
	kept := n.list[notesKept/4:]
	n.dropped += notesKept / 4
	n.copied += len(kept)
	if n.shared {
		n.list, n.shared = make([]Note, 0, notesKept), false
	}
	n.list = append(n.list[:0], kept...)
}

// next returns the number of the next note.
func (n *notebook) next() int { return n.dropped + len(n.list) }

// about names the operation in the notes from the given number on.
func (n *notebook) about(from int, client kv.ClientID, seq uint64, try uint32) {
	for i := max(from-n.dropped, 0); i < len(n.list); i++ {
		n.list[i].Client, n.list[i].Seq, n.list[i].Try = client, seq, try
	}
}

// since returns the kept notes from the given number on.
func (n *notebook) since(from int) []Note {
	if from >= n.next() {
		return nil
	}
	return n.list[max(from-n.dropped, 0):]
}
