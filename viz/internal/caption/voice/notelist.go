package voice

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// maxNotesPerUpdate limits the work of one update at the highest speeds.
const maxNotesPerUpdate = 64

// noteList has the newest notes up to the playhead, oldest first. Its methods relate a note to its neighbours, which
// may have the reason for its event.
type noteList []cluster.Note

// isRecent reports whether notes[i] is new enough for a caption.
func (notes noteList) isRecent(i int, now netsim.Time) bool {
	return i >= len(notes)-maxNotesPerUpdate && now.Sub(notes[i].At) <= query.NewsLifetime
}

// supersededBy returns the topic whose earlier news ends with notes[i], even if that note gets no caption. An action
// may undo the previous one, as a heal undoes a partition, and a stage of a membership change ends the one before.
func (notes noteList) supersededBy(i int, now netsim.Time) (_ topic, ok bool) {
	n := &notes[i]
	if n.Kind == cluster.NoteAction { // a lesson's recent commentary leaves the caption of the last action alone
		return actionTopic, n.Says != cluster.SaysCommentary || !notes.isRecent(i, now)
	}
	return membershipTopic, n.Says == cluster.SaysMembershipChange
}

// stepDownJustAfter returns the note of an old leader that has lost its quorum so soon after the win
// in notes[i] that the visualizer never shows both leaders, or nil.
func (notes noteList) stepDownJustAfter(i int) *cluster.Note {
	win := &notes[i]
	for k := i + 1; k < len(notes) && notes[k].At.Sub(win.At) < time.Millisecond; k++ {
		if lostQuorum(&notes[k], win) {
			return &notes[k]
		}
	}
	return nil
}

// predecessorsStepDown returns the note in which the previous winner has lost its quorum, before the
// win in notes[i], or nil. The step-down of a still older leader does not explain this election: if
// S1 wins term 2, S4 gives up term 1, and S1 crashes, then the crash is the reason for term 3.
func (notes noteList) predecessorsStepDown(i int) *cluster.Note {
	const maxNotes = 1024 // limits the search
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

// lostQuorum reports whether a note says that check-quorum has deposed another, older leader than
// the winner of an election.
func lostQuorum(n, win *cluster.Note) bool {
	return n.Says == cluster.SaysLeaderStepsDown && n.Because == cluster.BecauseNoQuorum && n.Server != win.Server && n.Term < win.Term
}

// unansweredTry returns the note of the request before the retry in notes[i]. It returns nil if the client has
// received a reply to it.
func (notes noteList) unansweredTry(i int) *cluster.Note {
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
