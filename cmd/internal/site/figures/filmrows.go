package figures

import (
	"context"
	"errors"
	"fmt"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
)

// This file connects the film of a teacher's lesson to package rows. Such a film has no beats, so the run chooses its
// rows and its arrows, and the note at its stop chooses the marks.

// The limits of a film with rows.
const (
	maxRows = 10
	// maxRowEvents limits the events before the stop, because the rows need the run from its start.
	maxRowEvents = 10_000
)

var errRowsTooWide = errors.New("its rows would be too wide; name fewer details in the view, or use fewer entries")

// filmWithRows returns the film for a request that asks for rows. If they cannot show its run, the film has the
// visualizer's picture, and says why.
func (l *lesson) filmWithRows(ctx context.Context, r article.Request) (*film, error) {
	usual := r
	usual.View = article.View{}
	f, err := l.openFilm(ctx, usual)
	if err != nil {
		return nil, err
	}
	l.run.SeekEvent(0)
	if err := picture.Finish(ctx, l.run); err != nil {
		return nil, err
	}

	withRows := *f
	f.whyNoRows = withRows.planRows(l.run.Session().Clone(), r)
	if f.whyNoRows == nil {
		return &withRows, context.Cause(ctx)
	}
	f.plan()
	return f, context.Cause(ctx)
}

// planRows is like plan, for a film with rows. The session is at the start of the run. An error tells the teacher why
// rows cannot show this film.
func (f *film) planRows(start *cluster.Session, r article.Request) error {
	if f.lastView.Hidden&^script.PartTools != 0 {
		return errors.New("rows would show the parts that the lesson hides")
	}
	if f.end.Events > maxRowEvents {
		return fmt.Errorf("it comes after %d events, and rows can follow %d", f.end.Events, maxRowEvents)
	}

	f.view = r.View
	if f.options.Asking { // as in the visualizer, because these details could answer the question
		f.view.Ticks = false
		f.view.Refusals = false
		f.view.Accepted = false
	}
	options := rows.Options{View: f.view, RowParts: article.DirectionOf(r).RowParts, Automatic: true, Subject: f.options.Subject.Index}
	if f.start != nil {
		options.PreviousStop = f.start.Events()
	}
	f.history = rows.Record(start, f.end, options)
	if n := f.history.Rows(); n > maxRows {
		return fmt.Errorf("it has %d servers and clients, and there are rows for %d", n, maxRows)
	}

	// The last frame comes first, so that a long log fails before all frames have a copy of it.
	tables := []*rows.Table{f.atTheEnd().table}
	if !f.arrangeRows(options, tables) {
		return errRowsTooWide
	}
	for v, s := range f.play { // every frame counts, because the arrow of a lost message goes without an event
		f.shots = append(f.shots, s)
		tables = append(tables, f.onTheWay(v).table)
	}
	setLengths(f.shots)
	if !f.arrangeRows(options, tables) {
		return errRowsTooWide
	}
	return nil
}

// arrangeRows chooses the layouts that suit some tables, and reports whether there are any. The rows may be somewhat
// wider than the page, which then scales the picture down.
func (f *film) arrangeRows(o rows.Options, tables []*rows.Table) bool {
	narrowestLayout := func(from, to float32, narrow bool) *rows.Layout {
		const step = 20
		for width := from; width <= to; width += step {
			if layout := rows.Arrange(o, tables, width, narrow); layout.Fits {
				return layout
			}
		}
		return nil
	}

	f.wide.rows = narrowestLayout(wideRows, 1.25*wideRows, false)
	f.narrow.rows = narrowestLayout(narrowRows, 1.6*narrowRows, true)
	return f.wide.rows != nil && f.narrow.rows != nil
}

// marksOf returns the marks for the subject of a note: a ring around its server, and a frame around its entry.
func (f *film) marksOf(subject scene.Subject) (marks []article.Mark) {
	if subject.Server != raft.None {
		marks = append(marks, article.Mark{Kind: article.MarkNodes, Nodes: []article.Node{{ID: int(subject.Server)}}})
	}

	entry := article.Mark{Kind: article.MarkColumn, First: int(subject.Index)}
	for _, s := range f.lastView.Servers {
		switch e := s.Raft.Entry(subject.Index); {
		case e == nil:
		case subject.Term == 0 || e.Term == subject.Term:
			entry.Nodes = append(entry.Nodes, article.Node{ID: int(s.ID)})
		default: // a frame around the column would include another entry
			entry.Kind = article.MarkCells
		}
	}
	if !f.view.Logs || len(entry.Nodes) == 0 {
		return marks
	}
	if entry.Kind == article.MarkColumn && subject.Voters > 0 {
		entry.Words = fmt.Sprintf("on %d of %d", subject.Copies, subject.Voters)
	}
	return append(marks, entry)
}
