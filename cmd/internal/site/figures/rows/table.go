package rows

import (
	"reflect"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Table has the contents of one frame. It does not refer to the memory of a view.
type Table struct {
	columns    []column
	rows       []row
	groups     []group    // of overwritten entries
	committed  raft.Index // the last index that is committed in the cluster, if the figure has ticks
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
	from, to int
	label    label
	tone     tone
	covered  float32 // the part of its way, from 0 to 1
	lost     bool
}

// slide is the cargo of a message on its way between two rows, or overwritten entries on their way out of a log.
type slide struct {
	from, to    int
	covered     float32
	cells       []cell
	snapshot    snapshot
	overwritten bool // to is then the number of a group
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

// HasMessageInFlight reports whether a message is on its way in the picture.
func (t *Table) HasMessageInFlight() bool {
	return slices.ContainsFunc(t.arrows, func(a arrow) bool { return a.covered < 1 && !a.lost })
}

// stateTone returns the tone of a row's state. A mark on the row's name colours it, unless it is a reply.
func (t *Table) stateTone(i int) tone {
	shown := t.rows[i].tone
	for _, m := range t.marks {
		isReply := shown == agreeing || shown == refusing
		if m.kind == nameMark && m.row == i && (!isReply || m.tone == harmful) {
			shown = m.tone
		}
	}
	return shown
}

func (t *Table) rowOf(node script.Endpoint) int {
	return slices.IndexFunc(t.rows, func(r row) bool { return r.node == node })
}

// serverRows returns the first and the last row of a server.
func (t *Table) serverRows() (first, last int) {
	first = slices.IndexFunc(t.rows, func(r row) bool { return !r.isClient() })
	for i := range t.rows {
		if !t.rows[i].isClient() {
			last = i
		}
	}
	return first, last
}

// addCuts shows the cut links between the rows: as walls or as two overlapping sides where the order of the rows
// allows it, and else in words.
func (t *Table) addCuts(v *cluster.View) {
	if len(v.Network.Cuts) == 0 {
		return
	}
	l := links{view: v, rows: t.rows}
	for i := range len(t.rows) - 1 {
		t.rows[i].wall = l.isSplitAfter(i)
	}
	t.minorities = minoritiesOf(t.rows, v)

	t.bridge = l.bridge()
	if t.bridge > 0 {
		t.cuts = "only " + nameOf(t.rows[t.bridge].node) + " is on both sides of the partition"
	} else {
		t.cuts = l.describe()
	}
}

// markRows adds a mark for each node that has a row. Neighbouring rows share their words, below the last of them.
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
			m.words = ""
		}
		t.marks = append(t.marks, m)
	}
}

func (t *Table) markColumn(m mark) {
	m.kind = columnMark
	_, m.row = t.serverRows()
	t.marks = append(t.marks, m)
}

// addTally counts the servers that pass a test, in each list that a configuration uses. It writes words below their
// names in those lists.
func (t *Table) addTally(title, words string, config *raft.Config, passes func(raft.ID) bool) {
	line := tally{title: title, counts: make([]count, len(t.columns))}
	for k, c := range t.columns {
		if !c.isList() || !uses(config, c.list) {
			continue
		}
		n := &line.counts[k]
		n.of = len(c.list.voters)
		for _, id := range c.list.voters {
			if !passes(id) {
				continue
			}
			n.have++
			if i := slices.IndexFunc(t.rows, func(r row) bool { return r.node.Server == id }); i >= 0 {
				n.rows = append(n.rows, i)
				t.rows[i].fields[k].detail = words
			}
		}
	}
	t.tallies = append(t.tallies, line)
}

// markMajority counts the servers of a mark in the list that it names.
func (t *Table) markMajority(m article.Mark) {
	at := slices.IndexFunc(t.tallies, func(line tally) bool { return line.title == majorityTitle })
	if at < 0 {
		at = len(t.tallies)
		t.tallies = append(t.tallies, tally{title: majorityTitle, counts: make([]count, len(t.columns))})
	}

	k := slices.IndexFunc(t.columns, func(c column) bool { return c.part == m.Part })
	n := count{have: len(m.Nodes), of: len(t.columns[k].list.voters)}
	for _, node := range m.Nodes {
		n.rows = append(n.rows, t.rowOf(Endpoint(node)))
	}
	t.tallies[at].counts[k] = n
}
