package lecture

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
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

// describer describes one kind of effect.
type describer struct {
	topic topic
	// describe returns one sentence without its period, or "" if it doesn't apply.
	describe func(turnNotes, *turnViews) string
	// when returns the note that dates the sentence, or nil if the sentence describes the end of the turn.
	when func(turnNotes, *turnViews) *cluster.Note
}

type topic int

const (
	aboutOperation topic = iota
	aboutElection
	aboutCommit
	aboutServer // any other change to a server
)

// describers lists the kinds of effect, most important first.
var describers = []describer{
	{aboutOperation, describeLostReply, atLast(cluster.SaysReplyLost)},
	{aboutOperation, describeDuplicate, atLast(cluster.SaysDuplicate, cluster.SaysResult)},
	{aboutOperation, describeRead, atLast(cluster.SaysResult)},
	{aboutElection, describeWin, atLast(cluster.SaysWin)},
	{aboutElection, describeFailedElection, atFailedCandidacy},
	{aboutElection, describeRefusedVote, atFailedCandidacy},
	{aboutServer, describeSnapshot, atLast(cluster.SaysSnapshotInstalled)},
	{aboutServer, describeLostEntries, atFirstRemoval},
	{aboutServer, describeMembershipChange, atLast(cluster.SaysMembershipChange)},
	{aboutCommit, describeCommit, atLast(cluster.SaysCommit)},
	{aboutOperation, describeWrite, atLast(cluster.SaysResult)},
	{aboutOperation, describeStalledRequest, atStalledRequest},
	{aboutOperation, describeIgnoredRetries, atStalledRequest},
	{aboutOperation, describeGivingUp, atLast(cluster.SaysGivenUp)},
	{aboutServer, describeOldTermEntry, atEnd},
	{aboutServer, describeStepDown, atLast(cluster.SaysLeaderStepsDown, cluster.SaysCandidateStepsDown)},
	{aboutServer, describeNewTerm, atEnd},
	{aboutServer, describeReplication, atEnd},
}

// atLast dates a sentence by the last note with the first of the statements that the turn has.
func atLast(statements ...cluster.Statement) func(turnNotes, *turnViews) *cluster.Note {
	return func(notes turnNotes, _ *turnViews) (n *cluster.Note) {
		for _, statement := range statements {
			n = cmp.Or(n, notes.last(statement))
		}
		return n
	}
}

func atFailedCandidacy(notes turnNotes, _ *turnViews) *cluster.Note {
	return notes.failedCandidacies()[0]
}

func atFirstRemoval(notes turnNotes, _ *turnViews) *cluster.Note {
	return notes.filter(cluster.SaysEntriesRemoved)[0]
}

func atStalledRequest(notes turnNotes, v *turnViews) *cluster.Note {
	_, request := stalledLeader(notes, v)
	return request
}

func atEnd(turnNotes, *turnViews) *cluster.Note { return nil }

// fact is a describer's sentence about a turn.
type fact struct {
	text  string
	topic topic
	note  *cluster.Note // see describer.when
}

// facts returns all sentences that apply to the turn, most important first.
func (t *turn) facts() (list []fact) {
	for _, d := range describers {
		if text := d.describe(t.notes, &t.views); text != "" {
			list = append(list, fact{text: text, topic: d.topic, note: d.when(t.notes, &t.views)})
		}
	}
	return list
}

// effect joins the most important sentences, in the order of their events. An unfinished operation always goes last,
// because the player would otherwise take it for a failure.
func (t *turn) effect() string {
	room := maxSentences
	if t.unfinished != "" {
		room--
	}

	facts := t.facts()
	action := t.notes.lastAction()
	election := slices.IndexFunc(facts, func(f fact) bool { return f.topic == aboutElection })
	var sentences []string
	switch {
	case election < 0 || action == nil:
		sentences = t.tell(facts, room)
	case action.Named.Clients() != nil && !action.Fault:
		sentences = t.tellOperation(action.Named.Clients()[0], facts, facts[election], room)
	case describeAction(t.notes, &t.views) != "":
		// The election may be unrelated, because a timer started it, so it mustn't crowd out the action.
		sentences = t.tell(facts[:min(len(facts), room-1)], room)
	default:
		sentences = t.tell(facts, room)
	}

	if t.unfinished != "" {
		sentences = append(sentences, t.unfinished)
	}
	if sentences == nil {
		sentences = []string{describeNoEffect(t.move, &t.views.end)}
	}
	return strings.Join(sentences, ". ") + "."
}

// tell returns up to room sentences: the move's own action if there's space, and the first facts in the order of their
// events.
func (t *turn) tell(facts []fact, room int) (sentences []string) {
	if cause := describeAction(t.notes, &t.views); cause != "" && len(facts) < room {
		sentences = append(sentences, cause)
	}
	chosen := slices.Clone(facts[:min(len(facts), room)])
	slices.SortStableFunc(chosen, func(a, b fact) int { return cmp.Compare(t.notes.position(a.note), t.notes.position(b.note)) })
	for _, f := range chosen {
		sentences = append(sentences, f.text)
	}
	return sentences
}

// tellOperation is like tell, for a move that gives a client an operation, in a turn with an election. A request starts
// no election, so that only gets the remaining space.
func (t *turn) tellOperation(client kv.ClientID, facts []fact, election fact, room int) []string {
	hasWritten := describeWrite(t.notes, &t.views) != "" // otherwise a commit may only be the new leader's no-op
	own := slices.DeleteFunc(slices.Clone(facts), func(f fact) bool {
		isOwnCommit := f.topic == aboutCommit && hasWritten && room > 1
		return f.topic != aboutOperation && !isOwnCommit
	})
	sentences := t.tell(own, room)

	c := t.views.end.Client(client)
	if sentences == nil && t.unfinished == "" && c != nil && c.Busy {
		sentences = []string{words.Upper(client) + " has no result yet"}
	}
	if len(sentences) < room && t.unfinished == "" {
		sentences = append(sentences, "Meanwhile, "+election.text)
	}
	return sentences
}
