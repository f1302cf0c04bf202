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

// A teacher can embed a run in a web page as an iframe. The program is a large download, so the frame first
// shows a poster: a small document with the caption, a picture of the cluster and a Play button. The whole
// poster is a link, and only a click on it loads the program into the frame.

// The size of a frame, and the height and the smallest font size of the picture in its poster, in CSS pixels.
const (
	frameWidth     = 720
	frameHeight    = 450
	posterHeight   = 320
	posterFontSize = 12
)

// poster is the document in a frame before the click. It has no script and makes no request. Its arguments
// are four colours (the background, the text, the button and its label), the address, the direction and the
// text of the caption, and the picture.
const poster = `<!doctype html><style>body{margin:0;background:#%06x;font:17px/1.3 sans-serif}` +
	`a{display:flex;flex-direction:column;height:100vh;color:#%06x;text-decoration:none;outline-offset:-3px}` +
	`p{font-weight:700;margin:14px 16px 0;max-height:5.2em;overflow:auto}svg{flex:1;min-height:0;width:100%%}` +
	`b{align-self:center;margin:0 0 12px;padding:11px 28px;border-radius:8px;background:#%06x;color:#%06x}</style>` +
	`<a href="%s" target="_self"><p dir="%s">%s</p>%s<b>&#9658; Play</b></a>`

// Frame returns an iframe element for a web page. It shows the sentence, a picture of the view and
// a Play button. A click loads the address into the frame. title names the frame for screen readers.
// Of the options, it reads Theme, Asking and Hidden.
func Frame(v *cluster.View, o scene.Options, title, sentence, address string) string {
	theme := o.Theme
	options := scene.Options{Theme: theme, Asking: o.Asking, Hidden: o.Hidden}
	svg := Slide(v, options, "", frameWidth, posterHeight, posterFontSize).Inline(`aria-hidden="true"`)

	// A colour is 0xRRGGBBAA, and the shift drops its alpha.
	page := fmt.Sprintf(poster, theme.Background>>8, theme.Text>>8, theme.Accent>>8, theme.OnAccent>>8,
		escape(address), Direction(sentence), escape(sentence), svg)

	// srcdoc is in single quotes, so that the many double quotes of the picture need no escapes.
	return fmt.Sprintf(`<iframe title="%s" width="%d" height="%d" style="border:0;max-width:100%%" srcdoc='%s'></iframe>`,
		escape(title), frameWidth, frameHeight, escapeOnly(page, "&'"))
}

// Inline returns the picture as an element for an HTML document, with further attributes. It omits
// the clip rectangles, whose IDs would collide with those of other pictures.
func (p *Picture) Inline(attributes string) string {
	plain := *p
	plain.List.Cmds = slices.DeleteFunc(slices.Clone(p.List.Cmds), func(c draw.Cmd) bool { return c.Op == draw.OpClip })
	var b strings.Builder
	_ = plain.WriteSVG(&b) // a write to a builder never fails
	return "<svg " + attributes + strings.ReplaceAll(b.String()[len("<svg"):], "\n", "")
}

// Direction returns the value of HTML's dir attribute for a text.
func Direction(s string) string {
	if text.RightToLeft(s) {
		return "rtl"
	}
	return "ltr"
}

// escape makes a text safe for HTML, also inside an attribute.
func escape(s string) string { return escapeOnly(s, `&<>"'`) }

// escapeOnly replaces the special characters with references, and also all that are not printable
// ASCII, so that the result is one line for a page in any encoding.
func escapeOnly(s, special string) string {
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
