package rows

import (
	"slices"

	"raftarium/raft"
)

// span is a horizontal range.
type span struct{ x, w float32 }

func (s span) end() float32 { return s.x + s.w }

// slot is a log column. It holds either one index or a gap, a range of entries that no frame shows.
type slot struct {
	span
	first, last raft.Index
	isGap       bool
}

// logSlots returns the log columns, not yet positioned. If the frames show entries 1, 13 and 14, the slots are 1, a gap
// for 2–12, 13 and 14.
func logSlots(o *Options, tables []*Table) (slots []slot) {
	var used []raft.Index
	for _, t := range tables {
		for _, c := range t.allCells() {
			used = append(used, c.index)
		}
		for i := range t.rows {
			r := &t.rows[i]
			if o.Next && r.progress.next > 0 {
				used = append(used, r.progress.next)
			}
		}
		slices.Sort(used)
		used = slices.Compact(used)
	}

	next := raft.Index(max(o.From, 1))
	for _, i := range used {
		if i > next {
			slots = append(slots, slot{first: next, last: i - 1, isGap: true})
		}
		slots = append(slots, slot{first: i, last: i})
		next = i + 1
	}
	return slots
}

// indexLabel is the number above a slot.
type indexLabel struct {
	span
	text string
	// rise is 0, or the height of a line if the number would run into the one before it.
	rise float32
}

// placeIndexes returns the labels for slots, which must already be positioned. In narrow columns, the labels are
// staggered:
//
//	        11
//	8 9 10      12
func placeIndexes(slots []slot, hasTicks bool) (labels []indexLabel) {
	const leastGap = 5
	var tickWidth float32
	if hasTicks {
		tickWidth = 14
	}

	for i, s := range slots {
		l := indexLabel{text: number(s.first)}
		if s.first != s.last {
			l.text += " to " + number(s.last)
		}
		if i == 0 {
			l.text = "entry " + l.text
		}
		l.w = regularWidth(l.text)
		l.x = min(s.x+(s.w-l.w)/2, s.end()-l.w-tickWidth) // the word "entry" may overhang the names

		if i > 0 && labels[i-1].rise == 0 && l.x < labels[i-1].end()+max(leastGap, tickWidth) {
			l.rise = digitLine
		}
		labels = append(labels, l)
	}
	return labels
}

// digitLine is the height of a line that has only digits.
const digitLine = 10

// logSpans holds the horizontal extent of each part of a log. Parts that no frame uses have zero width.
type logSpans struct {
	log      span   // all parts together
	snapshot span   // starts where the log does, overlapping the slots that it replaces
	stub     span   // stands for the entries that the figure leaves out
	slots    []slot // in index order
}

// cellsSpan returns the horizontal extent of entries first to last, inclusive.
func (l *logSpans) cellsSpan(first, last raft.Index) span {
	from, to := l.log.x, l.log.x
	for _, s := range l.slots {
		if s.first <= first {
			from = s.x
		}
		if s.first <= last {
			to = s.end()
		}
	}
	return span{from, to - from}
}

// deletedLabel describes the entries that a snapshot replaced, or returns "" if no label fits in width.
func deletedLabel(last raft.Index, width float32) string {
	const margins = 12
	short := "1 to " + number(last) + " deleted"
	for _, words := range []string{"entries " + short, short} {
		if regularWidth(words)+margins < width {
			return words
		}
	}
	return ""
}
