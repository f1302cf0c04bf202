package figures

import (
	"fmt"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/internal/words"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/ui"
)

// This file draws the outages from many elections as a histogram of dots. Each bin is a box labelled with its time
// range. There is no continuous axis, because a dot's position within its bin means nothing.

const (
	binRange = 200 * time.Millisecond // the time range that one bin covers
	binCount = 11                     // the last bin is open-ended
	binGap   = 4                      // in pixels
)

// dotsFigure draws outages, which must be sorted by length. If there are none, it draws just the boxes and the legend.
func dotsFigure(outages []outage) article.Figure {
	image := func(narrow bool) article.Image {
		return article.Image{Light: drawDots(outages, ui.Light, narrow).Inline(""), Dark: drawDots(outages, ui.Dark, narrow).Inline("")}
	}
	description := "An empty chart of the time without a leader."
	if len(outages) > 0 {
		description = fmt.Sprintf("The first election succeeds in %d of %d runs. %s", countFirstSuccesses(outages), len(outages), describeAverage(outages))
	}
	return article.Figure{Description: description, Wide: image(false), Narrow: image(true)}
}

func describeAverage(outages []outage) string {
	opening := "On average, there is no leader for "
	if anyTimedOut(outages) {
		opening += "over "
	}
	return fmt.Sprintf("%s%.2f s.", opening, averageLength(outages).Seconds())
}

// dotChart draws the histogram in one size and theme.
type dotChart struct {
	list  *draw.List
	theme ui.Theme
	plot  draw.Rect // the area that the bins fill
	pitch float32   // distance between dot centres
}

func drawDots(outages []outage, theme ui.Theme, narrow bool) *picture.Picture {
	const margin, legendSpace, axisSpace = 12, 60, 54
	p := &picture.Picture{Width: wideFigure, Background: theme.Panel}
	c := dotChart{list: &p.List, theme: theme, pitch: 10}
	if narrow {
		p.Width = narrowFigure
		c.pitch = 6.5
	}
	c.plot = draw.Rect{X: margin, Y: legendSpace + margin, W: p.Width - 2*margin}
	c.plot.H = c.pitch * float32((electionRuns+c.dotsInRow()-1)/c.dotsInRow())
	p.Height = c.plot.Y + c.plot.H + axisSpace

	c.legend(outages)
	c.boxes()
	var heights [binCount]int
	for _, o := range outages {
		bin := min(int(o.length/binRange), binCount-1)
		c.dot(c.dotCentre(bin, heights[bin]), o.firstSucceeds)
		heights[bin]++
	}
	return p
}

func (c *dotChart) binWidth() float32 { return c.plot.W / binCount }

func (c *dotChart) dotsInRow() int { return int((c.binWidth() - binGap) / c.pitch) }

// dotCentre returns the centre of the nth dot in a bin.
func (c *dotChart) dotCentre(bin, n int) draw.Point {
	inRow := c.dotsInRow()
	middle := c.plot.X + c.binWidth()*(float32(bin)+0.5)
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

func (c *dotChart) legend(outages []outage) {
	const line, indent, size = 20, 14, 13
	at := draw.Point{X: c.plot.X + indent, Y: line}
	write := func(text string) {
		c.list.Text(at, text, draw.Sans, size, draw.Left, c.theme.Text)
		at.Y += line
	}

	runs := func(n int) string {
		if len(outages) == 0 {
			return "a run"
		}
		return words.Count(n, "run")
	}

	successes := countFirstSuccesses(outages)
	c.dot(draw.Point{X: c.plot.X + indent/3, Y: at.Y}, true)
	write(runs(successes) + " in which the first election succeeds")
	c.dot(draw.Point{X: c.plot.X + indent/3, Y: at.Y}, false)
	write(runs(len(outages)-successes) + " in which the vote splits")
	if len(outages) > 0 {
		at.X = c.plot.X
		c.list.Text(at, describeAverage(outages), draw.SansBold, size, draw.Left, c.theme.Text)
	}
}

// boxes draws each bin's box, with its time range underneath.
func (c *dotChart) boxes() {
	const lineHeight = 14
	bottom := c.plot.Y + c.plot.H + 2
	label := func(x, line float32, text string) {
		c.list.Text(draw.Point{X: x, Y: bottom + lineHeight*line}, text, draw.Sans, smallText, draw.Center, c.theme.Dim)
	}
	seconds := func(bin int) string { return fmt.Sprintf("%.1f", (binRange * time.Duration(bin)).Seconds()) }

	for bin := range binCount {
		box := draw.Rect{X: c.plot.X + c.binWidth()*float32(bin) + binGap/2, Y: c.plot.Y - 2, W: c.binWidth() - binGap, H: c.plot.H + 4}
		c.list.Rect(box, 3, c.theme.Raised)
		if x := box.Center().X; bin < binCount-1 {
			label(x, 0.8, seconds(bin)+"–")
			label(x, 1.8, seconds(bin+1))
		} else {
			label(x, 0.8, "over")
			label(x, 1.8, seconds(bin))
		}
	}
	label(c.plot.Center().X, 3, "time without a leader, in seconds")
}
