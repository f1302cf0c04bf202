package rows

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// An overwritten entry moves to a row below the logs, and leaves a red corner in its place:
//
//	              entry 1   2
//	S1            [v=0]     [v=b]
//	S2            [v=0]     [v=b◢
//	S3            [v=0]     [v=b◢
//	        S2 and S3 had   [v=a]

// overwrite records that a running server replaced or removed entries.
type overwrite struct {
	event  netsim.EventID
	server raft.ID
	cells  []cell     // the old entries
	logEnd raft.Index // the server's last index afterwards
}

// overwrittenGroup is a row below the logs, showing entries that one or more servers have lost.
type overwrittenGroup struct {
	owners []int    // those servers' row indexes, sorted
	labels []string // alternative labels, longest first
	cells  []cell
}

// logContains reports whether log has an entry with c's index and term.
func logContains(log *raft.Status, c cell) bool {
	e := log.Entry(c.index)
	return e != nil && e.Term == c.term
}

// groupsAt returns the overwritten groups to show in t. They're oldest first, so that adding a group doesn't move the
// others.
func groupsAt(t *Table, v *cluster.View, overwrites []overwrite, o *Options) (groups []overwrittenGroup) {
	const growthLimit = 8 // an overwrite is stale once the log has grown by this many entries

	past := slices.DeleteFunc(slices.Clone(overwrites), func(w overwrite) bool { return w.event > v.Events })
	for i, w := range past {
		s := v.Server(w.server)
		owner := t.rowOf(script.Endpoint{Server: w.server})
		if s == nil || owner < 0 {
			continue
		}
		cells := slices.DeleteFunc(slices.Clone(w.cells), func(c cell) bool {
			isOmitted := c.index < max(s.Raft.FirstIndex(), raft.Index(o.From))
			overwritesAgain := func(later overwrite) bool { return later.server == w.server && findCell(later.cells, c.index) != nil }
			return isOmitted || logContains(&s.Raft, c) || slices.ContainsFunc(past[i+1:], overwritesAgain)
		})

		isOld := w.event <= o.PreviousStop || s.Raft.Last() >= w.logEnd+growthLimit
		stays := slices.Equal(w.cells, past[len(past)-1].cells) || findCell(cells, o.Subject) != nil
		if len(cells) == 0 || (isOld && !stays) {
			continue
		}

		at := slices.IndexFunc(groups, func(g overwrittenGroup) bool { return slices.Equal(g.cells, cells) })
		if at < 0 {
			at = len(groups)
			groups = append(groups, overwrittenGroup{cells: cells})
		}
		groups[at].owners = append(groups[at].owners, owner)
		slices.Sort(groups[at].owners)
		groups[at].labels = groupLabels(t.rows, groups[at].owners)
	}
	return groups
}

// OverwriteSteps returns the frames that animate any overwrites between two tables. The old entries are struck out and
// slide down, and then the new ones slide in from the leader's row.
func OverwriteSteps(before, after *Table) (steps []*Table) {
	const framesOfSlide = 14

	emptied := *before
	emptied.rows = slices.Clone(before.rows)
	var leaving, arriving []slide
	for k, g := range after.groups {
		first := g.cells[0]
		stays := func(c cell) bool { return c.index < first.index }
		for _, i := range g.owners {
			old, now := &before.rows[i], &after.rows[i]
			if c := old.cellAt(first.index); c == nil || c.term != first.term {
				continue
			}
			emptied.rows[i].cells = slices.DeleteFunc(slices.Clone(old.cells), func(c cell) bool { return !stays(c) })
			leaving = append(leaving, slide{from: i, to: k, cells: g.cells, overwritten: true})
			if leader := slices.IndexFunc(after.rows, func(r row) bool { return r.role == raft.Leader && r.term == now.term }); leader >= 0 {
				arriving = append(arriving, slide{from: leader, to: i, cells: slices.DeleteFunc(slices.Clone(now.cells), stays)})
			}
		}
	}

	addSteps := func(base Table, slides []slide) {
		for frame := 0; frame < framesOfSlide && len(slides) > 0; frame++ {
			step := base
			step.slides = slices.Clone(base.slides)
			for _, s := range slides {
				s.travelled = float32(frame) / framesOfSlide
				step.slides = append(step.slides, s)
			}
			steps = append(steps, &step)
		}
	}
	addSteps(emptied, leaving)
	emptied.groups = after.groups
	addSteps(emptied, arriving)
	return steps
}

func groupLabels(rows []row, owners []int) []string {
	var names []string
	for _, i := range owners {
		names = append(names, nameOf(rows[i].node))
	}
	labels := []string{words.List(names) + " had", strings.Join(names, ", ")}
	if len(names) > 2 {
		labels = append(labels, number(len(names))+" servers")
	}
	return labels
}
