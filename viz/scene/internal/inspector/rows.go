package inspector

import (
	"cmp"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// This file has the helpers with which the other files add rows. They only collect the rows, and draw.go draws
// them.

// row is a line of the inspector: a heading without a value, or a label with a value.
type row struct {
	label, value string
	color        draw.Color     // of the value; 0 is the normal text colour
	linked       bool           // the value is a link
	to           canvas.Instant // the moment of the run to which the link moves the playhead

	// measure sets these fields.
	height float32
	margin float32 // the part of height above the text, which makes a link large enough to press
}

func (r *row) isHeading() bool { return r.value == "" }

func (ins *inspector) addHeading(label string) {
	ins.rows = append(ins.rows, row{label: label})
}

// addRow adds a row with a label and a value.
func (ins *inspector) addRow(label, value string) { ins.addColored(label, value, 0) }

// addNumber adds a row whose value is a number.
func (ins *inspector) addNumber(label string, n uint64) {
	ins.addRow(label, ins.Texts.Begin().Num(n).End())
}

// addColored adds a row whose value has a colour. An empty value becomes a dash, because a row without a value is
// a heading.
func (ins *inspector) addColored(label, value string, c draw.Color) {
	ins.rows = append(ins.rows, row{label: label, value: cmp.Or(value, "–"), color: c})
}

// linkLastRow makes the last row a link that moves the playhead to an event at a time.
func (ins *inspector) linkLastRow(event netsim.EventID, at netsim.Time) {
	r := &ins.rows[len(ins.rows)-1]
	r.linked = true
	r.to = canvas.Instant{Event: event, At: at}
}

// linkLastRowToTime is like linkLastRow, for a time whose event is not known.
func (ins *inspector) linkLastRowToTime(at netsim.Time) { ins.linkLastRow(0, at) }

// addTimerRow adds the remaining and the total time of a timer, if it is running.
func (ins *inspector) addTimerRow(name string, timer cluster.TimerView) {
	if timer.Running {
		t := ins.Texts.Begin()
		ins.addRow(name, t.Duration(timer.Left).Str(" of ").Duration(timer.Total).End())
	}
}

// maxListed is the maximum length of a list in the inspector.
const maxListed = 16

// addOmittedCount ends a list of n elements with the number of those that it omits.
func (ins *inspector) addOmittedCount(n int) {
	if n > maxListed {
		ins.addRow("", ins.Texts.Begin().Str("and ").Num(uint64(n-maxListed)).Str(" more").End())
	}
}
