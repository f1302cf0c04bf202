package lecture

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// turnNotes is the narration of one turn.
type turnNotes []cluster.Note

// filter returns the notes that make any of the given statements.
func (notes turnNotes) filter(statements ...cluster.Statement) (list []*cluster.Note) {
	for i := range notes {
		if slices.Contains(statements, notes[i].Says) {
			list = append(list, &notes[i])
		}
	}
	return list
}

// last returns the last note that filter would, or nil.
func (notes turnNotes) last(statements ...cluster.Statement) *cluster.Note {
	if list := notes.filter(statements...); list != nil {
		return list[len(list)-1]
	}
	return nil
}

func (notes turnNotes) lastText(statement cluster.Statement) string {
	if n := notes.last(statement); n != nil {
		return n.Text
	}
	return ""
}

// lastAction returns the note for the move's last action, or nil.
func (notes turnNotes) lastAction() *cluster.Note {
	for i, n := range slices.Backward(notes) {
		if n.Kind == cluster.NoteAction && n.Says != cluster.SaysCommentary {
			return &notes[i]
		}
	}
	return nil
}

// position returns the index of the note that n points to, or len(notes) if n is nil.
func (notes turnNotes) position(n *cluster.Note) int {
	for i := range notes {
		if &notes[i] == n {
			return i
		}
	}
	return len(notes)
}

// retries returns client c's repeated requests.
func (notes turnNotes) retries(c kv.ClientID) []*cluster.Note {
	return slices.DeleteFunc(notes.filter(cluster.SaysRequest), func(n *cluster.Note) bool { return n.Client != c || n.Attempt <= 1 })
}

// failedCandidacies returns the candidacy or pre-vote notes from the turn's last election, or nil if any server won
// during the turn.
func (notes turnNotes) failedCandidacies() []*cluster.Note {
	latest := notes.last(cluster.SaysPreVote, cluster.SaysCandidacy)
	if latest == nil || notes.last(cluster.SaysWin) != nil {
		return nil
	}
	return slices.DeleteFunc(notes.filter(latest.Says), func(n *cluster.Note) bool { return n.Term != latest.Term })
}

// events returns the notes that aren't about actions or violations.
func (notes turnNotes) events() []cluster.Note {
	return slices.DeleteFunc(slices.Clone(notes), func(n cluster.Note) bool {
		return n.Kind == cluster.NoteAction || n.Kind == cluster.NoteViolation
	})
}

// serversOf returns the notes' servers, sorted and deduplicated.
func serversOf(notes []*cluster.Note) (ids []raft.ID) {
	for _, n := range notes {
		ids = append(ids, n.Server)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
