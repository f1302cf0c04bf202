package eventlog

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// foldKey identifies notes that fold into one line: the tries of an operation with their refusals,
// the votes of a term, or equal sentences. The zero key never folds.
type foldKey struct {
	client kv.ClientID
	seq    uint64 // of the operation, or the term of the votes
	votes  bool
	text   string
}

func foldKeyOf(n *cluster.Note) foldKey {
	switch n.Kind {
	case cluster.NoteClient:
		if n.Client != 0 && n.Server != raft.None { // the completion has no server
			return foldKey{client: n.Client, seq: n.Seq}
		}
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
	// These map keys to indexes in groups. Hashing whole foldKeys would take a tenth of a busy frame.
	operations map[uint64]int // the votes of a term count as an operation of no client
	sentences  map[string]int
	groups     []group // the first is that of the notes that never fold
	of         []int   // the group of each note
	lines      []scene.FeedLine
}

// group sorts the notes into groups.
func (f *folding) group(notes []cluster.Note, only *Filter) {
	if f.operations == nil {
		f.operations = map[uint64]int{}
		f.sentences = map[string]int{}
	}
	clear(f.operations)
	clear(f.sentences)
	f.groups = append(f.groups[:0], group{})
	f.of = f.of[:0]
	for i := range notes {
		k := 0
		if key := foldKeyOf(&notes[i]); key.client != 0 || key.votes {
			k = groupOf(f, f.operations, uint64(key.client)<<48^key.seq)
		} else if key.text != "" {
			k = groupOf(f, f.sentences, key.text)
		}
		f.of = append(f.of, k)
		if k != 0 {
			g := &f.groups[k]
			if notes[i].Try > 0 {
				g.try = i + 1
				g.until = notes[i].At
			}
			if only.passes(&notes[i]) {
				g.notes++
				g.until = notes[i].At
				if g.notes == 1 {
					g.first = i
				}
			}
		}
	}
}

// fold returns the lines for the notes that pass a filter, oldest first. A folded line has the
// place of its oldest note, so that repetitions do not bury later events, and it states the time of
// its newest one. The newest note always has its own line. The lines are valid until the next call.
func (f *folding) fold(notes []cluster.Note, only *Filter, opened []foldKey) []scene.FeedLine {
	f.group(notes, only)
	f.lines = slices.Grow(f.lines[:0], len(notes)+linesAhead+1)
	for i := range notes {
		n := &notes[i]
		switch g := &f.groups[f.of[i]]; {
		case !only.passes(n):
		case !g.folds(notes):
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		case g.first == i:
			head := scene.FeedLine{Note: *n, Folds: g.notes, Until: g.until, Open: slices.Contains(opened, foldKeyOf(n))}
			head.Try = 0
			if g.try > 0 {
				head.Try = notes[g.try-1].Try
				head.Text = notes[g.try-1].Text
				head.Op = notes[g.try-1].Op
			} else if isVote(n) {
				head.Title = votesLine
			}
			for k := i; head.Open && k < len(notes); k++ {
				if f.of[k] == f.of[i] && only.passes(&notes[k]) {
					f.lines = append(f.lines, scene.FeedLine{Note: notes[k], Inner: true})
				}
			}
			f.lines = append(f.lines, head)
		case i == len(notes)-1:
			f.lines = append(f.lines, scene.FeedLine{Note: *n})
		}
	}
	return f.lines
}

// group describes the notes with one foldKey.
type group struct {
	notes, first int // the number of those that pass the filter, and the index of the oldest
	try          int // the index of the newest request plus 1, or 0

	until netsim.Time // of the newest note that its line counts
}

// folds reports whether a group gets one line. The notes of an operation fold only after a retry.
func (g *group) folds(notes []cluster.Note) bool {
	if g.notes < minFolded {
		return false
	}
	retried := g.try > 0 && notes[g.try-1].Try >= 2
	return retried || notes[g.first].Kind != cluster.NoteClient
}

// groupOf returns the index of the group of a key. It adds a missing group.
func groupOf[K comparable](f *folding, index map[K]int, key K) int {
	k := index[key]
	if k == 0 {
		k = len(f.groups)
		f.groups = append(f.groups, group{})
		index[key] = k
	}
	return k
}
