package models

import (
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
)

// This file draws an election among five servers in a row, with a candidate at each end. The reader drags a band from
// each candidate over the voters that its request reaches. The models for chapters 2 and 10 share it.

const rivalsHeight = 400

// band holds the style and vertical positions for one candidate's part of the drawing.
type band struct {
	home  int // the candidate's column
	style string
	y     span

	tallyY, labelY       float64
	requestY, arrowheadY float64
}

var (
	leftBand = band{
		home: 1, style: "violet", y: span{62, 264},
		tallyY: 42, labelY: 79, requestY: 102, arrowheadY: 132,
	}
	rightBand = band{
		home: sim.RivalColumns, style: "orange", y: span{124, 338},
		tallyY: 358, labelY: 321, requestY: 298, arrowheadY: 270,
	}
)

func rivalsGrid(s screen) grid { return grid{1, (s.width - 2) / sim.RivalColumns} }

// drawBand draws a candidate's requests out to column reach, and its tally, such as "2 votes of 5".
func drawBand(p *picture, o sim.RivalsOutcome, b band, reach int, tally string) {
	g := rivalsGrid(p.screen)
	candidate := o.Column(b.home)
	id := candidate.ID
	first := min(b.home, reach)
	last := max(b.home, reach)
	x := g.columns(first, last)

	// The labels go at the candidate's end of the band, and the grip at the other.
	align := " start"
	textX := x.from + p.em/2
	gripX := x.to
	if b == rightBand {
		align = " end"
		textX = x.to - p.em/2
		gripX = x.from
	}

	title := "reached by " + serverName(id)
	if x.length() < 8*p.em {
		title = "reached"
	}
	p.box(key("band", id), "band "+b.style, x, b.y, "")
	p.text(key("reached", id), "small "+b.style+align, point{textX, b.labelY}, title)

	origin := point{g.column(b.home).middle(), b.requestY}
	p.line(key("sender", id), b.style, origin, point{origin.x, b.arrowheadY})
	p.line(key("requests", id), b.style, origin, point{gripX, b.requestY})
	for column := first; column <= last; column++ {
		if column != b.home {
			voterX := g.column(column).middle()
			p.arrow(key("request", id, column), b.style, point{voterX, b.requestY}, point{voterX, b.arrowheadY}, 0)
		}
	}

	result := label{b.style, serverName(id) + " has " + tally}
	if candidate.Leads() {
		result.text = serverName(id) + " leads with " + tally
	}
	if o.Won() {
		result.style = "bad"
	}
	p.text(key("tally", id), result.style+align, point{textX, b.tallyY}, result.text)
}

// reachSliders returns the sliders for both bands. Bands can only grow, and the left one stops at column leftLimit.
func reachSliders(o sim.RivalsOutcome, s screen, leftLimit int) []slider {
	g := rivalsGrid(s)
	left := slider{
		id:        1,
		value:     o.At.Left,
		minValue:  o.At.Left,
		maxValue:  leftLimit,
		to:        func(column int) sim.Position { return o.At.DeliverLeft(column) },
		grid:      g,
		lane:      around(leftBand.requestY, 2*minTouchSize),
		grip:      point{g.column(o.At.Left).to, leftBand.requestY},
		name:      "Reach of " + serverName(o.Left().ID) + "'s request",
		valueText: "as far as " + serverName(o.Column(o.At.Left).ID),
	}
	right := slider{
		id:        2,
		value:     o.At.Right,
		minValue:  2,
		maxValue:  o.At.Right,
		to:        func(column int) sim.Position { return o.At.DeliverRight(column) },
		grid:      g,
		lane:      around(rightBand.requestY, 2*minTouchSize),
		grip:      point{g.column(o.At.Right).from, rightBand.requestY},
		name:      "Reach of " + serverName(o.Right().ID) + "'s request",
		valueText: "as far as " + serverName(o.Column(o.At.Right).ID),
	}
	return []slider{left, right}
}

func drawVoters(p *picture, o sim.RivalsOutcome) {
	const serverY, voteY = 172, 234
	for i, s := range o.Row {
		x := rivalsGrid(p.screen).column(i + 1).middle()
		vote := voteLabel(o, s)
		drawServer(p, s, point{x, serverY}, 1.65*p.em)
		p.text(key("vote", s.ID), vote.style, point{x, voteY}, vote.text)
	}
}

// voteLabel describes a server's vote, in the colour of the candidate that it voted for.
func voteLabel(o sim.RivalsOutcome, s sim.Server) label {
	colours := map[int]string{o.Left().ID: leftBand.style, o.Right().ID: rightBand.style}
	colour, isCandidate := colours[s.ID]

	switch {
	case s.Term < o.Left().Term: // any vote that it cast was in an earlier election
		return label{"small dim", "not\nreached"}
	case isCandidate:
		return label{colour, fmt.Sprintf("for S%d\nitself", s.ID)}
	case len(s.Granted) == 2:
		return label{"bad", "for both\ntwo votes"}
	case len(s.Granted) == 0:
		return label{"small dim", fmt.Sprintf("refuses\nS%d", s.Refused[0])}
	case len(s.Refused) == 0:
		return label{colours[s.Granted[0]], fmt.Sprintf("for S%d\n", s.Granted[0])}
	}
	return label{colours[s.Granted[0]], fmt.Sprintf("for S%d\nrefuses S%d", s.Granted[0], s.Refused[0])}
}
