package rows

import "raftarium/raft"

// logPlace has the places of the parts of a log. A part that no frame has is 0 wide.
type logPlace struct {
	log      span   // all parts together
	snapshot span   // begins with the log, and covers the slots of the entries that it has replaced
	stub     span   // stands for the entries that the figure leaves out
	slots    []slot // in the order of their indexes
}

// placeLog places a log that begins at left. need has the widths of its texts, and slots has its columns.
//
// A snapshot in one row shares its room with the first slots of the others, so a gap grows up to the snapshot's end, and
// the entry after the snapshot begins there:
//
//	slots  1    2 to 12          13
//	S1     [snapshot to 12     ] [x=m]
//	S3     [x=a]
func (st *style) placeLog(need *demand, slots []slot, left, cellWidth float32) (l logPlace) {
	l.snapshot.x = left
	if need.snapshot > 0 {
		l.snapshot.w = need.snapshot + st.padding
	}
	besideSnapshot := l.snapshot.end() + st.cellGap

	x := left
	if st.options.omitsEntries() {
		if !st.options.Logs { // the stub stands for the entries after the snapshot
			x = besideSnapshot
		}
		l.stub = span{x, stubWidth}
		x = l.stub.end() + st.cellGap
	}

	for _, s := range slots {
		if s.first == need.afterSnapshot {
			x = max(x, besideSnapshot)
		}
		s.span = span{x, cellWidth}
		if s.isGap {
			s.w = max(s.w, l.snapshot.end()-x)
		}
		l.slots = append(l.slots, s)
		x = s.end() + st.cellGap
	}

	l.log = span{left, max(x-st.cellGap, l.snapshot.end()) - left}
	isAloneOnDisk := st.options.Disk && !st.options.Vote
	if isAloneOnDisk { // the box of the disk must still hold its heading
		l.log.w = max(l.log.w, st.storeHeadingWidth(diskHeading))
	}
	return l
}

// cellsSpan returns the range of x of the indexes from first to last.
func (l *logPlace) cellsSpan(first, last raft.Index) span {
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
