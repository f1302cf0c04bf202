package scenetest

import (
	"slices"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// This file checks that no line runs through text. A draw list doesn't say what its shapes mean, so markOf recognizes
// three kinds by style: a cut link's dashed red line, a lost message's red cross, and the tall frame around a log
// column. A cover is an opaque shape drawn later at the same point.

// CheckMarks fails the test if a cut, a cross or the subject's frame runs through any text, or if a cross lies under a
// tag or card. The drawing must use the dark theme.
func CheckMarks(t *testing.T, name string, l *draw.List) {
	t.Helper()
	texts := TextsOf(l)
	for i := range l.Cmds {
		c := &l.Cmds[i]
		kind, line := markOf(l, c)
		for _, p := range pointsOn(line) {
			cover := coverOf(l.Cmds[i+1:], p)
			if kind == "cross" && cover != nil && cover.Op == draw.OpRect {
				t.Errorf("%s: the cross at %v lies under the box at %v", name, p, cover.Rect)
				break
			}
			// A line may pass behind a disc or a card. A gap in a frame looks like a mistake.
			hidden := cover != nil && kind != "frame"
			struck := slices.IndexFunc(texts, func(a Placed) bool { return a.Rect.Contains(p) })
			if struck >= 0 && !hidden && !onBadge(cover) {
				t.Errorf("%s: a %s runs through %q at %v", name, kind, texts[struck].Text, p)
				break
			}
		}
	}
}

// onBadge reports whether a cover is the badge at the end of a frame.
func onBadge(cover *draw.Cmd) bool { return cover != nil && cover.Fill == ui.Dark.Accent }

// markOf classifies c and returns its polyline, which is empty if c isn't a mark.
func markOf(l *draw.List, c *draw.Cmd) (kind string, line []draw.Point) {
	const alpha = 0xff
	red := c.Op == draw.OpLine && c.Stroke|alpha == ui.Dark.Danger
	switch {
	case red && c.Dash > 0 && len(l.Points(c)) == 2:
		return "cut", l.Points(c)
	case red && c.Round:
		return "cross", l.Points(c)
	case c.Op == draw.OpRect && c.Stroke == ui.Dark.Accent && c.Rect.H > c.Rect.W:
		r := c.Rect
		return "frame", []draw.Point{{X: r.X, Y: r.Y}, {X: r.X, Y: r.Y + r.H}, {X: r.X + r.W, Y: r.Y + r.H}, {X: r.X + r.W, Y: r.Y}}
	}
	return "", nil
}

// pointsOn samples line at intervals of at most one point.
func pointsOn(line []draw.Point) (points []draw.Point) {
	for i := 1; i < len(line); i++ {
		for d := float32(0); d < draw.Distance(line[i-1], line[i]); d++ {
			points = append(points, draw.Toward(line[i-1], line[i], d))
		}
	}
	return points
}

// coverOf returns the first opaque box or disc containing p, or nil.
func coverOf(cmds []draw.Cmd, p draw.Point) *draw.Cmd {
	for i := range cmds {
		c := &cmds[i]
		inBox := c.Op == draw.OpRect && c.Rect.Contains(p)
		inDisc := c.Op == draw.OpCircle && draw.Distance(c.Center, p) <= c.Radius
		if opaque := c.Fill&0xff == 0xff; opaque && (inBox || inDisc) {
			return c
		}
	}
	return nil
}
