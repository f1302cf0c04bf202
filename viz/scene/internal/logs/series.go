package logs

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Series keeps an animated figure's layout steady. If each image chose its own layout, the rows, cells and legend would
// jump around during playback, so a Series records the most space that any image needs.
//
// Pass every image to [Series.Add] first, then draw them with In.Series set. The zero value is an empty series.
type Series struct {
	servers        []raft.ID  // every server in any image, sorted; each gets a row
	last           raft.Index // the last index of the longest log
	leadingEntries raft.Index // leading entries that need no column in any image
	key            string     // the key whose value the logs show
	widestLabel    float32    // width of the widest cell label
	votersWidth    float32    // width of the voters column, or 0
	hasReasons     bool       // some image explains a refusal
	hasBadge       bool       // some image has a badge such as "on 3 of 5" below a column
	overwriteRows  int        // the maximum in any image
	marks          marks      // the union over all images, for the legend
}

// Add records the space that one image needs. To measure it, Add draws the image on cv as if it stood alone, but
// without folds.
func (s *Series) Add(cv *canvas.Canvas, v *cluster.View, area draw.Rect, in In) {
	in.Series = nil
	in.measuresSeries = true
	l, listed := drawTable(cv, v, &in, area)

	if len(s.servers) == 0 { // the first image initializes the minimum
		s.leadingEntries = l.extent.leading
	}
	s.leadingEntries = min(s.leadingEntries, l.extent.leading)
	s.last = max(s.last, l.extent.last)
	s.widestLabel = max(s.widestLabel, l.geo.widestLabel)
	s.hasBadge = s.hasBadge || !l.subject.badge.Empty()
	s.marks |= listed
	s.overwriteRows = max(s.overwriteRows, l.overwrites.count)
	s.key = cmp.Or(l.key, s.key)
	if l.columns.hasVoters() {
		metrics := newColumnMetrics(&l.geo.rowGeometry, l.geo.right-l.geo.cells.X)
		s.votersWidth = max(s.votersWidth, votersColumn{}.width(l.columns.source, metrics))
	}

	// In a series, rows that only give context, such as "Voted for S3", also need the reason column. The chooser only
	// counts them if in.Series is set.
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

// steadyExtent widens one image's extent to cover the whole series, unless the logs are long enough to scroll. s may be
// nil, here and in badgeSpace.
func (s *Series) steadyExtent(e extent) extent {
	if s != nil && s.last-s.leadingEntries <= maxFullyShownLog {
		e.last = s.last
		e.leading = s.leadingEntries
	}
	return e
}

// badgeSpace returns the height reserved for the badge, between the rows and the legend.
func (s *Series) badgeSpace(style *canvas.Style) float32 {
	const height = 24
	if s != nil && s.hasBadge {
		return style.Pt(height)
	}
	return 0
}
