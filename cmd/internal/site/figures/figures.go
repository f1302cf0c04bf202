// Package figures plays a lesson and draws its figures for the manual.
//
// A figure is a still image (the poster), usually with an animation (the film) that leads up to it. Two types produce
// them. A storyboard is a book figure, which pauses at beats chosen by the author. A film is a figure in a teacher's
// course, which uses the visualizer's captions. The "ring" is the cluster view. Start at [Article] and lesson.draw. For
// both types, figure.go draws the frames and reel.go encodes them for the manual's player.
//
// Films are recorded at build time, so pages don't need WebAssembly. The book draws its logs with package rows, which
// keeps book-only options out of the visualizer.
//
//   - Figures show real runs, but take three liberties. A timer that the scenario fires early is drawn with the shorter
//     duration, so that it visibly runs out. An overwrite takes several frames, although the server deletes and stores
//     in one step, and a commit followed by a snapshot can take two. And a beat hides unmarked heartbeats.
//   - All frames, including those of the figure's alternative runs, are measured before any is drawn, so that servers
//     and cells stay put.
//   - A film is stored as a script, because a page opened from disk can't load other data. Each distinct SVG element is
//     stored once, and a frame is a list of element indexes. Colours are indexed too, so one film serves both themes. A
//     teacher's film is trimmed from the start until it compresses to 190 kB.
package figures

import (
	"context"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Article plays sc and returns its stops and the requested figures.
func Article(ctx context.Context, code cluster.Code, sc *script.Scenario, requests []article.Request) (article.Article, error) {
	original, err := openLesson(ctx, code, sc)
	if err != nil {
		return article.Article{}, err
	}
	a := article.Article{Stops: original.texts}
	for _, r := range requests {
		l, err := original.variantFor(ctx, r)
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
