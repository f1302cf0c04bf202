package logs

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// A series is the sequence of pictures of an animated figure. If each picture chose its own layout, the rows and cells
// would jump while it plays. So the caller first adds all pictures to a Series, which records the most room that any
// of them needs. Each picture is then drawn with that room.

// Series has the room that all pictures of an animation need, so that rows, columns, cells and the legend keep their
// places while it plays. Add each picture with [Series.Add], and then draw them with In.Series. The zero Series
// has no pictures.
type Series struct {
	servers       []raft.ID  // all servers of any picture, in order; each has a row
	last          raft.Index // the last index of the longest log
	foldedEntries raft.Index // the number of entries at the start that need no column in any picture
	key           string     // the key whose value the logs show
	widestLabel   float32    // the width of the widest label of a cell
	votersWidth   float32    // the width of the column of voters, or 0
	hasReasons    bool       // some picture explains a refusal
	hasBadge      bool       // some picture has a badge such as "on 3 of 5" below a column
	overwriteRows int        // the most rows of overwritten entries
	marks         marks      // the marks of all pictures, for the legend
}

// Add adds the room that a picture needs. To find that out, it draws the picture on cv, as if it stood alone.
func (s *Series) Add(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In) {
	in.Series = nil
	l, listed := drawTable(cv, v, &in, area)

	if len(s.servers) == 0 { // the first picture starts the minimum
		s.foldedEntries = l.extent.folded
	}
	s.foldedEntries = min(s.foldedEntries, l.extent.folded)
	s.last = max(s.last, l.extent.last)
	s.widestLabel = max(s.widestLabel, l.geo.widestLabel)
	s.hasBadge = s.hasBadge || !l.subject.badge.Empty()
	s.marks |= listed
	s.overwriteRows = max(s.overwriteRows, l.overwrites.count)
	s.key = cmp.Or(l.key, s.key)
	if l.columns.hasVoters() {
		room := newColumnRoom(&l.geo.rowGeometry, l.geo.right-l.geo.cells.X)
		s.votersWidth = max(s.votersWidth, votersColumn{}.width(l.columns.source, room))
	}

	// In a series, a row that only gives the context of a refusal, such as "Voted for S3", also needs the column of
	// reasons. The chooser counts such rows only if in.Series is set.
	in.Series = s
	reasons := newReasonChooser(cv, v, &in)
	s.hasReasons = s.hasReasons || reasons.hasAny()

	for i := range v.Servers {
		id := v.Servers[i].ID
		if row, found := slices.BinarySearch(s.servers, id); !found {
			s.servers = slices.Insert(s.servers, row, id)
		}
	}
}

// steadyExtent replaces the extent of one picture with that of all pictures, unless the logs are so long that they must
// scroll. s may be nil, here and in badgeRoom.
func (s *Series) steadyExtent(e extent) extent {
	if s != nil && s.last-s.foldedEntries <= maxWholeLog {
		e.last = s.last
		e.folded = s.foldedEntries
	}
	return e
}

// badgeRoom returns the height that a series keeps free for the badge, between the rows and the legend.
func (s *Series) badgeRoom(style *canvas.Style) float32 {
	const height = 24
	if s != nil && s.hasBadge {
		return style.Pt(height)
	}
	return 0
}
