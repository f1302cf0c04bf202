package web

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"strings"
)

// posters lists the variants of the image shown while the program loads. The browser picks the first whose media query
// matches. The sizes are phone and laptop viewports, in CSS pixels.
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

// posterElements renders each variant with draw, and returns the HTML to put inside the <picture> element.
func posterElements(draw func(w io.Writer, width, height int, dark bool) error) (string, error) {
	var elements strings.Builder
	for _, p := range posters {
		var svg bytes.Buffer
		if err := draw(&svg, p.width, p.height, p.dark); err != nil {
			return "", err
		}
		url := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg.Bytes())
		if p.media != "" {
			fmt.Fprintf(&elements, `<source media="%s" srcset="%s">`, p.media, url)
		} else { // the last variant is the fallback
			fmt.Fprintf(&elements, `<img alt="" src="%s">`, url)
		}
	}
	return elements.String(), nil
}
