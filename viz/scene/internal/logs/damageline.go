package logs

import (
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/damage"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// maxDamageLines limits the damage sentence, whose lines come out of the legend's space.
const maxDamageLines = 2

// damageLine is the sentence above the legend that states a violation's damage. The zero value draws nothing.
type damageLine struct {
	damage.Sentence
	rect     draw.Rect
	lines    []string // Text or its translation, truncated if it doesn't fit
	font     draw.Font
	fontSize float32
}

// statesDamage reports whether the table has a damage sentence. A close-up is for beginners, and a pair has its
// sentences beside the futures' names.
func statesDamage(cv *canvas.Canvas, in *In) bool {
	return cv.Damage.Exists() && !in.Hidden.Tools() && !in.Pair.Paired
}

// wrapDamage breaks s into lines that fit beside the diamond in the given width.
func wrapDamage(style *canvas.Style, s string, fontSize, width float32) []string {
	return text.Wrap(draw.SansBold, style.Pt(fontSize), s, max(width-style.Pt(legendIndent), 1))
}

// damageLinesWanted returns how many lines s needs below a table that fills area.
func damageLinesWanted(style *canvas.Style, s damage.Sentence, area draw.Rect) int {
	if s.Text == "" {
		return 0
	}
	return min(len(wrapDamage(style, s.Text, canvas.Small, area.W-2*style.Pt(sideMargin))), maxDamageLines)
}

// placeDamageLine lays out s, and cuts its space off the top of legend.
func placeDamageLine(cv *canvas.Canvas, s damage.Sentence, g *geometry, legend *draw.Rect) damageLine {
	const largeFont = 14
	room := min(int((legend.H+1)/cv.Pt(legendLine)), maxDamageLines) // the extra point absorbs rounding errors
	if s.Text == "" || room < 1 {
		return damageLine{}
	}

	// Line up with the legend and use a large font, unless the sentence then needs more lines than it can have.
	d := damageLine{Sentence: s, rect: alignLegend(&cv.Style, g, *legend), font: draw.SansBold, fontSize: largeFont}
	shown := cv.Translations.Lookup(s.Text)
	d.lines = wrapDamage(&cv.Style, shown, d.fontSize, d.rect.W)
	roomy := !cv.Narrow && legend.H >= cv.Pt((maxDamageLines+1)*legendLine)
	if roomy && len(d.lines) == 1 && !d.fitsProperty(cv) {
		d.lines = append(d.lines, "") // the property gets a line of its own
	}
	crowdsLegend := len(d.lines) > 1 && !roomy
	if len(d.lines) > room || crowdsLegend || !d.fitsProperty(cv) {
		d.rect = *legend
		d.fontSize = canvas.Small
		d.lines = wrapDamage(&cv.Style, shown, d.fontSize, d.rect.W)
	}
	if len(d.lines) > room {
		d.font = draw.Sans // narrower than the bold font
		width := max(d.rect.W-cv.Pt(legendIndent), 1)
		d.lines = text.Wrap(d.font, cv.Pt(d.fontSize), shown, width)
		if len(d.lines) > room {
			rest := strings.Join(d.lines[room-1:], " ")
			d.lines = append(d.lines[:room-1], cv.Fit(rest, d.font, d.fontSize, width))
		}
	}

	d.rect.H = cv.Pt(legendLine) * float32(len(d.lines))
	legend.Y += d.rect.H
	legend.H -= d.rect.H
	return d
}

// propertyX returns where the property starts, after the last line.
func (d *damageLine) propertyX(cv *canvas.Canvas) float32 {
	x := d.rect.X + cv.Pt(legendIndent)
	if last := d.lines[len(d.lines)-1]; last != "" {
		x += cv.Width(last, d.font, d.fontSize) + cv.Pt(legendSpacing)
	}
	return x
}

func (d *damageLine) fitsProperty(cv *canvas.Canvas) bool {
	return d.propertyX(cv)+cv.Width(d.Property, draw.Sans, canvas.Small) <= d.rect.X+d.rect.W
}

func (d *damageLine) draw(cv *canvas.Canvas) {
	if len(d.lines) == 0 {
		return
	}
	cv.Translations.Show(d.Text)
	r := d.rect
	y := r.Y + cv.Pt(legendLine/2)
	cv.DrawCauseBadge(draw.Point{X: r.X + cv.Pt(legendMarkSize/2), Y: y}, cv.Pt(7))
	draw.CutLeft(&r, cv.Pt(legendIndent))
	for i, line := range d.lines {
		if i > 0 {
			y += cv.Pt(d.fontSize + 5)
		}
		cv.Text(draw.Point{X: r.X, Y: y}, line, d.font, d.fontSize, draw.Left, cv.Theme.Danger)
	}
	if d.fitsProperty(cv) {
		cv.Text(draw.Point{X: d.propertyX(cv), Y: y}, d.Property, draw.Sans, canvas.Small, draw.Left, cv.Theme.Dim)
	}
	cv.Tree.Add(ui.Node{ID: "logs/violation", Role: ui.RoleText, Label: d.Text, Value: d.Property, Rect: d.rect})
}
