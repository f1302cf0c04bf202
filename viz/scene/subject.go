package scene

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// Subject has the things that a sentence or an answer is about. Each has a quiet mark in the accent
// colour, which moves nothing. A zero field marks nothing.
type Subject struct {
	// Server has a ring.
	Server raft.ID
	// Operation is a Thing of that kind. Its letter stands out.
	Operation Thing
	// Index is the column of the logs that has a frame.
	Index raft.Index
	// Copies and Voters are the numbers in the column's badge: "3 of 5". Without Voters there is no badge.
	Copies, Voters int
}

// subjectRing draws the ring of the subject around a server, unless it has the ring of the user.
func (st *stage) subjectRing(g *Geometry, id raft.ID, c draw.Point, r float32) {
	if st.Options.Subject.Server != id || st.picked(ThingServer(id)) {
		return
	}
	st.List.Clip(draw.Rect{}) // the highest server has no room for the ring
	st.List.Circle(c, r+max(r*0.14, st.pt(4)), 0, st.theme.Accent, max(r*0.05, 2))
	st.List.Clip(g.Area)
}

// letterWeight is the weight of a letter, given the subject.
type letterWeight uint8

const (
	letterUsual letterWeight = iota
	letterStressed
	letterQuiet
)

// weightOf returns the weight of an operation's letter. While the user points at an operation, the
// subject stresses none.
func (cv *canvas) weightOf(op operation) letterWeight {
	subject := cv.Options.Subject.Operation
	switch {
	case subject.Kind != Operation || slices.ContainsFunc(cv.pointed, cv.highlighted):
		return letterUsual
	case op == operation{subject.Client, subject.Seq}:
		return letterStressed
	}
	return letterQuiet
}

// emphasize gives a bead a halo, or paler colours in which its letter stays legible.
func (cv *canvas) emphasize(b *bead, e letterWeight) {
	switch th := cv.theme; {
	case e == letterStressed:
		b.halo = true
	case e == letterUsual:
	case b.fill == th.Text:
		b.fill = th.Dim
	case b.ink == th.OnTerm:
		b.fill = b.fill.Mix(th.Background, 0.62)
		b.ink = th.Text
	}
}
