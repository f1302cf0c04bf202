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
	// These map keys to indexes in groups. Hashing whole foldKeys would take a tenth of a busy frame.
	operations map[uint64]int
	sentences  map[string]int
	groups     []group // the first is that of the notes that never fold
	of         []int   // the group of each note
	lines      []scene.FeedLine
}

// group describes the notes with one foldKey.
type group struct {
	notes, last int    // their number, and the index of the newest
	tries       uint32 // the highest try
}

// groupOf returns the index of the group of a key. It adds a missing group.
func groupOf[K comparable](f *folding, index map[K]int, key K) int {
	k := index[key]
	if k == 0 {
		k, f.groups = len(f.groups), append(f.groups, group{})
		index[key] = k
	}
	return k
}

// group sorts the notes into groups.
func (f *folding) group(notes []cluster.Note, only *filter) {
	if f.operations == nil {
		f.operations, f.sentences = map[uint64]int{}, map[string]int{}
	}
	clear(f.operations)
	clear(f.sentences)
	f.groups, f.of = append(f.groups[:0], group{}), f.of[:0]
	for i := range notes {
		k := 0
		if key := foldKeyOf(&notes[i]); key.client != 0 {
			k = groupOf(f, f.operations, uint64(key.client)<<48^key.seq)
		} else if key.text != "" {
			k = groupOf(f, f.sentences, key.text)
		}
		if f.of = append(f.of, k); k != 0 {
			g := &f.groups[k]
			if g.tries = max(g.tries, notes[i].Try); only.passes(&notes[i]) {
				g.notes, g.last = g.notes+1, i
			}
		}
	}
}

// fold returns the lines for the notes that pass a filter, oldest first. A folded line has the
// place of its newest note. The lines are valid until the next call.
func (f *folding) fold(notes []cluster.Note, only *filter, opened []foldKey) []scene.FeedLine {
	f.group(notes, only)
	f.lines = slices.Grow(f.lines[:0], len(notes)+linesAhead)
	for i := range notes {
		n := &notes[i]
		switch g := &f.groups[f.of[i]]; {
		case !only.passes(n):
		case g.notes < leastFolded || n.Kind == cluster.NoteClient && g.tries < 2:
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		case g.last == i:
			head := scene.FeedLine{Note: *n, Folds: g.notes, Open: slices.Contains(opened, foldKeyOf(n))}
			head.Try = g.tries
			for k := 0; head.Open && k <= i; k++ {
				if f.of[k] == f.of[i] && only.passes(&notes[k]) {
					f.lines = append(f.lines, scene.FeedLine{Note: notes[k], Inner: true})
				}
			}
			f.lines = append(f.lines, head)
		}
	}
	return f.lines
}
