package figures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// target is a server's clickable area, which is its whole row.
type target struct {
	server raft.ID
	box    draw.Rect
}

type targets []target

// addRows adds a target for each row, offset by the table's top left corner.
func (t *targets) addRows(rows map[raft.ID]draw.Rect, corner draw.Point) {
	for _, id := range slices.Sorted(maps.Keys(rows)) {
		box := rows[id]
		box.X += corner.X
		box.Y += corner.Y
		*t = append(*t, target{server: id, box: box})
	}
}

// attribute formats the targets as an svg attribute for the manual's targets.js. Each target is a server name, x, y,
// width, height and corner radius.
func (t targets) attribute() string {
	const cornerRadius = 10
	var list []string
	for _, each := range t {
		b := each.box
		list = append(list, fmt.Sprintf("S%d %.0f %.0f %.0f %.0f %d", each.server, b.X, b.Y, b.W, b.H, cornerRadius))
	}
	return `data-targets="` + strings.Join(list, ",") + `"`
}
