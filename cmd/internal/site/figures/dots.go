package figures

import (
	"fmt"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/ui"
)

// This file draws the outages of many elections as piles of dots. Each pile has a box and a range of times, and no axis
// runs below them, because the place of a dot within its pile means nothing.

const (
	pileTime = 200 * time.Millisecond // the range of the outages in one pile
	piles    = 11                     // the last one has all longer outages
	pileGap  = 4                      // between two boxes, in pixels
)

// dotsFigure returns the figure of some outages, which are in the order of their lengths. Without any, it has
// only the boxes and the key.
func dotsFigure(outages []outage) article.Figure {
	image := func(narrow bool) article.Image {
		return article.Image{Light: drawDots(outages, ui.Light, narrow).Inline(""), Dark: drawDots(outages, ui.Dark, narrow).Inline("")}
	}
	description := "An empty chart of the time without a leader."
	if len(outages) > 0 {
		description = fmt.Sprintf("The first election succeeds in %d of %d runs. %s", countFirstSuccesses(outages), len(outages), averageWords(outages))
	}
	return article.Figure{Description: description, Wide: image(false), Narrow: image(true)}
}

func averageWords(outages []outage) string {
	words := "On average, the leader is missing for "
	if hasEndless(outages) {
		words += "over "
	}
	return fmt.Sprintf("%s%.2f s.", words, averageLength(outages).Seconds())
}

// dotChart draws one variant of the figure.
type dotChart struct {
	list  *draw.List
	theme ui.Theme
	plot  draw.Rect // the area of the piles
	pitch float32   // the distance of two dots
}

func drawDots(outages []outage, theme ui.Theme, narrow bool) *picture.Picture {
	const margin, keyLines, axisRoom = 12, 60, 54
	p := &picture.Picture{Width: wideFigure, Background: theme.Panel}
	c := dotChart{list: &p.List, theme: theme, pitch: 10}
	if narrow {
		p.Width = narrowFigure
		c.pitch = 6.5
	}
	c.plot = draw.Rect{X: margin, Y: keyLines + margin, W: p.Width - 2*margin}
	c.plot.H = c.pitch * float32((electionRuns+c.dotsInRow()-1)/c.dotsInRow())
	p.Height = c.plot.Y + c.plot.H + axisRoom

	c.key(outages)
	c.boxes()
	var heights [piles]int
	for _, o := range outages {
		pile := min(int(o.length/pileTime), piles-1)
		c.dot(c.place(pile, heights[pile]), o.firstSucceeds)
		heights[pile]++
	}
	return p
}

func (c *dotChart) pileWidth() float32 { return c.plot.W / piles }

func (c *dotChart) dotsInRow() int { return int((c.pileWidth() - pileGap) / c.pitch) }

// place returns the middle of the n-th dot in a pile.
func (c *dotChart) place(pile, n int) draw.Point {
	inRow := c.dotsInRow()
	middle := c.plot.X + c.pileWidth()*(float32(pile)+0.5)
	return draw.Point{
		X: middle + c.pitch*(float32(n%inRow)-float32(inRow-1)/2),
		Y: c.plot.Y + c.plot.H - c.pitch*(float32(n/inRow)+0.5),
	}
}

func (c *dotChart) dot(at draw.Point, firstSucceeds bool) {
	radius := c.pitch * 0.42
	if firstSucceeds {
		c.list.Circle(at, radius, c.theme.Accent, 0, 0)
	} else {
		c.list.Circle(at, radius-0.7, 0, c.theme.Warning, 1.4)
	}
}

func (c *dotChart) key(outages []outage) {
	const line, indent, size = 20, 14, 13
	at := draw.Point{X: c.plot.X + indent, Y: line}
	write := func(text string) {
		c.list.Text(at, text, draw.Sans, size, draw.Left, c.theme.Text)
		at.Y += line
	}

	runs := func(n int) string {
		switch {
		case len(outages) == 0:
			return "a run"
		case n == 1:
			return "1 run"
		}
		return fmt.Sprintf("%d runs", n)
	}

	successes := countFirstSuccesses(outages)
	c.dot(draw.Point{X: c.plot.X + indent/3, Y: at.Y}, true)
	write(runs(successes) + " in which the first election succeeds")
	c.dot(draw.Point{X: c.plot.X + indent/3, Y: at.Y}, false)
	write(runs(len(outages)-successes) + " in which the vote splits")
	if len(outages) > 0 {
		at.X = c.plot.X
		c.list.Text(at, averageWords(outages), draw.SansBold, size, draw.Left, c.theme.Text)
	}
}

// boxes draws the box of each pile, with its range of times below it.
func (c *dotChart) boxes() {
	const lineHeight = 14
	bottom := c.plot.Y + c.plot.H + 2
	label := func(x, line float32, text string) {
		c.list.Text(draw.Point{X: x, Y: bottom + lineHeight*line}, text, draw.Sans, smallText, draw.Center, c.theme.Dim)
	}
	seconds := func(pile int) string { return fmt.Sprintf("%.1f", (pileTime * time.Duration(pile)).Seconds()) }

	for pile := range piles {
		box := draw.Rect{X: c.plot.X + c.pileWidth()*float32(pile) + pileGap/2, Y: c.plot.Y - 2, W: c.pileWidth() - pileGap, H: c.plot.H + 4}
		c.list.Rect(box, 3, c.theme.Raised)
		if x := box.Center().X; pile < piles-1 {
			label(x, 0.8, seconds(pile)+"–")
			label(x, 1.8, seconds(pile+1))
		} else {
			label(x, 0.8, "over")
			label(x, 1.8, seconds(pile))
		}
	}
	label(c.plot.Center().X, 3, "time without a leader, in seconds")
}
