package rows

import (
	"slices"

	"raftarium/cmd/internal/article"
)

// horizontal has the places of a layout from left to right:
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
	logPlace
	indexes []indexLabel // by slot
	fields  []span       // by column
	stateX  float32      // unused if stacked
	right   float32

	cellWidth float32
	// stacked puts the state of each server above its cells, because a phone has no room beside them.
	stacked bool
}

// indexRise returns the height that the raised numbers add to the headings.
func (h *horizontal) indexRise() (rise float32) {
	for _, l := range h.indexes {
		rise = max(rise, l.rise)
	}
	return rise
}

// diskSpan returns the range of x of the disks.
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

// memorySpan returns the range of x of the memories, which is empty if no column is in memory.
func memorySpan(h *horizontal, columns []column) span {
	first := slices.IndexFunc(columns, func(c column) bool { return c.isInMemory() })
	if first < 0 {
		return span{}
	}
	from := h.fields[first].x
	last := first
	for last+1 < len(h.fields) && columns[last+1].isInMemory() { // lists of voters may follow
		last++
	}
	return span{from, h.fields[last].end() - from}
}
