package shell

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// foldKey identifies notes that fold into one line: the tries of an operation with their refusals,
// or equal sentences. The zero key never folds.
type foldKey struct {
	client kv.ClientID
	seq    uint64
	text   string
}

func foldKeyOf(n *cluster.Note) foldKey {
	switch n.Kind {
	case cluster.NoteClient:
		if n.Client != 0 && n.Server != raft.None { // the completion has no server
			return foldKey{client: n.Client, seq: n.Seq}
		}
	case cluster.NoteElection, cluster.NoteStepDown, cluster.NoteConflict, cluster.NoteOther:
		return foldKey{text: n.Text}
	}
	return foldKey{}
}

// leastFolded is the smallest number of notes in a folded line.
const leastFolded = 3

// folding folds repeated notes. It reuses its memory from frame to frame.
type folding struct {
	groups map[foldKey]group
	lines  []scene.FeedLine
}

// group describes the notes with one foldKey.
type group struct {
	notes, last int    // their number, and the index of the newest
	tries       uint32 // the highest try
}

// fold returns the lines for the notes that pass a filter, oldest first. A folded line has the
// place of its newest note. The lines are valid until the next call.
func (f *folding) fold(notes []cluster.Note, only *filter, opened []foldKey) []scene.FeedLine {
	if f.groups == nil {
		f.groups = map[foldKey]group{}
	}
	clear(f.groups)
	for i := range notes {
		if key := foldKeyOf(&notes[i]); key != (foldKey{}) {
			g := f.groups[key]
			if g.tries = max(g.tries, notes[i].Try); only.passes(&notes[i]) {
				g.notes, g.last = g.notes+1, i
			}
			f.groups[key] = g
		}
	}
	f.lines = slices.Grow(f.lines[:0], len(notes)+linesAhead)
	for i := range notes {
		n := &notes[i]
		if !only.passes(n) {
			continue
		}
		key := foldKeyOf(n)
		switch g := f.groups[key]; {
		case g.notes < leastFolded || key.client != 0 && g.tries < 2:
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		case g.last == i:
			head := scene.FeedLine{Note: *n, Folds: g.notes, Open: slices.Contains(opened, key)}
			head.Try = g.tries
			for k := 0; head.Open && k <= i; k++ {
				if foldKeyOf(&notes[k]) == key && only.passes(&notes[k]) {
					f.lines = append(f.lines, scene.FeedLine{Note: notes[k], Inner: true})
				}
			}
			f.lines = append(f.lines, head)
		}
	}
	return f.lines
}
