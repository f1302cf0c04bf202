package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// footMargin is the room below the ring or the islands, at scale 1. With their padding, it holds the
// foot line or a duplicate. It is there without them too, so that they do not move the servers.
const footMargin = 16

// arrange places the servers and clients of v in g.Area. The clients get the room of the largest cards,
// so that a further client does not move the servers.
func (g *Geometry) arrange(v *cluster.View, cuts *cutTable, o *Options) {
	shared := g.findSides(v, cuts, o.Glide)
	box := g.Area
	if box.H >= o.pt(roomForFoot) {
		box.H -= o.pt(footMargin)
	}
	g.shared = deck{}
	largest := cardForms[0].most
	clientsHaveRoom := shared > 0 || len(g.sides) == 1 && o.Glide != nil && o.Glide.KeepClientRoom
	inRow := o.Narrow && !o.hidesLogs() || box.W < o.pt(420)
	if clientsHaveRoom && inRow {
		row := draw.Rect{X: box.X + o.pt(8), Y: box.Y + 3, W: box.W - o.pt(16), H: max(box.H*0.15, o.pt(24))}
		g.shared = o.deal(shared, row, true)
		if o.hidesTools() { // a cue has room beside the card
			g.shared.rect.X = min(g.shared.rect.X, row.X+o.pt(6))
		}
		taken := max(g.shared.rect.H, min(row.H, o.pt(largest.Y))) + o.pt(8)
		box.Y, box.H = box.Y+taken, max(box.H-taken, 0)
	} else if clientsHaveRoom {
		head := o.pt(54)
		if o.closeUp() { // it has no heading
			head = 0
		}
		cutLeft(&box, o.pt(15))
		g.shared = o.deal(shared, draw.Rect{X: box.X, Y: box.Y + head, W: box.W * 0.3, H: box.H - head - o.pt(6)}, false)
		cutLeft(&box, max(g.shared.rect.W, min(box.W*0.3, o.pt(largest.X)))+max(box.W*0.045, o.pt(12)))
	} else {
		cutLeft(&box, o.pt(4))
		box.W = max(box.W-o.pt(4), 0)
	}
	if o.ButtonRoom > 0 {
		g.wide = false
		g.arrangeRows(o, box.Inset(2))
		g.placeClients()
		return
	}
	most := max(0.115*min(g.Area.H, g.Area.W*0.75), o.pt(46))
	g.wide = o.hidesLogs()
	if o.closeUp() {
		most = max(most, g.closeUpRadius())
		box = g.centreRing(box)
	}
	if len(g.sides) == 1 {
		g.sides[0].rect = box
		g.Radius = g.furnish(o, most)
	} else {
		g.arrangeIslands(o, box.Inset(1), most)
	}
	if o.closeUp() {
		g.approachServers()
		g.faceEachOther()
	}
	var servers [raft.MaxServers + 1]int // the next place, by side
	for i := range g.sides {
		servers[i] = g.firstPlace(i)
	}
	for i := range g.servers {
		p := &g.servers[i]
		d := &g.sides[p.side]
		unit, span := formations[d.servers][d.formation][servers[p.side]%d.servers], spanOf(d.servers, d.ring, g.Radius)
		p.at = draw.Point{X: d.ring.Center().X + unit.X*span.X, Y: d.ring.Center().Y + unit.Y*span.Y}
		p.home = p.at
		servers[p.side]++
	}
	g.placeClients()
}

// placeClients gives each client its card in the deck of its side.
func (g *Geometry) placeClients() {
	var clients [raft.MaxServers + 1]int // the next place, by side
	for i := range g.clients {
		c, d := &g.clients[i], &g.shared
		if c.side != noSide {
			d = &g.sides[c.side].deck
		}
		c.rect, c.counted = d.card(clients[c.side+1])
		clients[c.side+1]++
	}
}

// firstPlace returns the place of a side's first server in its formation. It turns an island so that
// its servers lie as they do on the ring, and their ways there do not cross. Two servers stay in the
// order of their names.
func (g *Geometry) firstPlace(side int) (best int) {
	d := &g.sides[side]
	if len(g.sides) == 1 || d.servers < 3 {
		return 0
	}
	ring, island := formations[len(g.servers)][0], formations[d.servers][d.formation]
	var leastWay float32
	for first := range island {
		place, way := first, float32(0)
		for i := range g.servers {
			if g.servers[i].side == side {
				step := distance(ring[i], island[place%len(island)])
				way += step * step
				place++
			}
		}
		const rounding = 1e-4 // of two equal ways, the first wins on every machine
		if first == 0 || way < leastWay-rounding {
			best, leastWay = first, way
		}
	}
	return best
}

// arrangeIslands divides box among the sides. The first island takes the top or the left, and the
// others share the rest in a grid. It chooses the division with the largest servers and cards.
func (g *Geometry) arrangeIslands(o *Options, box draw.Rect, most float32) {
	gap, others := min(o.pt(28), box.H*0.06), len(g.sides)-1
	divide := func(share float32, columns int, left bool) (worth float32) {
		first, rest := box, box
		worth = 1
		if left {
			first.W, worth = (box.W-gap)*share, 0.85
			rest.X, rest.W = box.X+first.W+gap, box.W-first.W-gap
		} else {
			first.H = (box.H - gap) * share
			rest.Y, rest.H = box.Y+first.H+gap, box.H-first.H-gap
		}
		g.sides[0].rect = first
		small, rows := gap/2, (others+columns-1)/columns
		w, h := (rest.W+small)/float32(columns), (rest.H+small)/float32(rows)
		for i := range others {
			g.sides[i+1].rect = draw.Rect{X: rest.X + float32(i%columns)*w, Y: rest.Y + float32(i/columns)*h, W: max(w-small, 0), H: max(h-small, 0)}
		}
		g.Radius = g.furnish(o, most)
		for i := range g.sides {
			worth *= g.sides[i].deck.worth
		}
		// Among equals, an island's area follows its number of servers.
		off := share - (float32(g.sides[0].servers)+0.3)/(float32(len(g.servers))+0.3*float32(len(g.sides)))
		if o.closeUp() { // a cue needs room in the larger one
			off *= 3
		}
		return worth * g.Radius * (1 - 0.1*off*off)
	}
	var best struct {
		worth, share float32
		columns      int
		left         bool
	}
	for _, left := range [...]bool{false, true} {
		for columns := 1; columns <= min(others, 6); columns++ {
			for share := float32(0.2); share < 0.81; share += 0.04 {
				if worth := divide(share, columns, left); worth > best.worth || best.columns == 0 {
					best.worth, best.share, best.columns, best.left = worth, share, columns, left
				}
			}
		}
	}
	twins := others == 1 && g.sides[0].servers == g.sides[1].servers && g.sides[0].clients == g.sides[1].clients
	if twins && o.hidesLogs() {
		best.share = 0.5
		best.left = best.left || box.W > 1.5*box.H
	}
	divide(best.share, best.columns, best.left)
}

// furnish divides the rectangle of each side among its heading, its clients and its servers. It
// returns the largest radius, up to most, at which all servers have room.
func (g *Geometry) furnish(o *Options, most float32) float32 {
	radius := most
	for i := range g.sides {
		d := &g.sides[i]
		pad := min(o.pt(14), d.rect.H*0.07, d.rect.W*0.07)
		d.ring, d.head, d.deck = d.rect.Inset(pad), draw.Rect{}, deck{worth: 1}
		if len(g.sides) == 1 { // only labels and buttons below the discs need room
			d.ring.Y, d.ring.H = d.ring.Y-pad/2, d.ring.H+pad/4
		} else if d.rect.H >= o.pt(56) && !o.hidesRoles() {
			d.head = draw.Rect{X: d.ring.X + 2, Y: d.rect.Y + pad/2, W: d.ring.W - 2, H: o.pt(16) + pad/2}
			d.ring.Y, d.ring.H = d.ring.Y+o.pt(17), d.ring.H-o.pt(17)
		}
		if d.clients > 0 {
			d.deck = o.deal(d.clients, draw.Rect{X: d.ring.X, Y: d.ring.Y + 2, W: d.ring.W * 0.32, H: d.ring.H - 2}, false)
			d.deck.rect.Y += (d.ring.H - 2 - d.deck.rect.H) / 2
			cutLeft(&d.ring, min(d.deck.rect.W+d.ring.W*0.08, d.ring.W))
		}
		r := g.fit(o, formations[d.servers][0], d.ring, most)
		d.formation = 0
		if other := g.fit(o, formations[d.servers][1], d.ring, most); other > r*1.1 && (len(g.sides) > 1 || d.servers == 2 || r < o.pt(14)) { // a ring, if it is legible
			r, d.formation = other, 1
		}
		radius = min(radius, r)
	}
	return radius
}

// formations has two ways to place each number of servers in a square of side 1 around the origin:
// a ring, and two staggered rows for flat islands. Both run clockwise from the top, so that each
// server keeps its neighbours. Two servers form a row or a column.
var formations = func() (all [raft.MaxServers + 1][2][]draw.Point) {
	all[1] = [2][]draw.Point{{{}}, {{}}}
	all[2] = [2][]draw.Point{{{X: -0.5}, {X: 0.5}}, {{Y: -0.5}, {Y: 0.5}}}
	for n := 3; n < len(all); n++ {
		var right, bottom float32
		for i := range n {
			p := polar(draw.Point{}, 1, float64(i)/float64(n))
			right, bottom = max(right, p.X), max(bottom, p.Y)
		}
		for i := range n {
			p := polar(draw.Point{}, 1, float64(i)/float64(n))
			all[n][0] = append(all[n][0], draw.Point{X: p.X / right / 2, Y: (p.Y+1)/(bottom+1) - 0.5})
			column := 2 * i // the upper row has the even columns, and the lower row returns on the odd ones
			if column >= n {
				column = 2*(n-i) - 1
			}
			all[n][1] = append(all[n][1], draw.Point{X: float32(column)/float32(n-1) - 0.5, Y: float32(column%2) - 0.5})
		}
	}
	return all
}()

// spanOf returns the width and the height over which the middles of n servers of radius r spread.
func spanOf(n int, box draw.Rect, r float32) draw.Point {
	most := r * (1.4 + 1.7*float32(n))
	return draw.Point{X: min(max(box.W-2*r, 0), most), Y: min(max(box.H-2*r, 0), most*0.85)}
}

// fit returns the largest radius, up to most, at which a formation in box leaves room for messages
// between neighbours. Small and numerous servers are closer together, so that their names stay legible.
func (g *Geometry) fit(o *Options, formation []draw.Point, box draw.Rect, most float32) float32 {
	n, gap := len(formation), min(5.5/float32(len(g.servers)), 1.1)
	fits := func(r float32) bool {
		span, apart := spanOf(n, box, r), r*(2.1+gap*min(0.3+r/o.pt(64), 1))
		for i, p := range formation {
			// The nearest servers are the next two, and the one opposite in the other row.
			for _, k := range [...]int{i + 1, i + 2, n - 1 - i, n - i} {
				if k <= i || k >= n {
					continue
				}
				if x, y := (p.X-formation[k].X)*span.X, (p.Y-formation[k].Y)*span.Y; x*x+y*y < apart*apart {
					return false
				}
			}
		}
		return true
	}
	low, high := float32(1), max(min(most, box.W/2, box.H/2), 1)
	if fits(high) {
		return high
	}
	for range 8 {
		if r := (low + high) / 2; fits(r) {
			low = r
		} else {
			high = r
		}
	}
	return low
}

// deck is a grid of cards of clients.
type deck struct {
	rect       draw.Rect
	size, step draw.Point // of a card, and from one to the next
	n, shown   int        // the numbers of clients and of those with a card
	columns    int
	row        bool    // it is above the servers, and not beside them
	worth      float32 // of the form of its cards
	buttons    float32 // the free height below each card
}

// cardForms are the sizes of cards, from two lines of text down to a name.
var cardForms = [...]struct {
	least, most draw.Point
	gap, worth  float32
}{
	{draw.Point{X: 104, Y: 40}, draw.Point{X: 128, Y: 50}, 6, 1},
	{draw.Point{X: 112, Y: 24}, draw.Point{X: 128, Y: 34}, 4, 0.92},
	{draw.Point{X: 56, Y: 22}, draw.Point{X: 72, Y: 42}, 4, 0.86},
	{draw.Point{X: 34, Y: 19}, draw.Point{X: 38, Y: 24}, 3, 0.72},
}

// deal arranges n cards of the largest possible form in box: in few rows, or else in few columns. If
// some clients have no room, the last place has their number.
func (o *Options) deal(n int, box draw.Rect, row bool) (d deck) {
	if n == 0 {
		return d
	}
	for i, form := range cardForms {
		gap := o.pt(form.gap)
		columns, rows := int((box.W+gap)/(o.pt(form.least.X)+gap)), int((box.H+gap)/(o.pt(form.least.Y)+gap))
		if columns*rows < n && i < len(cardForms)-1 {
			continue
		}
		columns, rows = max(columns, 1), max(rows, 1)
		d = deck{n: n, shown: n, row: row, worth: form.worth}
		if columns*rows < n {
			d.shown, d.worth = columns*rows-1, 0.5
		} else if row {
			rows = (n + columns - 1) / columns
			columns = (n + rows - 1) / rows
		} else {
			columns = (n + rows - 1) / rows
			rows = (n + columns - 1) / columns
		}
		d.columns = columns
		d.size.X = max(min(o.pt(form.most.X), (box.W+gap)/float32(columns)-gap, box.W*0.74), o.pt(form.least.X))
		d.size.Y = max(min(o.pt(form.most.Y), (box.H+gap)/float32(rows)-gap), o.pt(form.least.Y))
		d.step = draw.Point{X: d.size.X + gap, Y: d.size.Y + gap}
		if !row && rows > 1 {
			d.step.Y = max(min((box.H-d.size.Y)/float32(rows-1), d.size.Y+3*gap), d.step.Y)
		}
		d.rect = draw.Rect{X: box.X, Y: box.Y, W: d.step.X*float32(columns) - gap, H: d.step.Y*float32(rows-1) + d.size.Y}
		if row {
			d.rect.X += (box.W - d.rect.W) / 2
		}
		break
	}
	return d
}

// card returns the rectangle of the i-th client. counted reports that it has no card of its own.
func (d *deck) card(i int) (r draw.Rect, counted bool) {
	k := min(i, d.shown)
	return draw.Rect{X: d.rect.X + float32(k%d.columns)*d.step.X, Y: d.rect.Y + float32(k/d.columns)*d.step.Y, W: d.size.X, H: d.size.Y}, i >= d.shown
}
