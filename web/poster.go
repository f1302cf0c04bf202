package web

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"strings"
)

// posters lists the variants of the picture that the page shows while the program loads.
// A browser shows the first one whose media query
// matches. The sizes are those of a phone's and a laptop's page, in CSS pixels.
var posters = []struct {
	media         string
	width, height int
	dark          bool
}{
	{media: "(orientation: portrait) and (prefers-color-scheme: dark)", width: 390, height: 664, dark: true},
	{media: "(orientation: portrait)", width: 390, height: 664},
	{media: "(prefers-color-scheme: dark)", width: 1366, height: 657, dark: true},
	{media: "", width: 1366, height: 657},
}

// WithPoster returns a copy of s that shows a picture while the program loads. draw writes the
// picture as an SVG image; WithPoster calls it for each size and colour scheme. The images are part
// of the page, so they need no request. The site must not have a poster yet.
func (s *Site) WithPoster(draw func(w io.Writer, width, height int, dark bool) error) (*Site, error) {
	var elements strings.Builder
	for _, p := range posters {
		var svg bytes.Buffer
		if err := draw(&svg, p.width, p.height, p.dark); err != nil {
			return nil, err
		}
		url := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg.Bytes())
		if p.media != "" {
			fmt.Fprintf(&elements, `<source media="%s" srcset="%s">`, p.media, url)
		} else { // the last variant is the default of the picture element
			fmt.Fprintf(&elements, `<img alt="" src="%s">`, url)
		}
	}
	return s.withText(`<picture id="poster">`, elements.String(), `</picture>`, "a poster")
}
