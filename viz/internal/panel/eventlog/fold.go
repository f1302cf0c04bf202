package eventlog

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// A client that retries for a second, or an election with many votes, would flood the event log with near-identical
// lines. Related notes are therefore folded into one line, which shows a count and expands when clicked. Three kinds of
// notes fold:
//
//   - one operation's attempts and rejections
//   - one term's votes and pre-votes
//   - notes with identical text, such as repeated step-downs
//
// Folding is redone every frame, so this code avoids allocating.

// foldKey identifies the notes that fold together. Notes with the zero key never fold.
type foldKey struct {
	client kv.ClientID // set for an operation's attempts
	seq    uint64      // the operation's sequence number, or the votes' term
	votes  bool        // set for a term's votes
	text   string      // set for notes that fold by text
}

func foldKeyOf(n *cluster.Note) foldKey {
	switch n.Kind {
	case cluster.NoteClient:
		if n.Client != 0 && n.Server != raft.None { // the result's note has no server, so it keeps its own line
			return foldKey{client: n.Client, seq: n.Seq}
		}
	// NoteOther includes votes. The rest fold by text.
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

// votesLine is the title for a term's folded votes and pre-votes.
const votesLine = "Votes"

// isVote reports whether n describes a single vote or a repeated pre-vote.
func isVote(n *cluster.Note) bool {
	switch n.Says {
	case cluster.SaysVote, cluster.SaysVoteRefused, cluster.SaysVoteIgnored, cluster.SaysPreVote:
		return n.Kind == cluster.NoteOther // a server's first pre-vote is a NoteElection
	}
	return false
}

// minFolded is the smallest number of notes in a folded line.
const minFolded = 3

// noteFolder folds related notes, reusing its buffers from frame to frame.
type noteFolder struct {
	// byOperation and byText map keys to indexes in groups. A single map keyed by foldKey would be simpler, but the
	// hashing would take a tenth of a busy frame.
	byOperation map[uint64]int // keyed by client and seq; a term's votes use client 0
	byText      map[string]int
	groups      []group // groups[neverFolded] stays empty, so it is too small to fold
	groupOfNote []int   // for each note, the index of its group
	lines       []scene.EventLogLine
}

// neverFolded is the group index for notes with the zero foldKey.
const neverFolded = 0

// groupNotes assigns each note to a group, and counts those that pass the filter.
func (f *noteFolder) groupNotes(notes []cluster.Note, filter *Filter) {
	if f.byOperation == nil {
		f.byOperation = map[uint64]int{}
		f.byText = map[string]int{}
	}
	clear(f.byOperation)
	clear(f.byText)
	f.groups = append(f.groups[:0], group{})
	f.groupOfNote = f.groupOfNote[:0]

	for i := range notes {
		n := &notes[i]
		groupIndex := neverFolded
		if key := foldKeyOf(n); key.client != 0 || key.votes {
			// The client goes into the upper 16 bits, which no seq reaches.
			groupIndex = groupOf(f, f.byOperation, uint64(key.client)<<48^key.seq)
		} else if key.text != "" {
			groupIndex = groupOf(f, f.byText, key.text)
		}
		f.groupOfNote = append(f.groupOfNote, groupIndex)
		if groupIndex == neverFolded {
			continue
		}

		g := &f.groups[groupIndex]
		if n.Attempt > 0 { // show the latest attempt, even if the filter hides its note
			g.lastAttempt = n
			g.until = n.At
		}
		if filter.passes(n) {
			g.notes++
			g.until = n.At
			if g.notes == 1 {
				g.first = i
			}
		}
	}
}

// fold returns lines for the notes that pass filter, oldest first. A folded line appears at its oldest note's position,
// so that repetitions don't bury later events, but shows its newest note's time. The very last note always gets its own
// line. The result is valid until the next call.
func (f *noteFolder) fold(notes []cluster.Note, filter *Filter, expanded []foldKey) []scene.EventLogLine {
	f.groupNotes(notes, filter)
	f.lines = slices.Grow(f.lines[:0], len(notes)+linesAhead+1)
	for i := range notes {
		n := &notes[i]
		if !filter.passes(n) {
			continue
		}
		g := &f.groups[f.groupOfNote[i]]
		switch {
		case !g.folds(notes):
			f.lines = append(f.lines, scene.EventLogLine{Note: *n})
		case g.first == i:
			open := slices.Contains(expanded, foldKeyOf(n))
			if open { // the panel shows the lines in reverse, so these appear below the folded line
				f.addInnerLines(notes, i, filter)
			}
			f.lines = append(f.lines, g.foldedLine(n, open))
		// The folded line covers the rest of its group, except for the very last note.
		case i == len(notes)-1:
			f.lines = append(f.lines, scene.EventLogLine{Note: *n})
		}
	}
	return f.lines
}

// addInnerLines expands the group that starts at notes[first], adding a line for each note that passes filter.
func (f *noteFolder) addInnerLines(notes []cluster.Note, first int, filter *Filter) {
	for i := first; i < len(notes); i++ {
		if f.groupOfNote[i] == f.groupOfNote[first] && filter.passes(&notes[i]) {
			f.lines = append(f.lines, scene.EventLogLine{Note: notes[i], Inner: true})
		}
	}
}

// group describes the notes that share a foldKey.
type group struct {
	notes       int           // how many pass the filter
	first       int           // the index of the oldest of those
	lastAttempt *cluster.Note // the operation's latest request, or nil
	// until is the time of the newest note that passes the filter, or of lastAttempt if that's later.
	until netsim.Time
}

// foldedLine returns the group's summary line. For an operation, it uses the latest attempt's text.
func (g *group) foldedLine(oldest *cluster.Note, open bool) scene.EventLogLine {
	line := scene.EventLogLine{Note: *oldest, Folds: g.notes, Until: g.until, Open: open}
	line.Attempt = 0 // show an attempt number only if one is known
	if g.lastAttempt != nil {
		line.Attempt = g.lastAttempt.Attempt
		line.Text = g.lastAttempt.Text
		line.Op = g.lastAttempt.Op
	} else if isVote(oldest) {
		line.Title = votesLine
	}
	return line
}

// folds reports whether g collapses into one line. An operation folds only once it's retried, so a first attempt and
// its replies stay on separate lines.
func (g *group) folds(notes []cluster.Note) bool {
	if g.notes < minFolded {
		return false
	}
	retried := g.lastAttempt != nil && g.lastAttempt.Attempt >= 2
	return retried || notes[g.first].Kind != cluster.NoteClient
}

// groupOf returns the group index for key, creating the group if necessary.
func groupOf[K comparable](f *noteFolder, index map[K]int, key K) int {
	k, ok := index[key]
	if !ok {
		k = len(f.groups)
		f.groups = append(f.groups, group{})
		index[key] = k
	}
	return k
}
