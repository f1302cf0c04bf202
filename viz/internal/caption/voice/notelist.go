package voice

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// maxNotesPerUpdate limits the work per update at the highest speeds.
const maxNotesPerUpdate = 64

// noteList holds the latest notes up to the playhead, oldest first. Its methods search a note's neighbours for the
// cause of its event.
type noteList []cluster.Note

// isRecent reports whether notes[i] is new enough for a caption.
func (notes noteList) isRecent(i int, now netsim.Time) bool {
	return i >= len(notes)-maxNotesPerUpdate && now.Sub(notes[i].At) <= query.NewsLifetime
}

// supersededBy returns the topic whose earlier news is made obsolete by notes[i], even if that note gets no caption
// itself. An action may undo the previous one, as a heal undoes a partition, and each stage of a membership change ends
// the previous stage.
func (notes noteList) supersededBy(i int, now netsim.Time) (_ topic, ok bool) {
	n := &notes[i]
	if n.Kind == cluster.NoteAction { // recent commentary leaves the last action's caption alone
		return actionTopic, n.Says != cluster.SaysCommentary || !notes.isRecent(i, now)
	}
	return membershipTopic, n.Says == cluster.SaysMembershipChange
}

// stepDownJustAfter returns the note in which an old leader lost its quorum so soon after the win in notes[i] that the
// visualizer never shows both leaders, or nil.
func (notes noteList) stepDownJustAfter(i int) *cluster.Note {
	win := &notes[i]
	for k := i + 1; k < len(notes) && notes[k].At.Sub(win.At) < time.Millisecond; k++ {
		if lostQuorum(&notes[k], win) {
			return &notes[k]
		}
	}
	return nil
}

// predecessorsStepDown returns the note in which the previous winner lost its quorum before the win in notes[i], or
// nil. An even older leader's step-down wouldn't explain this election: if S1 wins term 2, S4 gives up term 1, and S1
// crashes, then it's the crash that caused term 3.
func (notes noteList) predecessorsStepDown(i int) *cluster.Note {
	const maxNotes = 1024
	win, before := &notes[i], notes[max(i-maxNotes, 0):i]
	for k := range slices.Backward(before) {
		previous := &before[k]
		if previous.Says != cluster.SaysWin {
			continue
		}
		for later := k + 1; later < len(before); later++ {
			if n := &before[later]; lostQuorum(n, win) && n.Server == previous.Server && n.Term == previous.Term {
				return n
			}
		}
		break
	}
	return nil
}

// mayHaveCompactedAfter reports whether a server compacted its log in or after an event, or the notes don't reach back
// far enough to tell.
func (notes noteList) mayHaveCompactedAfter(id raft.ID, event netsim.EventID) bool {
	for i := range slices.Backward(notes) {
		n := &notes[i]
		if n.ID < event {
			return false
		}
		if n.Says == cluster.SaysCompaction && n.Server == id {
			return true
		}
	}
	return true
}

// lostQuorum reports whether n records check-quorum deposing an earlier leader, other than the winner in win.
func lostQuorum(n, win *cluster.Note) bool {
	return n.Says == cluster.SaysLeaderStepsDown && n.Because == cluster.BecauseNoQuorum && n.Server != win.Server && n.Term < win.Term
}

// unansweredAttempt returns the note for the attempt before the retry in notes[i], or nil if that attempt got a reply
// or can't be found.
func (notes noteList) unansweredAttempt(i int) *cluster.Note {
	const maxNotes = 256
	retry := &notes[i]
	for k := i - 1; k >= max(i-maxNotes, 0); k-- {
		n := &notes[k]
		if n.Client != retry.Client || n.Seq != retry.Seq {
			continue
		}
		switch n.Says {
		case cluster.SaysRequest:
			return n
		case cluster.SaysRedirect, cluster.SaysRequestRefused:
			return nil
		}
	}
	return nil
}
