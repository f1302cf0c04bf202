package lecture

import (
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster"
)

// A move's effect is a one- or two-sentence summary of its turn, such as "S1 commits entry 2." A puzzle disables a
// rule, so we can't assume that Raft behaved normally: each sentence must follow from the turn's notes (the
// simulator's narration) and its start and end views.

// turn records what happened during one move's turn.
type turn struct {
	move  *Move
	views turnViews
	notes turnNotes
	// unfinished says that a client's operation needs more time, or is "". See describeUnfinished.
	unfinished string
}

// playTurn is like Task.Play, but records the turn. s must have narration enabled.
func playTurn(s *cluster.Session, m *Move, length time.Duration) (*turn, error) {
	played := &turn{move: m}
	s.Clone().View(&played.views.start) // clone, or the view would change as s advances
	_, nextNote := s.Notes(0)
	if err := playUntil(s, m, s.Now().Add(length)); err != nil {
		return nil, err
	}
	played.notes, _ = s.Notes(nextNote)
	s.View(&played.views.end)
	return played, nil
}

const maxSentences = 2

// describers lists the kinds of effect, most important first. Each returns one sentence without its period, or ""
// if it doesn't apply.
var describers = []func(turnNotes, *turnViews) string{
	describeLostReply,
	describeDuplicate,
	describeRead,
	describeWin,
	describeFailedElection,
	describeRefusedVote,
	describeSnapshot,
	describeLostEntries,
	describeMembershipChange,
	describeCommit,
	describeWrite,
	describeStalledRequest,
	describeIgnoredRetries,
	describeGivingUp,
	describeOldTermEntry,
	describeStepDown,
	describeNewTerm,
	describeReplication,
}

// effect joins the most important sentences. If there's space, the move's own action goes first. An unfinished
// operation always goes last, because the player would otherwise take it for a failure.
func (t *turn) effect() string {
	var sentences []string
	for _, describe := range describers {
		if sentence := describe(t.notes, &t.views); sentence != "" && len(sentences) < maxSentences {
			sentences = append(sentences, sentence)
		}
	}
	if cause := describeAction(t.notes, &t.views); cause != "" && len(sentences) < maxSentences {
		sentences = slices.Insert(sentences, 0, cause)
	}
	if t.unfinished != "" {
		sentences = append(sentences[:min(len(sentences), maxSentences-1)], t.unfinished)
	}
	if sentences == nil {
		sentences = []string{describeNoEffect(t.move, &t.views.end)}
	}
	return strings.Join(sentences, ". ") + "."
}
