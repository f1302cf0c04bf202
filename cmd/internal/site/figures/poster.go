package figures

import (
	"bytes"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/ui"
)

// poster returns the figure at rest, in all variants.
func (f *film) poster() article.Figure {
	drawn := f.posterOf(f.atTheEnd(), f.usedSpan())
	drawn.HasFilm = len(f.shots) > 0 && f.shots[len(f.shots)-1].hasMoved
	if drawn.HasFilm {
		drawn.Line = f.shots[len(f.shots)-1].caption
	}
	return article.WithoutRows(drawn, f.whyNoRows)
}

func (b *storyboard) poster() article.Figure {
	drawn := b.posterOf(b.lastFrame(), b.usedSpan())
	drawn.HasFilm = len(b.direction.Beats) > 1
	if b.operations != nil {
		drawn.Description = b.operations.describe()
	}
	return drawn
}

func (f *figure) posterOf(contents frame, used span) article.Figure {
	described := sheet.Moment{View: &contents.view, Options: f.options}
	described.Options.Sessions = f.view.Sessions || f.view.Service

	image := func(narrow bool) article.Image {
		return article.Image{Light: f.svgOf(contents, used, ui.Light, narrow), Dark: f.svgOf(contents, used, ui.Dark, narrow)}
	}
	return article.Figure{Description: described.Description(), Wide: image(false), Narrow: image(true)}
}

// zoomedSide is the part of a picture's width that figures.css cuts off at each side when it enlarges the picture.
const zoomedSide = 0.065

// svgOf returns a frame as an svg element, with the attributes that the scripts of the manual read.
func (f *figure) svgOf(contents frame, used span, theme ui.Theme, narrow bool) string {
	if f.takesClicks {
		contents.targets = new(targets)
	}
	p := f.picture(contents, theme, narrow)

	var attributes []string
	if f.takesClicks {
		attributes = append(attributes, contents.targets.attribute())
	}
	if !narrow { // a slide shows only this box, without the empty sides and the margins
		box := fmt.Sprintf("%.0f %d %.0f %.0f", used.left, wideMargin, used.right-used.left, p.Height-2*wideMargin)
		attributes = append(attributes, `data-used="`+box+`"`)
	}
	if !narrow && min(used.left, p.Width-used.right) >= zoomedSide*p.Width {
		attributes = append(attributes, `class="zoomed"`)
	}
	return p.Inline(strings.Join(attributes, " "))
}

func (f *film) preview() ([]byte, error) { return f.previewOf(f.atTheEnd()) }

func (b *storyboard) preview() ([]byte, error) { return b.previewOf(b.lastFrame()) }

// previewOf returns a frame as a PNG file of the size that chats expect.
func (f *figure) previewOf(contents frame) ([]byte, error) {
	const width, height = article.PreviewWidth, article.PreviewHeight
	p := f.picture(contents, ui.Light, false)
	drawn := p.Image(min(width/p.Width, height/p.Height))

	page := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(page, page.Rect, image.NewUniform(drawn.At(0, 0)), image.Point{}, draw.Src)
	corner := page.Rect.Size().Sub(drawn.Rect.Size()).Div(2)
	draw.Draw(page, drawn.Rect.Add(corner), drawn, image.Point{}, draw.Src)

	var file bytes.Buffer
	err := png.Encode(&file, page)
	return file.Bytes(), err
}
