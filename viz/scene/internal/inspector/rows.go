package inspector

import (
	"cmp"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/ui"
)

// row is a heading, or a label with a value.
type row struct {
	kind  rowKind
	label string
	value string // unused in a headingRow
	color valueColor
	to    check.Moment // a linkRow's target
}

type rowKind uint8

const (
	headingRow rowKind = iota // begins a section; the first one also names the panel
	valueRow
	linkRow // a value that moves the playhead when clicked
)

// valueColor is a semantic colour, which the painter resolves against the theme.
type valueColor uint8

const (
	normal valueColor = iota
	dim
	good
	warning
	danger
)

func (c valueColor) resolve(th *ui.Theme) draw.Color {
	colors := [...]draw.Color{normal: th.Text, dim: th.Dim, good: th.OK, warning: th.Warning, danger: th.Danger}
	return colors[c]
}

// table collects the rows that describe one thing. Rows don't change once added.
type table struct {
	rows []row
	// texts builds one string at a time, from Begin to End. Adding a row may use it too, so call End first. Functions
	// named write* append to their caller's string.
	texts   *viewtext.Builder
	entries *facts.Entries // decodes log entries
}

func (t *table) addHeading(label string) {
	t.rows = append(t.rows, row{kind: headingRow, label: label})
}

// add adds a row with a label and a value. An empty value is shown as a dash.
func (t *table) add(label, value string) { t.addColored(label, value, normal) }

// addColored is like add, but colours the value.
func (t *table) addColored(label, value string, c valueColor) {
	t.rows = append(t.rows, row{kind: valueRow, label: label, value: cmp.Or(value, "–"), color: c})
}

// addLink adds a row whose value links to a position in the run.
func (t *table) addLink(label, value string, c valueColor, to check.Moment) {
	t.rows = append(t.rows, row{kind: linkRow, label: label, value: cmp.Or(value, "–"), color: c, to: to})
}

func (t *table) addNumber(label string, n uint64) {
	t.add(label, t.texts.Begin().Num(n).End())
}

// addTimer adds a timer's remaining and total time, if it's running.
func (t *table) addTimer(label string, timer cluster.TimerView) {
	if timer.Running {
		t.add(label, t.texts.Begin().Duration(timer.Left).Str(" of ").Duration(timer.Total).End())
	}
}

// addEntry adds a log entry's index, command and term.
func (t *table) addEntry(e *raft.Entry) {
	label := t.texts.Begin().Str("entry ").Num(uint64(e.Index)).End()
	t.add(label, t.texts.Begin().Str(t.entries.Text(e)).Str(", term ").Num(uint64(e.Term)).End())
}

// maxListed is the maximum number of waiting requests, pending Gets or sessions to list.
const maxListed = 16

// addOmittedCount adds an "and 3 more" row if a list of n items was truncated.
func (t *table) addOmittedCount(n int) {
	if n > maxListed {
		t.add("", t.texts.Begin().Str("and ").Num(uint64(n-maxListed)).Str(" more").End())
	}
}
