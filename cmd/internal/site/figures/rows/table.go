package rows

import (
	"reflect"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Table holds the contents of one frame. It shares no memory with the view that it came from.
type Table struct {
	columns    []column
	rows       []row
	groups     []overwrittenGroup
	committed  raft.Index // the cluster's highest committed index, if the figure shows ticks
	arrows     []arrow
	slides     []slide
	marks      []mark
	tallies    []tally
	minorities []minority
	cuts       string // describes the cut links that no wall shows
	bridge     int    // the row that belongs to both sides of a partition, or 0
	moving     bool
}

// arrow is a message between two rows.
type arrow struct {
	from, to  int
	label     label
	tone      tone
	travelled float32 // fraction of the route travelled, from 0 to 1
	lost      bool
}

// slide animates a message's payload moving between rows, or overwritten entries leaving a log.
type slide struct {
	from, to    int
	travelled   float32
	cells       []cell
	snapshot    snapshot
	overwritten bool // if set, to is a group index rather than a row
}

// Equal reports whether two tables look the same.
func (t *Table) Equal(other *Table) bool { return reflect.DeepEqual(t, other) }

// allCells returns the cells in the logs and below them.
func (t *Table) allCells() (cells []cell) {
	for i := range t.rows {
		cells = append(cells, t.rows[i].cells...)
	}
	for _, g := range t.groups {
		cells = append(cells, g.cells...)
	}
	return cells
}

func (t *Table) hasSnapshot() bool {
	return slices.ContainsFunc(t.rows, func(r row) bool { return r.snapshot.index > 0 })
}

// stateTone returns the tone for row i's state label. A mark on the row's name overrides the tone, but a reply keeps
// its own unless the mark is toneHarm.
func (t *Table) stateTone(i int) tone {
	shown := t.rows[i].tone
	for _, m := range t.marks {
		isReply := shown == toneAccepted || shown == toneRefused
		if m.kind == nameMark && m.row == i && (!isReply || m.tone == toneHarm) {
			shown = m.tone
		}
	}
	return shown
}

func (t *Table) rowOf(node script.Endpoint) int {
	return slices.IndexFunc(t.rows, func(r row) bool { return r.node == node })
}

// serverRows returns the indexes of the first and last server rows.
func (t *Table) serverRows() (first, last int) {
	first = slices.IndexFunc(t.rows, func(r row) bool { return !r.isClient() })
	for i := range t.rows {
		if !t.rows[i].isClient() {
			last = i
		}
	}
	return first, last
}

// addCuts adds the cut links to t. They're shown as walls or as two overlapping sides where the row order allows, and
// as text otherwise.
func (t *Table) addCuts(v *cluster.View) {
	if len(v.Network.Cuts) == 0 {
		return
	}
	l := links{view: v, rows: t.rows}
	for i := range len(t.rows) - 1 {
		t.rows[i].wall = l.isSplitAfter(i)
	}
	t.minorities = findMinorities(t.rows, v)

	t.bridge = l.bridge()
	if t.bridge > 0 {
		t.cuts = "only " + nameOf(t.rows[t.bridge].node) + " is on both sides of the partition"
	} else {
		t.cuts = l.describe()
	}
}

// markRows adds a mark for each node that has a row. Adjacent rows share one note, below the last of them.
func (t *Table) markRows(base mark, kind markKind, nodes []article.Node) {
	var rows []int
	for _, n := range nodes {
		if i := t.rowOf(Endpoint(n)); i >= 0 {
			rows = append(rows, i)
		}
	}
	for _, i := range rows {
		m := base
		m.kind = kind
		m.row = i
		if slices.Contains(rows, i+1) {
			m.note = ""
		}
		t.marks = append(t.marks, m)
	}
}

func (t *Table) markColumn(m mark) {
	m.kind = columnMark
	_, m.row = t.serverRows()
	t.marks = append(t.marks, m)
}

// addTally counts the servers that satisfy passes in each voter list that config uses, and puts detail below their
// names.
func (t *Table) addTally(title, detail string, config *raft.Config, passes func(raft.ID) bool) {
	line := tally{title: title, counts: make([]count, len(t.columns))}
	for k, c := range t.columns {
		if !c.isList() || !uses(config, c.list) {
			continue
		}
		n := &line.counts[k]
		n.total = len(c.list.voters)
		for _, id := range c.list.voters {
			if !passes(id) {
				continue
			}
			n.have++
			if i := slices.IndexFunc(t.rows, func(r row) bool { return r.node.Server == id }); i >= 0 {
				n.rows = append(n.rows, i)
				t.rows[i].fields[k].detail = detail
			}
		}
	}
	t.tallies = append(t.tallies, line)
}

// markMajority tallies m's servers under the voter list m.Part.
func (t *Table) markMajority(m article.Mark) {
	at := slices.IndexFunc(t.tallies, func(line tally) bool { return line.title == majorityTitle })
	if at < 0 {
		at = len(t.tallies)
		t.tallies = append(t.tallies, tally{title: majorityTitle, counts: make([]count, len(t.columns))})
	}

	k := slices.IndexFunc(t.columns, func(c column) bool { return c.part == m.Part })
	n := count{have: len(m.Nodes), total: len(t.columns[k].list.voters)}
	for _, node := range m.Nodes {
		n.rows = append(n.rows, t.rowOf(Endpoint(node)))
	}
	t.tallies[at].counts[k] = n
}
