package turns

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The list shows each played move with a sentence on its effect. Below the moves, it shows the hints, and a
// warning if the player is at a dead end. It scrolls to each new entry, and then stays where the user
// scrolls it. On a phone, which has room for about one entry, the newest entry comes last even if it is not
// a hint.
//
// A dead end is a state for which the task's author has written that warning. The moment is the instant at which the
// missing rule of a puzzle acts. A follow-up is the finished attempt with a few added turns. "The scale" is the factor
// that c.Size applies to a length.

// entry is a row of the list: a move with its effect, a hint, or a dead end.
type entry struct {
	id, name, text string
	color          draw.Color // of the text
	mark           draw.Color // tints the move in which the rule acts, and the added moves of a follow-up; else 0
	isHint         bool
}

const deadEndID = "task/deadend"

// listContents has enough of the list to notice a change: its length, its newest entry and its room.
type listContents struct {
	entries int
	newest  entry
	height  float32
}

// listType is the font size of the list, before the scale.
const listType = 12.5

// lineHeight returns the height of one line of text in the list. Any width that holds the letter would do.
func lineHeight(c widget.Surface) float32 { return c.ParagraphHeight(100, "A", draw.Sans, listType) }

// moveEntry returns the entry of the move at a position of the list.
func moveEntry(position int, name, text string, color draw.Color) entry {
	number := strconv.Itoa(position + 1)
	return entry{id: "task/move/" + number, name: number + "  " + name, text: text, color: color}
}

// moveEntries returns the played moves, and between them those that a replay has skipped.
// A position counts both kinds, and indexes in.Replay. in.Moves and in.Effects have only the played moves, and
// in.Effects lacks the last one while its turn runs.
func (in *In) moveEntries(th *ui.Theme) (list []entry) {
	played := 0
	for position := range len(in.Moves) + len(in.Skipped) {
		if skip := slices.Index(in.Skipped, position); skip >= 0 {
			list = append(list, moveEntry(position, in.Replay[position], in.SkipReasons[skip], th.Dim))
			continue
		}
		e := moveEntry(position, in.Moves[played].Name, "", th.Dim)
		if played < len(in.Effects) {
			e.text = in.Effects[played]
		}
		list = append(list, e)
		played++
	}

	// Only the latest move is not dimmed.
	if last := len(list) - 1; in.BrokeRaft() {
		list[last].color = th.Danger
	} else if last >= 0 {
		list[last].color = th.Text
	}
	// The moment gets its mark once the run has reached it. m.Move is also a position in the list, because a
	// replay skips no move before the moment.
	if m := in.Moment; m != nil && (m.Move < len(in.Effects) || in.AtMoment) {
		in.markMoment(&list[m.Move], th)
	}
	return list
}

// followUpEntries returns the turns of the follow-up. The added ones have no number, because they do not count
// as moves.
func (in *In) followUpEntries(th *ui.Theme) (list []entry) {
	moves := 0
	for i, turn := range in.FollowUp.Turns {
		if turn.Added {
			id := "task/added/" + strconv.Itoa(i-moves+1)
			list = append(list, entry{id: id, name: "+  " + turn.Name, text: turn.Effect, color: th.Text, mark: th.Accent})
			continue
		}
		list = append(list, moveEntry(moves, turn.Name, turn.Effect, th.Dim))
		moves++
	}
	if in.FollowUp.EndsReplay && in.Moment != nil {
		in.markMoment(&list[in.Moment.Move], th)
	}
	return list
}

// entries returns all rows of the list, from the top.
func (in *In) entries(th *ui.Theme) []entry {
	if in.ShowsFollowUp {
		return in.followUpEntries(th)
	}
	list := in.moveEntries(th)
	// The player has no move to choose, so hints and warnings are of no use.
	if in.Over() || in.Replay != nil {
		return list
	}
	if in.DeadEnd != "" {
		list = append(list, entry{id: deadEndID, name: "Dead end", text: in.DeadEnd, color: th.Warning})
	}

	var hints []entry
	for i, hint := range in.Hints {
		number := strconv.Itoa(i + 1)
		hints = append(hints, entry{id: "task/hint/" + number, name: "Hint " + number, text: hint, color: th.Accent, isHint: true})
	}
	switch {
	case !in.Narrow:
		return slices.Concat(list, hints)
	case in.FreshHint: // a phone has room for only one entry, so it shows the hint that the player asked for
		return hints[len(hints)-1:]
	}
	return slices.Concat(hints, list)
}

// markMoment tints the entry of the move in which the puzzle's rule acts, and replaces its text with a
// sentence about that rule.
func (in *In) markMoment(e *entry, th *ui.Theme) {
	e.color = th.Text
	switch {
	case in.ShowsRunWithoutRule:
		e.text = "The rule would act in this move."
		e.mark = th.Accent
	case in.AtMoment: // the boxes "Without it" and "With it" already say what happens
		e.text = "The rule acts in this move."
		e.mark = th.Accent
	case in.Real:
		e.text = "The rule: " + in.Moment.With.Text
		e.mark = th.OK
	default:
		e.text = "The flaw: " + in.Moment.Without.Text
		e.mark = th.Danger
	}
}

// wideListHeight returns the height in which a list of a width shows as many moves as the solution has, or a
// whole follow-up. It includes a guess for the moves to come, so that the logs seldom change their size.
func (in *In) wideListHeight(c widget.Surface, width float32) float32 {
	const widthForOneLine = 700 // most effects need only one line there, at scale 1
	moves := len(in.Task.Solution)
	lines := moves + (moves+1)/2 // every second effect takes two lines
	if width >= widthForOneLine*in.Scale {
		lines = moves + 1
	}
	guess := float32(lines)*lineHeight(c) + float32(moves)*c.Size(entryGap)

	list := in.entries(c.Theme)
	if !in.ShowsFollowUp {
		list = in.moveEntries(c.Theme)
		list = list[:min(len(list), moves)]
	}
	actual := sum(in.heights(c, list, width))
	return listHeadingHeight(c) + max(guess, actual) + 1 // so that no rounding makes it scroll
}

func listHeadingHeight(c widget.Surface) float32 { return 1.4 * lineHeight(c) }

// entryGap is the distance of two entries, before the scale.
const entryGap = 3

// scrollBar is the room at the right of the list.
const scrollBar = 10

// nameWidth returns the width of the column of names in a list of a width. It is 0 on a phone, where each
// name has its own line.
func (in *In) nameWidth(c widget.Surface, list []entry, width float32) (names float32) {
	if in.Narrow {
		return 0
	}
	if !in.Presenting {
		names = c.Size(116) // a least width, so that the texts seldom shift when a longer name appears
	}
	for _, e := range list {
		names = max(names, c.Width(draw.SansBold, listType, e.name)+c.Size(10))
	}
	return min(names, width/2)
}

// heights returns the heights of the entries in a list of a width.
func (in *In) heights(c widget.Surface, list []entry, width float32) (heights []float32) {
	textWidth := width - scrollBar - in.nameWidth(c, list, width)
	for _, e := range list {
		height := max(c.ParagraphHeight(textWidth, e.text, draw.Sans, listType), lineHeight(c)) + c.Size(entryGap)
		if in.Narrow {
			height += lineHeight(c)
		}
		heights = append(heights, height)
	}
	return heights
}

func sum(heights []float32) (total float32) {
	for _, height := range heights {
		total += height
	}
	return total
}

// newestRange returns the entries list[from:end] that must be fully visible: a hint that the player has
// just asked for, or else the latest move with its dead end. The list must not be empty.
func (in *In) newestRange(list []entry) (from, end int) {
	end = len(list)
	// On a wide screen, the hints stand below the moves. Pass over them if the player has moved since.
	for !in.FreshHint && end > 1 && list[end-1].isHint {
		end--
	}
	if list[end-1].id == deadEndID {
		return max(end-2, 0), end
	}
	return end - 1, end
}

// newestHeight returns the height that a list of a width needs to show its newest entries whole, and
// the height of the last of them.
func (in *In) newestHeight(c widget.Surface, width float32) (all, last float32) {
	list := in.entries(c.Theme)
	// While the replay waits at the moment, a phone needs the room of the list for the two boxes of moment.go.
	if len(list) == 0 || (in.AtMoment && in.Narrow) {
		return 0, 0
	}
	from, end := in.newestRange(list)
	heights := in.heights(c, list, width)
	all = sum(heights[from:end])
	if !in.Narrow {
		all += listHeadingHeight(c)
	}
	return all, heights[end-1]
}

// drawList draws the played moves and the hints. It scrolls to each new entry.
func (p *Panel) drawList(c widget.Surface, r draw.Rect, in *In) {
	list := in.entries(c.Theme)
	if !in.Narrow || len(list) == 0 {
		in.drawListHeading(c, widget.CutTop(&r, listHeadingHeight(c)))
	}
	if len(list) == 0 && in.Replay == nil && r.H >= lineHeight(c) {
		c.Text(draw.Point{X: r.X, Y: r.Y + lineHeight(c)/2}, "Each button with a blue outline is a move.", draw.Sans, listType, draw.Left, r.W, c.Theme.Dim)
	}
	if len(list) == 0 || r.H < lineHeight(c) {
		return
	}

	// Scroll to the newest entry if the list has changed since the last layout.
	heights := in.heights(c, list, r.W)
	p.overflow = offsetShowing(heights, r.H)
	_, end := in.newestRange(list)
	now := listContents{entries: len(list), newest: list[end-1], height: r.H}
	if now != p.listed {
		p.listed = now
		p.top = offsetShowing(heights[:end], r.H)
	}
	p.top = min(max(p.top, 0), p.overflow)

	c.Add(ui.Node{ID: "task/list", Role: ui.RoleGroup, Label: "Played moves", Rect: r})
	defer c.Unclip(c.Clip(r))
	nameWidth := in.nameWidth(c, list, r.W)
	for i := range list {
		row := draw.Rect{X: r.X, Y: r.Y + sum(heights[:i]) - p.top, W: r.W - scrollBar, H: heights[i]}
		if row.Intersect(r).H > tolerance {
			list[i].draw(c, row, nameWidth)
		}
	}

	if p.overflow > 0 { // draw the scroll bar
		total := p.overflow + r.H
		thumb := draw.Rect{X: r.X + r.W - 6, Y: r.Y + r.H*p.top/total, W: 4, H: r.H * r.H / total}
		c.List.Rect(thumb, 2, c.Theme.Dim.Fade(0.6))
	}
}

// tolerance is a height that may be the result of rounding, in points.
const tolerance = 0.5

// offsetShowing returns the least scroll position at which some room shows the end of entries with these heights.
// It is the start of an entry, so that the list shows no half of one, unless the last one is higher than the room.
func offsetShowing(heights []float32, room float32) float32 {
	for i := range heights {
		if sum(heights[i:]) <= room+tolerance {
			return sum(heights[:i])
		}
	}
	return sum(heights) - room
}

// draw draws an entry with its name at the left of its text. Without a width, the name is above it.
func (e *entry) draw(c widget.Surface, r draw.Rect, nameWidth float32) {
	c.Add(ui.Node{ID: e.id, Role: ui.RoleText, Label: e.name, Value: e.text, Rect: r})
	if e.mark != 0 {
		c.List.Rect(draw.Rect{X: r.X, Y: r.Y, W: r.W, H: r.H - 1}, 0, e.mark.Fade(0.12))
	}
	name := r
	if nameWidth > 0 {
		name = widget.CutLeft(&r, nameWidth)
	} else {
		widget.CutTop(&r, lineHeight(c))
	}
	c.Text(draw.Point{X: name.X, Y: name.Y + lineHeight(c)/2}, e.name, draw.SansBold, listType, draw.Left, name.W, c.Theme.Text)
	c.Paragraph(r, e.text, draw.Sans, listType, e.color)
}

// drawListHeading says whose moves the list shows and, at the right, how many moves the solution takes.
func (in *In) drawListHeading(c widget.Surface, r draw.Rect) {
	title := "Your moves"
	switch {
	case in.ShowsRunWithoutRule:
		title = "Without the rule"
	case in.Real:
		title = "On real Raft"
	case in.playsSolution():
		title = "A solution"
	}
	y := r.Center().Y
	c.Label(draw.Point{X: r.X, Y: y}, "task/heading", title, draw.SansBold, listType, draw.Left, c.Theme.Dim, false)
	// In some tasks, the number of moves would give the answer away before the win.
	revealsAnswer := in.HidesSolutionLength && in.Goal == nil
	if in.Replay == nil && !revealsAnswer {
		fewest := fmt.Sprintf("It can be done in %d", len(in.Task.Solution))
		c.Label(draw.Point{X: r.X + r.W, Y: y}, "task/fewest", fewest, draw.Sans, listType, draw.Right, c.Theme.Dim, false)
	}
}
