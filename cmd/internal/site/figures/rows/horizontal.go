package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
)

// horizontal holds a layout's x coordinates:
//
//	left           nameX  log           fields  stateX  right
//	|              |      |             |       |       |
//	heartbeat +--- (S1)   [x=a] [x=b]   b       leader
//	          +--> (S2)   [x=a]         a       follower
//	          gutter
type horizontal struct {
	left   float32
	gutter float32 // the width of the arrows
	nameX  float32
	logSpans
	indexes []indexLabel // indexed by slot
	fields  []span       // indexed by column
	stateX  float32      // unused if stacked
	right   float32

	cellWidth float32
	// stacked puts each server's state above its cells, for when a phone has no space beside them.
	stacked bool
}

// indexRise returns the height that staggered index labels add to the headings.
func (h *horizontal) indexRise() (rise float32) {
	for _, l := range h.indexes {
		rise = max(rise, l.rise)
	}
	return rise
}

// diskSpan returns the horizontal extent of the disk boxes.
func diskSpan(h *horizontal, columns []column) span {
	end := h.log.end() + storePadding
	for i, c := range columns {
		if c.part == article.PartDisk {
			end = h.fields[i].end()
		}
	}
	from := h.log.x - storePadding
	return span{from, end - from}
}

// memorySpan returns the horizontal extent of the memory boxes. It's empty if there are no in-memory columns.
func memorySpan(h *horizontal, columns []column) span {
	first := slices.IndexFunc(columns, func(c column) bool { return c.isInMemory() })
	if first < 0 {
		return span{}
	}
	from := h.fields[first].x
	last := first
	for last+1 < len(h.fields) && columns[last+1].isInMemory() { // voter lists may follow
		last++
	}
	return span{from, h.fields[last].end() - from}
}
