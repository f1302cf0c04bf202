package inspector

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// row is a line of the inspector: a heading without a value, or a label with a value.
type row struct {
	label, value string
	color        draw.Color // of the value; 0 is the normal text colour
	linked       bool       // the value is a link
	to           canvas.Instant

	height float32
	margin float32 // the part of height above the text, which makes a link large enough to press
}

func (r *row) isHeading() bool { return r.value == "" }

// section adds a heading.
func (ins *inspector) section(label string) {
	ins.rows = append(ins.rows, row{label: label})
}

func (ins *inspector) add(label, value string) { ins.addIn(label, value, 0) }

func (ins *inspector) number(label string, n uint64) { ins.add(label, ins.Texts.Begin().Num(n).End()) }

// addIn adds a row whose value has a colour.
func (ins *inspector) addIn(label, value string, c draw.Color) {
	if value == "" {
		value = "–"
	}
	ins.rows = append(ins.rows, row{label: label, value: value, color: c})
}

// linkRow makes the last row a link to an instant. event is 0 if only the time is known.
func (ins *inspector) linkRow(event netsim.EventID, at netsim.Time) {
	r := &ins.rows[len(ins.rows)-1]
	r.linked = true
	r.to = canvas.Instant{Event: event, At: at}
}

func (ins *inspector) timerRow(name string, timer cluster.TimerView) {
	if timer.Running {
		t := ins.Texts.Begin()
		ins.add(name, t.Duration(timer.Left).Str(" of ").Duration(timer.Total).End())
	}
}

// maxListed is the maximum length of a list in the inspector.
const maxListed = 16

// more ends a list of n elements with the number of those that it omits.
func (ins *inspector) more(n int) {
	if n > maxListed {
		ins.add("", ins.Texts.Begin().Str("and ").Num(uint64(n-maxListed)).Str(" more").End())
	}
}
