// Package figures plays a lesson, and draws its figures for a page of the manual.
//
// A figure is a picture of one moment, with a film of the way there. There are two kinds of films. A storyboard is a
// figure of the book, which goes from one beat of its author to the next. A film is a figure of a teacher's course,
// which has the captions of the visualizer. For both, figure.go draws a frame, and reel.go writes the frames as a script
// for the manual's player.
//
// A film is recorded when the manual is built, so that a page needs no WebAssembly. The book has its own
// package rows, so that the visualizer's logs need no switches for it.
//
//   - A figure shows a real run, with three liberties. A timer that the scenario ends early is drawn with
//     that shorter length, so that it visibly runs out. An overwrite takes several frames, although a server
//     deletes and stores in one step, and a commit with its snapshot can take two. And the picture of a beat
//     omits the heartbeats that it does not mark.
//   - A film is measured before it is drawn. That finds the room that all its frames need, and those of the
//     other choices of its figure, so that no server or cell moves.
//   - A film is a script, because a page that was opened from a disk may load no other data. It has each
//     distinct SVG element once, and a frame is a list of their numbers. Colours are numbers too, so one
//     film serves both themes. A teacher's film has at most 190 kB after compression, and leaves out its
//     beginning otherwise.
package figures

import (
	"context"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Article returns the stops of a scenario, and the requested figures.
func Article(ctx context.Context, code cluster.Code, sc *script.Scenario, requests []article.Request) (article.Article, error) {
	original, err := openLesson(ctx, code, sc)
	if err != nil {
		return article.Article{}, err
	}
	a := article.Article{Stops: original.texts}
	for _, r := range requests {
		l, err := original.withRulesOf(ctx, r)
		if err != nil {
			return a, err
		}
		f, err := l.draw(ctx, r)
		if err != nil {
			return a, err
		}
		a.Figures = append(a.Figures, f)
	}
	return a, nil
}
