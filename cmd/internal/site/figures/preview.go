package figures

import (
	"bytes"
	"image"
	"image/draw"
	"image/png"

	"raftarium/cmd/internal/article"
	"raftarium/viz/picture"
)

// previewPNG encodes a wide image as a PNG sized for link previews.
func previewPNG(p *picture.Picture) ([]byte, error) {
	const width, height = article.PreviewWidth, article.PreviewHeight
	drawn := p.Image(min(width/p.Width, height/p.Height))

	page := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(page, page.Rect, image.NewUniform(drawn.At(0, 0)), image.Point{}, draw.Src)
	corner := page.Rect.Size().Sub(drawn.Rect.Size()).Div(2)
	draw.Draw(page, drawn.Rect.Add(corner), drawn, image.Point{}, draw.Src)

	var file bytes.Buffer
	err := png.Encode(&file, page)
	return file.Bytes(), err
}
