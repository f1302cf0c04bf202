package turns

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/lecture"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// history words the played moves and the hints, for the list and for screen readers.
type history struct {
	progress
	effects     []string        // a sentence for each finished turn
	skipReasons []string        // one for each position in Skipped
	moment      *lecture.Moment // of a won puzzle or its replay on real Raft, or nil; it is also set outside the pause

	hints     []string // those that the player has asked for
	freshHint bool     // the player has made no move since the last hint

	hidesSolutionLength bool // the number of moves would give the answer away before the win
}

// list returns the contents of the list of moves.
func (h *history) list(c *canvas) *list {
	l := &list{title: h.title(), solutionLength: len(h.Task.Solution), givesWay: h.pause != nil && c.narrow}
	if h.Replay == nil {
		l.placeholder = "Each button with a blue outline is a move."
		l.showsSolutionLength = !h.hidesSolutionLength || h.Goal != nil
	}

	if h.shownFollowUp != nil {
		l.entries = h.followUpEntries(c.Theme)
		l.sample = l.entries
	} else {
		l.entries = h.moveEntries(c.Theme)
		l.sample = l.entries[:min(len(l.entries), l.solutionLength)]
	}
	if playerChooses(h.Attempt) { // otherwise hints and warnings are of no use
		l.entries = h.withAdvice(c, l.entries)
	}
	return l
}

// title says whose moves the list shows.
func (h *history) title() string {
	switch {
	case h.showsRunWithoutRule():
		return "Without the rule"
	case h.Real:
		return "On real Raft"
	case playsSolution(h.Attempt):
		return "A solution"
	}
	return "Your moves"
}

// withAdvice adds the hints to the played moves, and the author's warning if the player is at a dead end.
// The hints come last on a wide screen. A phone has room for about one entry, so there the newest one comes last.
func (h *history) withAdvice(c *canvas, played []entry) []entry {
	if h.DeadEnd != "" {
		played = append(played, entry{id: deadEndID, name: "Dead end", text: h.DeadEnd, color: c.Theme.Warning})
	}
	var hints []entry
	for i, hint := range h.hints {
		number := strconv.Itoa(i + 1)
		hints = append(hints, entry{id: "task/hint/" + number, name: "Hint " + number, text: hint, color: c.Theme.Accent, isOldHint: !h.freshHint})
	}

	switch {
	case !c.narrow:
		return slices.Concat(played, hints)
	case h.freshHint:
		return hints[len(hints)-1:]
	}
	return slices.Concat(hints, played)
}

// moveEntry returns the entry of the move at a position of the list.
func moveEntry(position int, name, text string, color draw.Color) entry {
	number := strconv.Itoa(position + 1)
	return entry{id: "task/move/" + number, name: number + "  " + name, text: text, color: color}
}

// moveEntries returns the played moves, and between them those that a replay has skipped.
// A position counts both kinds, and indexes h.Replay. h.Moves and h.effects have only the played moves, and
// h.effects lacks the last one while its turn runs.
func (h *history) moveEntries(th *ui.Theme) (entries []entry) {
	played := 0
	for position := range len(h.Moves) + len(h.Skipped) {
		if skip := slices.Index(h.Skipped, position); skip >= 0 {
			entries = append(entries, moveEntry(position, h.Replay[position], h.skipReasons[skip], th.Dim))
			continue
		}
		e := moveEntry(position, h.Moves[played].Name, "", th.Dim)
		if played < len(h.effects) {
			e.text = h.effects[played]
		}
		entries = append(entries, e)
		played++
	}

	// Only the latest move is not dimmed.
	if last := len(entries) - 1; h.BrokeRaft() {
		entries[last].color = th.Danger
	} else if last >= 0 {
		entries[last].color = th.Text
	}
	// The moment gets its mark once the run has reached it. m.Move is also a position in the list, because a
	// replay skips no move before the moment.
	if m := h.moment; m != nil && (m.Move < len(h.effects) || h.pause != nil) {
		h.markMoment(&entries[m.Move], th)
	}
	return entries
}

// followUpEntries returns the turns of the follow-up. The added ones have no number, because they do not count
// as moves.
func (h *history) followUpEntries(th *ui.Theme) (entries []entry) {
	moves := 0
	for i, turn := range h.shownFollowUp.Turns {
		if turn.Added {
			id := "task/added/" + strconv.Itoa(i-moves+1)
			entries = append(entries, entry{id: id, name: "+  " + turn.Name, text: turn.Effect, color: th.Text, mark: th.Accent})
			continue
		}
		entries = append(entries, moveEntry(moves, turn.Name, turn.Effect, th.Dim))
		moves++
	}
	if h.shownFollowUp.EndsReplay && h.moment != nil {
		h.markMoment(&entries[h.moment.Move], th)
	}
	return entries
}

// markMoment tints the entry of the move in which the puzzle's rule acts, and replaces its text with a
// sentence about that rule.
func (h *history) markMoment(e *entry, th *ui.Theme) {
	e.color = th.Text
	switch {
	case h.showsRunWithoutRule():
		e.text = "The rule would act in this move."
		e.mark = th.Accent
	case h.pause != nil: // the boxes "Without it" and "With it" already say what happens
		e.text = "The rule acts in this move."
		e.mark = th.Accent
	case h.Real:
		e.text = "The rule: " + h.moment.With.Text
		e.mark = th.OK
	default:
		e.text = "The flaw: " + h.moment.Without.Text
		e.mark = th.Danger
	}
}

// announcement returns the sentences with which a screen reader reports the latest change. top is the present headline.
func (h *history) announcement(top headline) string {
	switch {
	case h.pause != nil:
		return top.title + " Without it: " + h.pause.Without.Text + " With it: " + h.pause.With.Text
	case h.freshHint && !h.Over():
		return "Hint: " + h.hints[len(h.hints)-1]
	// Such a follow-up ends with a client's read, whose result comes first.
	case h.shownFollowUp != nil && h.shownFollowUp.EndsReplay:
		read := h.shownFollowUp.Turns[len(h.shownFollowUp.Turns)-1]
		return fmt.Sprintf("%s. %s %s %s", read.Name, read.Effect, top.title, top.text)
	case len(h.Moves) == 0 || h.shownFollowUp != nil:
		return top.title + " " + top.text
	// The effect of the move is not known before its turn ends.
	case h.InTurn:
		return ""
	}

	// A turn has just ended. strings.Fields removes the spaces around empty parts.
	last := len(h.Moves) - 1
	parts := []string{fmt.Sprintf("Move %d: %s.", last+1, h.Moves[last].Name), h.effects[last], h.DeadEnd}
	if h.Over() {
		parts = append(parts, top.title, top.text)
	}
	return strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
}
