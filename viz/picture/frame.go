package picture

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
)

// Teachers can embed a run in a web page as an iframe. The program is a large download, so the iframe starts with a
// poster: a small document with the caption, an image of the cluster and a Play button. The whole poster is a link that
// loads the program when clicked.

// The iframe's size, and the poster image's height and minimum font size, in CSS pixels.
const (
	frameWidth     = 720
	frameHeight    = 450
	posterHeight   = 320
	posterFontSize = 12
)

// posterFormat is the format string for the poster, which runs no scripts and makes no requests. Its arguments are four
// colours (background, text, button and button label), the URL, the caption's direction and text, and the image.
const posterFormat = `<!doctype html><style>body{margin:0;background:#%06x;font:17px/1.3 sans-serif}` +
	`a{display:flex;flex-direction:column;height:100vh;color:#%06x;text-decoration:none;outline-offset:-3px}` +
	`p{font-weight:700;margin:14px 16px 0;max-height:5.2em;overflow:auto}svg{flex:1;min-height:0;width:100%%}` +
	`b{align-self:center;margin:0 0 12px;padding:11px 28px;border-radius:8px;background:#%06x;color:#%06x}</style>` +
	`<a href="%s" target="_self"><p dir="%s">%s</p>%s<b>&#9658; Play</b></a>`

// Frame returns an HTML iframe that shows the caption, an image of v and a Play button. Clicking it loads url. title
// names the iframe for screen readers. Only the Theme, Asking and Hidden options are used, and Theme must be set.
func Frame(v *cluster.View, o scene.Options, title, caption, url string) string {
	theme := o.Theme
	options := scene.Options{Theme: theme, Asking: o.Asking, Hidden: o.Hidden}
	svg := Slide(v, options, "", frameWidth, posterHeight, posterFontSize).Inline(`aria-hidden="true"`)

	// Colours are 0xRRGGBBAA, so shift out the alpha.
	page := fmt.Sprintf(posterFormat, theme.Background>>8, theme.Text>>8, theme.Accent>>8, theme.OnAccent>>8,
		escape(url), Direction(caption), escape(caption), svg)

	// Single-quote srcdoc so that the SVG's many double quotes don't need escaping.
	return fmt.Sprintf(`<iframe title="%s" width="%d" height="%d" style="border:0;max-width:100%%" srcdoc='%s'></iframe>`,
		escape(title), frameWidth, frameHeight, escapeChars(page, "&'"))
}

// Inline returns the picture as an inline SVG element with the given extra attributes. It omits clip rectangles,
// because their IDs would collide with other pictures in the document.
func (p *Picture) Inline(attributes string) string {
	plain := *p
	plain.List.Cmds = slices.DeleteFunc(slices.Clone(p.List.Cmds), func(c draw.Cmd) bool { return c.Op == draw.OpClip })
	var b strings.Builder
	_ = plain.WriteSVG(&b) // writing to a Builder can't fail
	return "<svg " + attributes + strings.ReplaceAll(b.String()[len("<svg"):], "\n", "")
}

// Direction returns the value of HTML's dir attribute for s.
func Direction(s string) string {
	if text.RightToLeft(s) {
		return "rtl"
	}
	return "ltr"
}

// escape escapes s for use in HTML text or attributes.
func escape(s string) string { return escapeChars(s, `&<>"'`) }

// escapeChars replaces the characters in special with character references. It does the same for anything but printable
// ASCII, so the result is a single line that works in any encoding.
func escapeChars(s, special string) string {
	var b strings.Builder
	for _, r := range s {
		if r < ' ' || r > '~' || strings.ContainsRune(special, r) {
			fmt.Fprintf(&b, "&#%d;", r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}
