package rows

import (
	"cmp"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// contentWidths holds the widths that a figure's text needs. Each is the maximum over all frames, without padding, or 0
// if no frame has that kind of text.
type contentWidths struct {
	arrowLabels float32
	lanes       float32 // number of arrow lanes
	hasSides    bool    // brackets show two overlapping sides of a partition

	cell       cellWidths
	groupLabel float32 // in its shortest form, with its gap
	snapshot   float32
	// afterSnapshot is the lowest index that directly follows a snapshot in any frame, or 0.
	afterSnapshot raft.Index

	client    float32   // the whole card
	state     float32   // with "leader" above "term 2"
	stateLine float32   // with both on one line
	fields    []float32 // indexed by column
}

// cellWidths holds the width of the longest cell text in each style.
type cellWidths struct {
	usual float32
	small float32 // in the smallest font
	split float32 // in the smallest font, with a title such as "month=May" on two lines
}

func measure(st *style, tables []*Table) contentWidths {
	w := contentWidths{fields: make([]float32, len(tables[0].columns))}
	for i, c := range tables[0].columns {
		w.fields[i] = max(regularWidth(c.heading.title), regularWidth(c.heading.detail))
	}

	for _, t := range tables {
		for _, b := range bundleArrows(t) {
			w.lanes = max(w.lanes, float32(b.lane+1))
			w.arrowLabels = max(w.arrowLabels, labelWidth(b.label, arrowText), regularWidth(b.status))
		}
		for _, c := range t.allCells() {
			w.cell.usual = max(w.cell.usual, labelWidth(c.label, st.text))
			w.cell.small = max(w.cell.small, labelWidth(c.label, smallText))
			w.cell.split = max(w.cell.split, labelWidth(cmp.Or(c.splitTitle, c.label), smallText), regularWidth(c.label.detail))
		}
		for _, g := range t.groups {
			w.groupLabel = max(w.groupLabel, regularWidth(g.labels[len(g.labels)-1])+groupLabelGap)
		}
		w.hasSides = w.hasSides || t.bridge > 0
		if len(t.tallies) > 0 {
			for i := range w.fields {
				w.fields[i] = max(w.fields[i], regularWidth(unusedList))
			}
		}
		for i := range t.rows {
			if r := &t.rows[i]; r.isClient() {
				w.client = max(w.client, st.clientWidth(r))
			} else if !r.absent {
				w.addRow(st, r)
			}
		}
	}
	return w
}

func (w *contentWidths) addRow(st *style, r *row) {
	w.state = max(w.state, labelWidth(r.state, st.text))
	w.stateLine = max(w.stateLine, boldWidth(r.state.title, smallText)+st.padding+regularWidth(r.state.detail))
	for i, field := range r.fields {
		w.fields[i] = max(w.fields[i], labelWidth(field, st.text))
	}
	if s := &r.snapshot; s.index > 0 {
		w.snapshot = max(w.snapshot, regularWidth(s.heading()), regularWidth(s.sessions), boldWidth(s.values, st.text))
		w.afterSnapshot = min(cmp.Or(w.afterSnapshot, s.index+1), s.index+1)
	}
}

func regularWidth(s string) float32 { return text.Width(draw.Sans, smallText, s) }

func boldWidth(s string, size float32) float32 { return text.Width(draw.SansBold, size, s) }

func labelWidth(l label, size float32) float32 {
	return max(boldWidth(l.title, size), regularWidth(l.detail))
}
