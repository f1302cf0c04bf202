package eventlog

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// A client that retries for a second, or an election with many votes, would fill the event log with nearly
// equal lines. So related notes fold into one line, which shows their number and opens at a click. Three
// kinds of notes fold:
//
//   - the tries of one operation, with their refusals;
//   - the votes and pre-votes of one term;
//   - notes with the same text, such as a repeated step-down.
//
// The panel folds all notes again in each frame, so this code avoids allocations.

// foldKey is equal for notes that fold into one line. A note with the zero key never folds.
type foldKey struct {
	client kv.ClientID // for the tries of an operation
	seq    uint64      // the number of that operation, or the term of the votes
	votes  bool        // for the votes of a term
	text   string      // for notes with the same text
}

func foldKeyOf(n *cluster.Note) foldKey {
	switch n.Kind {
	case cluster.NoteClient:
		if n.Client != 0 && n.Server != raft.None { // the note of the result has no server, and keeps its own line
			return foldKey{client: n.Client, seq: n.Seq}
		}
	// Votes have this kind. Its other notes fold by their text.
	case cluster.NoteOther:
		if isVote(n) {
			return foldKey{seq: uint64(n.Term), votes: true}
		}
		fallthrough
	case cluster.NoteElection, cluster.NoteStepDown, cluster.NoteConflict:
		return foldKey{text: n.Text}
	}
	return foldKey{}
}

// votesLine is the text of the line that folds the votes and pre-votes of a term.
const votesLine = "Votes"

// isVote reports whether a note tells of a single vote, or of a repeated pre-vote.
func isVote(n *cluster.Note) bool {
	switch n.Says {
	case cluster.SaysVote, cluster.SaysVoteRefused, cluster.SaysVoteIgnored, cluster.SaysPreVote:
		return n.Kind == cluster.NoteOther // the first pre-vote of a server is a NoteElection
	}
	return false
}

// minFolded is the smallest number of notes in a folded line.
const minFolded = 3

// folding folds repeated notes. It reuses its memory from frame to frame.
type folding struct {
	// operations and sentences give the index in groups for a key. A single map with foldKey as its key
	// would be simpler, but hashing those would take a tenth of a busy frame.
	operations  map[uint64]int // by client and seq; the votes of a term count as an operation of client 0
	sentences   map[string]int // by text
	groups      []group        // groups[neverFolded] stays empty, so it is too small to fold
	groupOfNote []int          // for each note, the index of its group
	lines       []scene.FeedLine
}

// neverFolded is the index of the group of the notes with the zero foldKey.
const neverFolded = 0

// groupNotes assigns each note to a group, and counts those that pass the filter.
func (f *folding) groupNotes(notes []cluster.Note, only *Filter) {
	if f.operations == nil {
		f.operations = map[uint64]int{}
		f.sentences = map[string]int{}
	}
	clear(f.operations)
	clear(f.sentences)
	f.groups = append(f.groups[:0], group{})
	f.groupOfNote = f.groupOfNote[:0]

	for i := range notes {
		n := &notes[i]
		k := neverFolded
		if key := foldKeyOf(n); key.client != 0 || key.votes {
			// The client goes into the upper 16 bits, which no seq reaches.
			k = groupOf(f, f.operations, uint64(key.client)<<48^key.seq)
		} else if key.text != "" {
			k = groupOf(f, f.sentences, key.text)
		}
		f.groupOfNote = append(f.groupOfNote, k)
		if k == neverFolded {
			continue
		}

		g := &f.groups[k]
		if n.Try > 0 { // the line tells of the newest try, even if the filter hides that note
			g.newestTry = n
			g.until = n.At
		}
		if only.passes(n) {
			g.notes++
			g.until = n.At
			if g.notes == 1 {
				g.first = i
			}
		}
	}
}

// fold returns the lines for the notes that pass a filter, oldest first. A folded line has the
// place of its oldest note, so that repetitions do not bury later events, and it states the time of
// its newest one. The newest note always has its own line. The lines are valid until the next call.
func (f *folding) fold(notes []cluster.Note, only *Filter, opened []foldKey) []scene.FeedLine {
	f.groupNotes(notes, only)
	f.lines = slices.Grow(f.lines[:0], len(notes)+linesAhead+1)
	for i := range notes {
		n := &notes[i]
		if !only.passes(n) {
			continue
		}
		g := &f.groups[f.groupOfNote[i]]
		switch {
		case !g.folds(notes):
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		case g.first == i:
			open := slices.Contains(opened, foldKeyOf(n))
			if open { // the panel shows the lines in reverse, so these appear below the folded line
				f.addInnerLines(notes, i, only)
			}
			f.lines = append(f.lines, g.foldedLine(n, open))
		// The folded line stands for the later notes of its group, so they get no line, except for the newest of all.
		case i == len(notes)-1:
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		}
	}
	return f.lines
}

// addInnerLines adds a line for each note that passes the filter, of the group that begins with notes[first].
func (f *folding) addInnerLines(notes []cluster.Note, first int, only *Filter) {
	for i := first; i < len(notes); i++ {
		if f.groupOfNote[i] == f.groupOfNote[first] && only.passes(&notes[i]) {
			f.lines = append(f.lines, scene.FeedLine{Note: notes[i], Inner: true})
		}
	}
}

// group describes the notes with one foldKey.
type group struct {
	notes     int           // the number of its notes that pass the filter
	first     int           // the index of the oldest of those
	newestTry *cluster.Note // the newest request of the operation, or nil
	until     netsim.Time   // of the newest note that its line counts
}

// foldedLine returns the line that stands for the whole group. For an operation, it has the text of the
// newest try.
func (g *group) foldedLine(oldest *cluster.Note, open bool) scene.FeedLine {
	line := scene.FeedLine{Note: *oldest, Folds: g.notes, Until: g.until, Open: open}
	line.Try = 0 // the line has a number only if a try of the operation is known
	if g.newestTry != nil {
		line.Try = g.newestTry.Try
		line.Text = g.newestTry.Text
		line.Op = g.newestTry.Op
	} else if isVote(oldest) {
		line.Title = votesLine
	}
	return line
}

// folds reports whether a group gets one line. The notes of an operation fold only after a retry.
// A first try with its replies keeps its separate lines.
func (g *group) folds(notes []cluster.Note) bool {
	if g.notes < minFolded {
		return false
	}
	retried := g.newestTry != nil && g.newestTry.Try >= 2
	return retried || notes[g.first].Kind != cluster.NoteClient
}

// groupOf returns the index of the group of a key. It adds a missing group.
func groupOf[K comparable](f *folding, index map[K]int, key K) int {
	k, ok := index[key]
	if !ok {
		k = len(f.groups)
		f.groups = append(f.groups, group{})
		index[key] = k
	}
	return k
}
