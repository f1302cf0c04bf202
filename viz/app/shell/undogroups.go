package shell

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/player/playback"
)

// undoGroups remembers which actions came from one command, such as a preset or a drag on a slider, so that Undo takes
// them back together.
type undoGroups struct {
	// inside lists the positions between two actions of one command, where Undo mustn't stop. Digests identify them,
	// because futures share event numbers.
	inside []string
	open   string // the group that the next action can join, or ""
}

// parseUndoGroups is the inverse of encode.
func parseUndoGroups(text string) undoGroups {
	return undoGroups{inside: strings.FieldsFunc(text, func(r rune) bool { return r == '.' })}
}

// encode returns the groups in a form that fits into the page's address.
func (g *undoGroups) encode() string { return strings.Join(g.inside, ".") }

// undoPosition identifies the playhead's position.
func undoPosition(run *travel.Run) string { return strconv.FormatUint(run.Session().Digest()>>32, 36) }

// add records an action that was performed at position. It joins the previous action if both have the same non-empty
// group.
func (g *undoGroups) add(position, group string) {
	g.inside = slices.DeleteFunc(slices.Clone(g.inside), func(p string) bool { return p == position })
	if group != "" && group == g.open {
		g.inside = append(g.inside, position)
	}
	g.open = group
}

// end makes the next action start a new group.
func (g *undoGroups) end() { g.open = "" }

// undo takes back the last command's actions, and reports whether there were any. The run may still be seeking.
func (g *undoGroups) undo(run *travel.Run) bool {
	g.end()
	if !run.Undo() {
		return false
	}
	for len(g.inside) > 0 {
		if _, seeking := run.Seeking(); seeking {
			run.Work(playback.MaxEvents)
		} else if !slices.Contains(g.inside, undoPosition(run)) || !run.Undo() {
			break
		}
	}
	return true
}
