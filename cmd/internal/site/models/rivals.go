package models

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// rivals is an election among five servers in a row, with a candidate at each end. The reader drags a band from each
// candidate over the voters that its request reaches. The models of chapters 2 and 10 share it.
type rivals struct {
	*cluster
	order []int // the servers, from left to right
}

// Each knob is the column of the farthest server that a candidate reaches. With 2 and 3, the left band covers the
// columns 1 and 2, and the right one 3 to 5.
const leftKnob, rightKnob = 1, 2

const rivalsHeight = 400

// band has the style and the heights of one candidate's part of the picture.
type band struct {
	style                string
	knob, home           int // home is the candidate's column
	y                    span
	tallyY, labelY       float64
	requestY, arrowheadY float64
}

var (
	leftBand  = band{style: "violet", knob: leftKnob, home: 1, y: span{62, 264}, tallyY: 42, labelY: 79, requestY: 102, arrowheadY: 132}
	rightBand = band{style: "orange", knob: rightKnob, home: 5, y: span{124, 338}, tallyY: 358, labelY: 321, requestY: 298, arrowheadY: 270}
)

func rivalsGrid(s screen) grid { return grid{1, (s.width - 2) / 5} }

// elect lets both candidates time out. The request from nearer by arrives first, and in the middle that from the left.
func (r rivals) elect(at position) {
	column := func(id int) int { return 1 + slices.Index(r.order, id) }
	distance := func(m message) int { return max(column(m.from)-column(m.to), column(m.to)-column(m.from)) }
	r.step(r.order[0], &raft.TimerFired{Key: raft.TimerElection})
	r.step(r.order[4], &raft.TimerFired{Key: raft.TimerElection})
	slices.SortStableFunc(r.inFlight, func(a, b message) int { return distance(a) - distance(b) })
	r.deliverVotes(func(candidate, voter int) bool {
		if candidate == r.order[0] {
			return column(voter) <= at[leftKnob]
		}
		return column(voter) >= at[rightKnob]
	})
}

// drawBand draws the requests of a candidate with its count of votes. The band can end in the columns least to most.
func (r rivals) drawBand(p *picture, b band, least, most int, tally string) {
	g := rivalsGrid(p.screen)
	id, end := r.order[b.home-1], p.at[b.knob]
	first, last := min(b.home, end), max(b.home, end)
	x := g.columns(first, last)
	align := " start"
	outer, inner := x.from+p.em/2, x.to
	if b == rightBand {
		align = " end"
		outer, inner = x.to-p.em/2, x.from
	}

	p.box(key("band", id), "band "+b.style, x, b.y, "")
	label := "reached by " + serverName(id)
	if x.length() < 8*p.em {
		label = "reached"
	}
	p.text(key("reached", id), "small "+b.style+align, point{outer, b.labelY}, label)
	origin := point{g.column(b.home).middle(), b.requestY}
	p.line(key("sender", id), b.style, origin, point{origin.x, b.arrowheadY})
	p.line(key("requests", id), b.style, origin, point{inner, b.requestY})
	for i := first; i <= last; i++ {
		if voterX := g.column(i).middle(); i != b.home {
			p.arrow(key("request", id, i), b.style, point{voterX, b.requestY}, point{voterX, b.arrowheadY}, 0)
		}
	}

	style, verb := b.style, " has "
	if r.leads(id) {
		verb = " leads with "
	}
	if p.won {
		style = "bad"
	}
	p.text(key("tally", id), style+align, point{outer, b.tallyY}, serverName(id)+verb+tally)
	p.slider(slider{
		knob: b.knob, least: least, most: most, grid: g, lane: around(b.requestY, 2*fingerSize), grip: point{inner, b.requestY},
		name: "Reach of the request of " + serverName(id), value: "as far as " + serverName(r.order[end-1]),
	})
}

func (r rivals) drawVoters(p *picture) {
	const serverY, voteY = 172, 234
	colours := map[int]string{r.order[0]: leftBand.style, r.order[4]: rightBand.style}
	for i, id := range r.order {
		s := r.servers[id]
		style, text := "small dim", "not\nreached"
		switch {
		case s.state.Term < r.status(r.order[0]).Term: // any vote that it has given belongs to an earlier election
		case colours[id] != "":
			style, text = colours[id], fmt.Sprintf("for S%d\nitself", id)
		case len(s.granted) == 2:
			style, text = "bad", "for both\ntwo votes"
		case len(s.granted) == 1 && len(s.refused) == 1:
			style, text = colours[s.granted[0]], fmt.Sprintf("for S%d\nrefuses S%d", s.granted[0], s.refused[0])
		case len(s.granted) == 1:
			style, text = colours[s.granted[0]], fmt.Sprintf("for S%d\n", s.granted[0])
		case len(s.refused) == 1:
			text = fmt.Sprintf("refuses\nS%d", s.refused[0])
		}
		x := rivalsGrid(p.screen).column(i + 1).middle()
		p.server(id, r.role(id), s.state.Term, point{x, serverY}, 1.65*p.em)
		p.text(key("vote", id), style, point{x, voteY}, text)
	}
}
