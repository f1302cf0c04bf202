//go:build !js && !headless

package command

import (
	"context"
	"fmt"
	"io"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures"
	_ "raftarium/cmd/raftarium/failure/pictures" // adds images to violation reports
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/picture"
	"raftarium/viz/picture/sheet"
	_ "raftarium/viz/text/system" // system fonts, for captions in any language
	"raftarium/viz/ui"
)

// pngScale is the number of pixels per point in a PNG file, enough for print.
const pngScale = 2

// Pictures returns the rendering functions for a [cli.Program]. In a build without graphics, it returns the zero
// value.
func Pictures() cli.Pictures {
	p := cli.Pictures{Picture: writePicture, Sheet: writeSheet, Lesson: drawArticle, FirstScreen: writeFirstScreen}
	for _, v := range picture.Views() {
		p.Views = append(p.Views, v.Name)
	}
	return p
}

func drawPicture(ctx context.Context, d cli.Drawing) (*picture.Picture, error) {
	theme := &ui.Light
	if d.Dark {
		theme = &ui.Dark
	}
	if d.History != nil {
		return picture.History(d.History, theme), nil
	}
	view := picture.Views()[d.View]
	subject, err := view.Open(ctx, d.Code, d.Scenario, travel.Moment{Events: d.Events, At: d.At}, d.Timed)
	if err != nil {
		return nil, err
	}
	subject.Theme = theme
	subject.Untitled = d.Untitled
	return view.Draw(ctx, subject)
}

func writePicture(ctx context.Context, w io.Writer, d cli.Drawing) (warning string, err error) {
	p, err := drawPicture(ctx, d)
	if err != nil {
		return "", err
	}
	if !d.PNG {
		return "", p.WriteSVG(w)
	}
	if line := p.Undrawable(); line != "" {
		warning = fmt.Sprintf("no installed font has the characters in %q: install one, or write an SVG file", line)
	}
	return warning, p.WritePNG(w, pngScale)
}

func writeSheet(ctx context.Context, w io.Writer, d cli.Drawing) (warning string, err error) {
	if d.History != nil {
		_, err := io.WriteString(w, figures.History(d.History))
		return "", err
	}
	s, err := sheet.New(ctx, d.Code, d.Scenario)
	if err != nil {
		return "", err
	}
	return s.Failed, s.WriteHTML(w)
}

// writeFirstScreen writes the page's first frame as SVG.
func writeFirstScreen(ctx context.Context, w io.Writer, screen cli.Screen) error {
	size := draw.Point{X: float32(screen.Width), Y: float32(screen.Height)}
	p, err := figures.Screen(ctx, screen.Code, screen.Address, size, screen.Dark)
	if err != nil {
		return err
	}
	return p.WriteSVG(w)
}

func drawArticle(ctx context.Context, d cli.Drawing) (article.Article, error) {
	return figures.Article(ctx, d.Code, d.Scenario, d.Requests)
}
