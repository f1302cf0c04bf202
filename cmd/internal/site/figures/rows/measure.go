package rows

import (
	"cmp"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// demand has the room that the texts of a figure need. Each width is the largest in any frame, without padding, and is 0
// if no frame has such a text.
type demand struct {
	arrowLabels float32
	lanes       float32 // the number of arrows beside each other
	hasSides    bool    // brackets show two overlapping sides of a partition

	cell       cellTexts
	groupLabel float32 // in its shortest form, with its gap
	snapshot   float32
	// afterSnapshot is the first index that stands beside a snapshot in some frame, or 0.
	afterSnapshot raft.Index

	client    float32   // the whole card
	state     float32   // with "leader" above "term 2"
	stateLine float32   // with both on one line
	fields    []float32 // by column
}

// cellTexts has the width of the longest text in a cell, for each way to write it.
type cellTexts struct {
	usual float32
	small float32 // in the smallest font
	split float32 // in the smallest font, with a title such as "month=May" on two lines
}

func measure(st *style, tables []*Table) demand {
	d := demand{fields: make([]float32, len(tables[0].columns))}
	for i, c := range tables[0].columns {
		d.fields[i] = max(regularWidth(c.heading.title), regularWidth(c.heading.detail))
	}

	for _, t := range tables {
		for _, b := range bundlesOf(t) {
			d.lanes = max(d.lanes, float32(b.lane+1))
			d.arrowLabels = max(d.arrowLabels, labelWidth(b.label, arrowText), regularWidth(b.status))
		}
		for _, c := range t.allCells() {
			d.cell.usual = max(d.cell.usual, labelWidth(c.label, st.text))
			d.cell.small = max(d.cell.small, labelWidth(c.label, smallText))
			d.cell.split = max(d.cell.split, labelWidth(cmp.Or(c.halves, c.label), smallText), regularWidth(c.label.detail))
		}
		for _, g := range t.groups {
			d.groupLabel = max(d.groupLabel, regularWidth(g.labels[len(g.labels)-1])+groupLabelGap)
		}
		d.hasSides = d.hasSides || t.bridge > 0
		if len(t.tallies) > 0 {
			for i := range d.fields {
				d.fields[i] = max(d.fields[i], regularWidth(unusedList))
			}
		}
		for i := range t.rows {
			if r := &t.rows[i]; r.isClient() {
				d.client = max(d.client, st.clientWidth(r))
			} else if !r.absent {
				d.addRow(st, r)
			}
		}
	}
	return d
}

func (d *demand) addRow(st *style, r *row) {
	d.state = max(d.state, labelWidth(r.state, st.text))
	d.stateLine = max(d.stateLine, boldWidth(r.state.title, smallText)+st.padding+regularWidth(r.state.detail))
	for i, field := range r.fields {
		d.fields[i] = max(d.fields[i], labelWidth(field, st.text))
	}
	if s := &r.snapshot; s.index > 0 {
		d.snapshot = max(d.snapshot, regularWidth(s.heading()), regularWidth(s.sessions), boldWidth(s.values, st.text))
		d.afterSnapshot = min(cmp.Or(d.afterSnapshot, s.index+1), s.index+1)
	}
}

func regularWidth(s string) float32 { return text.Width(draw.Sans, smallText, s) }

func boldWidth(s string, size float32) float32 { return text.Width(draw.SansBold, size, s) }

func labelWidth(l label, size float32) float32 {
	return max(boldWidth(l.title, size), regularWidth(l.detail))
}
