package turns

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// The picture of the logs shows neither votes nor the data that a crash erases. So a puzzle about these has
// a table in place of the logs, with a row for each server. A cell of the table has small boxes, called
// chips, each with one vote or one log entry.
//
// In a ServerView, Raft is the state in memory, Saved has the term and the vote on the disk, and Durable is the last
// index on the disk. "The scale" is the factor that c.Size applies to a length.

// column is a column of that table.
type column struct {
	title string
	cell  func(*In, *cluster.ServerView) []chip
	share float32 // of the width
	// optional means that the title and the remark "none" are left out while the column has nothing.
	optional bool
}

// chip is one vote or entry in a cell, or a remark in place of those.
type chip struct {
	text string
	kind chipKind
}

type chipKind uint8

const (
	remark   chipKind = iota // plain text without a box, such as "erased"
	ordinary                 // a vote or an entry without a problem
	unsaved                  // a vote or an entry that is only in memory
	repeated                 // one of several votes of a server in the same term
	lost                     // a write that the server had earlier, and no longer has
)

// mostChips is the length of the longest log that the table can show.
const mostChips = 3

// stateColumns returns the heading and the columns of the table. columns is nil if the task needs the usual
// logs: it is not about votes or disks, or its logs are compacted or too long for the table.
func (in *In) stateColumns() (title string, columns []column) {
	var longest raft.Index
	for i := range in.View.Servers {
		s := &in.View.Servers[i]
		longest = max(longest, s.Raft.Last())
		if s.Raft.Snapshot.Index > 0 {
			return "", nil
		}
	}

	// Task.Rules has the rules that the puzzle switches off. A table of votes shows no entries, so it gives way to the
	// logs as soon as one exists.
	isOff := func(name string) bool { return in.Task.IsPuzzle() && slices.Contains(in.Task.Rules, name) }
	switch {
	case isOff(rule.PersistentLog) && longest <= mostChips:
		return "Logs", []column{
			{title: "in memory", cell: (*In).logInMemory, share: 0.41},
			{title: "on disk", cell: (*In).logOnDisk, share: 0.41},
			{title: "lost", cell: (*In).lostWrites, share: 0.18, optional: true},
		}
	case isOff(rule.PersistentVote) && longest == 0:
		return "Votes", []column{
			{title: "has voted for", cell: (*In).votesGiven, share: 1.0 / 3},
			{title: "in memory", cell: (*In).voteInMemory, share: 1.0 / 3},
			{title: "on disk", cell: (*In).voteOnDisk, share: 1.0 / 3},
		}
	case isOff(rule.OneVotePerTerm) && longest == 0:
		return "Votes", []column{{title: "in its term, it has voted for", cell: (*In).votesGiven, share: 1}}
	}
	return "", nil
}

// ShowsLogs reports whether the scene draws the logs. Otherwise the panel draws a table there.
func (in *In) ShowsLogs() bool {
	_, columns := in.stateColumns()
	return columns == nil
}

// erased is the cell for the memory of a crashed server.
var erased = []chip{{text: "erased"}}

// votesGiven returns all votes that a server has given in its current term, including those that it has
// forgotten or overwritten. The notes reveal these: a candidate votes for itself, and the note of a win
// names the voters.
func (in *In) votesGiven(s *cluster.ServerView) (chips []chip) {
	var candidates []raft.ID
	for i := range in.Notes {
		n := &in.Notes[i]
		isCandidate := n.Says == cluster.SaysCandidacy && n.Server == s.ID
		votedForWinner := n.Says == cluster.SaysWin && slices.Contains(n.Named.Servers(), s.ID)
		// In both kinds of notes, n.Server is the server that got the vote.
		if n.Term == s.Raft.Term && (isCandidate || votedForWinner) && !slices.Contains(candidates, n.Server) {
			candidates = append(candidates, n.Server)
		}
	}
	if s.Raft.Vote != raft.None && !slices.Contains(candidates, s.Raft.Vote) {
		candidates = append(candidates, s.Raft.Vote)
	}

	kind := ordinary
	if len(candidates) > 1 {
		kind = repeated
	}
	for _, id := range candidates {
		chips = append(chips, chip{text: words.Name(id), kind: kind})
	}
	return chips
}

func (in *In) voteInMemory(s *cluster.ServerView) []chip {
	switch {
	case !s.Up:
		return erased
	case s.Raft.Vote == raft.None:
		return []chip{{text: "no vote"}}
	case s.Saved.Vote != s.Raft.Vote || s.Saved.Term != s.Raft.Term:
		return []chip{{text: words.Name(s.Raft.Vote), kind: unsaved}}
	}
	return []chip{{text: words.Name(s.Raft.Vote), kind: ordinary}}
}

func (in *In) voteOnDisk(s *cluster.ServerView) []chip {
	// A saved vote of another term is no vote in the term that the row shows.
	if s.Saved.Vote == raft.None || s.Saved.Term != s.Raft.Term {
		return []chip{{text: "no vote"}}
	}
	return []chip{{text: words.Name(s.Saved.Vote), kind: ordinary}}
}

func (in *In) logInMemory(s *cluster.ServerView) (chips []chip) {
	if !s.Up {
		return erased
	}
	for _, e := range s.Raft.Log {
		kind := ordinary
		if e.Index > s.Durable {
			kind = unsaved
		}
		chips = append(chips, chip{text: entryText(&e), kind: kind})
	}
	return chips
}

// lostWrites returns the writes that a server had after an earlier turn, and now has neither in memory nor
// on its disk, in the order of their indices. They have their own column, because between the other entries
// they would push later ones out of line with the other rows.
func (in *In) lostWrites(s *cluster.ServerView) (chips []chip) {
	var writes []raft.Entry
	for _, view := range in.TurnViews {
		earlier := view.Server(s.ID)
		if earlier == nil {
			continue
		}
		for _, e := range earlier.Raft.Log {
			isSame := func(other raft.Entry) bool { return other.Index == e.Index && other.Term == e.Term }
			if isWrite(&e) && !slices.ContainsFunc(s.Raft.Log, isSame) && !slices.ContainsFunc(writes, isSame) {
				writes = append(writes, e)
			}
		}
	}
	slices.SortStableFunc(writes, func(a, b raft.Entry) int { return cmp.Compare(a.Index, b.Index) })
	for i := range writes {
		chips = append(chips, chip{text: entryText(&writes[i]), kind: lost})
	}
	return chips
}

// isWrite reports whether an entry is a client's operation that changes the store.
func isWrite(e *raft.Entry) bool {
	command := facts.CommandOf(e)
	return command.Client != 0 && command.Op.Kind.Writes()
}

func (in *In) logOnDisk(s *cluster.ServerView) (chips []chip) {
	// An index is also a length here, because stateColumns shows no table for a compacted log.
	for _, e := range s.Raft.Log[:min(s.Durable, s.Raft.Last())] {
		chips = append(chips, chip{text: entryText(&e), kind: ordinary})
	}
	return chips
}

// entryText returns the value that an entry writes, or another short name for it.
func entryText(e *raft.Entry) string {
	command, err := kv.DecodeCommand(e.Data)
	switch {
	// These entries have no value of a real client. GivenClient marks the logs with which a scenario starts.
	case e.Kind != raft.EntryCommand || err != nil || command.Client == cluster.GivenClient:
		return fmt.Sprint("term ", e.Term)
	case command.Op.Kind == kv.Get:
		return "read"
	}
	return script.Visible(command.Op.Value)
}

// stateType is the font size of the table, before the scale.
const stateType = 12.5

// DrawState draws only the table, for the stops of a lesson before its puzzle. Of the fields of In, it
// reads Task, View, Notes and those that select the size of the text.
func (in *In) DrawState(c widget.Surface, r draw.Rect) {
	defer in.scaleText(c)()
	in.drawState(c, r)
}

// drawState draws the table, if the puzzle has one.
func (in *In) drawState(c widget.Surface, r draw.Rect) {
	title, columns := in.stateColumns()
	if columns == nil {
		return
	}
	defer c.Unclip(c.Clip(r))
	c.Add(ui.Node{ID: "state", Role: ui.RoleGroup, Label: title, Rect: r})
	r = widget.MiddleRow(r, r.H-4, 10)
	nameWidth := c.Width(draw.SansBold, stateType, "S00  term 00") // room for two digits in each number
	write := func(r draw.Rect, text string, font draw.Font, color draw.Color) {
		c.Text(draw.Point{X: r.X, Y: r.Center().Y}, text, font, stateType, draw.Left, r.W, color)
	}

	// Lay out the columns, and draw their titles.
	heading := widget.CutTop(&r, min(r.H/4, 1.6*lineHeight(c)))
	height := min(r.H/float32(len(in.View.Servers)), c.Size(62)) // of a server's row
	write(widget.CutLeft(&heading, nameWidth), title, draw.SansBold, c.Theme.Dim)
	var filled []filledColumn
	for _, column := range columns {
		f := in.fill(c, column, draw.Point{X: column.share * (r.W - nameWidth), Y: height})
		if place := widget.CutLeft(&heading, f.width); !column.optional || len(f.chipWidths) > 0 {
			write(place, column.title, draw.SansBold, c.Theme.Dim)
		}
		filled = append(filled, f)
	}

	// Draw a row for each server, and frame the server that decides at the moment of the rule.
	for i := range in.View.Servers {
		s := &in.View.Servers[i]
		row := widget.CutTop(&r, height)
		node := ui.Node{ID: fmt.Sprint("state/", int(s.ID)), Role: ui.RoleText, Label: words.Name(s.ID), Rect: row}
		if in.AtMoment && s.ID == in.Moment.Server {
			c.List.Box(draw.Rect{X: row.X - 6, Y: row.Y, W: row.W + 10, H: row.H}, 6, c.Theme.Accent.Fade(0.08), c.Theme.Accent, 1.5)
		}

		name := widget.CutLeft(&row, nameWidth)
		write(widget.CutLeft(&name, c.Width(draw.SansBold, stateType, "S00 ")), node.Label, draw.SansBold, c.Theme.Text)
		write(name, fmt.Sprint("term ", s.Raft.Term), draw.Sans, c.Theme.Dim)
		var spoken []string // the row in words, for screen readers
		for _, f := range filled {
			if texts := f.draw(c, widget.CutLeft(&row, f.width), f.cells[i]); texts != "" {
				spoken = append(spoken, f.title+": "+texts)
			}
		}
		node.Value = strings.Join(spoken, "; ")
		c.Add(node)
	}
}

// filledColumn is a column with its contents and its layout.
type filledColumn struct {
	column
	cells      [][]chip // by server
	width      float32
	chipHeight float32
	chipWidths []float32 // the same in all rows, so that the entries of an index align
}

// chipGap is the space between two chips, in points.
const chipGap = 4

// fill collects the cells of a column, and lays them out for cells of a size.
func (in *In) fill(c widget.Surface, col column, cell draw.Point) filledColumn {
	// columnGap is the free room at the right of a cell, in points. largestChip limits a chip's height, before the
	// scale.
	const columnGap, largestChip = 8, 52
	f := filledColumn{column: col, width: cell.X, chipHeight: min(cell.Y-chipGap, c.Size(largestChip))}
	var texts []float32 // the width of the widest text at each position
	for i := range in.View.Servers {
		chips := col.cell(in, &in.View.Servers[i])
		if chips == nil && !col.optional {
			chips = []chip{{text: "none"}}
		}
		f.cells = append(f.cells, chips)
		for k, ch := range chips {
			if k == len(texts) {
				texts = append(texts, 0)
			}
			texts[k] = max(texts[k], c.Width(draw.SansBold, stateType, ch.text))
		}
	}

	f.chipWidths = chipWidths(c, texts, draw.Point{X: cell.X - columnGap - chipGap*float32(len(texts)), Y: f.chipHeight})
	return f
}

// draw draws the chips of one cell, and returns their texts.
func (f *filledColumn) draw(c widget.Surface, cell draw.Rect, chips []chip) string {
	cell = widget.MiddleRow(cell, f.chipHeight, 0)
	var texts []string
	for i, chip := range chips {
		texts = append(texts, chip.text)
		if chip.kind == remark {
			c.Text(draw.Point{X: cell.X, Y: cell.Center().Y}, chip.text, draw.Sans, stateType, draw.Left, cell.W, c.Theme.Dim)
		} else {
			chip.draw(c, widget.CutLeft(&cell, f.chipWidths[i]))
		}
		widget.CutLeft(&cell, chipGap)
	}
	return strings.Join(texts, ", ")
}

// highChip is the height, before the scale, from which a chip has a larger text and room for a second line.
const highChip = 40

// chipWidths divides room.X among chips whose texts have the given widths. room.Y is the height of a chip.
// If the room is too narrow, the chips first lose their padding, and only then are their texts shortened.
func chipWidths(c widget.Surface, texts []float32, room draw.Point) (widths []float32) {
	// Both are before the scale. A high chip is padded to at least highWidth, which leaves room for its second line.
	const usualPadding, highWidth = 14, 78
	total := sum(texts)

	for _, width := range texts {
		padding := c.Size(usualPadding)
		if room.Y >= c.Size(highChip) {
			padding = max(padding, c.Size(highWidth)-width)
		}
		mostPadding := max(room.X-total, 0) / float32(len(texts))
		share := min(room.X/total, 1)
		widths = append(widths, share*width+min(padding, mostPadding))
	}
	return widths
}

// draw draws a vote or an entry. An unsaved one is not dashed, because in the logs that means
// "not known to be committed".
func (ch chip) draw(c widget.Surface, r draw.Rect) {
	const largeType, noteType = 16, 11
	th := c.Theme
	ink := th.Text
	note := ""
	switch ch.kind {
	case unsaved:
		c.List.Box(r, 6, th.Warning.Fade(0.1), th.Warning, 2)
		note = "not saved"
	case lost: // like an overwritten entry in the logs
		c.List.Box(r, 6, th.Panel.Mix(th.Danger, 0.1), th.Danger, 1.5)
		c.List.Line(th.Danger.Fade(0.75), 1.5, draw.Point{X: r.X + 3, Y: r.Y + r.H - 3}, draw.Point{X: r.X + r.W - 3, Y: r.Y + 3})
	case repeated:
		c.List.Rect(r, 6, th.Danger)
		ink = th.OnAccent
	default:
		c.List.Box(r, 6, th.Raised, th.Dim, 1.25)
	}

	at := r.Center()
	size := float32(stateType)
	room := r.W - 2
	high := r.H >= c.Size(highChip)
	if high && c.Width(draw.SansBold, largeType, ch.text) <= room {
		size = largeType
	}
	if high && note != "" && c.Width(draw.Sans, noteType, note) <= room {
		// The note goes below the middle, and the text moves up to make room.
		c.Text(draw.Point{X: at.X, Y: at.Y + c.Size(11)}, note, draw.Sans, noteType, draw.Center, room, th.Warning)
		at.Y -= c.Size(7)
	}
	c.Text(at, ch.text, draw.SansBold, size, draw.Center, room, ink)
}
