package web

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"strings"
)

// posters lists the variants of the picture. A browser shows the first one whose media query
// matches. The sizes are those of a phone's and a laptop's page, in CSS pixels.
var posters = []struct {
	media         string
	width, height int
	dark          bool
}{
	{"(orientation: portrait) and (prefers-color-scheme: dark)", 390, 664, true},
	{"(orientation: portrait)", 390, 664, false},
	{"(prefers-color-scheme: dark)", 1366, 657, true},
	{"", 1366, 657, false},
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
		} else {
			fmt.Fprintf(&elements, `<img alt="" src="%s">`, url)
		}
	}
	return s.withText(`<picture id="poster">`, elements.String(), `</picture>`, "a poster")
}
