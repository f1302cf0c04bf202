package figures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// target is the part of a picture that takes the click on a server: its whole row.
type target struct {
	server raft.ID
	box    draw.Rect
}

type targets []target

// addRows takes the rectangles of a table whose top left corner is at a point of the picture.
func (t *targets) addRows(rows map[raft.ID]draw.Rect, corner draw.Point) {
	for _, id := range slices.Sorted(maps.Keys(rows)) {
		box := rows[id]
		box.X += corner.X
		box.Y += corner.Y
		*t = append(*t, target{server: id, box: box})
	}
}

// attribute returns the targets for the svg element, from which targets.js of the manual reads them. Each one has the name of
// its server, its x, y, width and height, and the radius of its corners.
func (t targets) attribute() string {
	const cornerRadius = 10
	var list []string
	for _, each := range t {
		b := each.box
		list = append(list, fmt.Sprintf("S%d %.0f %.0f %.0f %.0f %d", each.server, b.X, b.Y, b.W, b.H, cornerRadius))
	}
	return `data-targets="` + strings.Join(list, ",") + `"`
}
