package practice

import (
	"fmt"
	"math"
	"strings"
	"unicode"

	"raftarium/internal/teach/exam"
)

// Every page names its sheet and says "Page 1 of 3", so we must break the pages ourselves, without a browser to measure
// the text. Generated questions have a known size. For a teacher's questions we estimate each height, and err on the
// large side. All lengths are in millimetres, and match the style sheet in html.go.

const (
	pageWidth  = 186
	pageHeight = 250
	// minBodyHeight is what a long title can't take away from a page.
	minBodyHeight = 150
	pointSize     = 0.353
	lineSpacing   = 1.2
)

// block is a piece of HTML that stays on one page.
type block struct {
	html   string
	height float64
}

// page is the body of a printed page.
type page struct {
	html      string
	questions []exam.SheetQuestion // those that it shows, wholly or in part
}

// add appends an element of the given class, which shows q.
func (p *page) add(q *exam.SheetQuestion, class, body string) {
	p.html += fmt.Sprintf("<div class=%q>%s</div>\n", class, body)
	p.questions = append(p.questions, *q)
}

// textWidth estimates the width of text in a font of the given size in points. It allows for a wide fallback font.
func textWidth(text string, points float64) float64 {
	var ems float64
	for _, r := range text {
		switch {
		case r >= 0x2e80 || strings.ContainsRune("MWmw@%", r): // East Asian scripts and emoji are square
			ems += 1
		case unicode.IsUpper(r) || r > unicode.MaxASCII:
			ems += 0.75
		case strings.ContainsRune(" .,:;'ijlt()", r):
			ems += 0.4
		default:
			ems += 0.64
		}
	}
	return ems * points * pointSize
}

// textHeight estimates the height of a paragraph with the given width.
func textHeight(text string, points, width float64) float64 {
	lines, used := 1.0, 0.0
	for word := range strings.FieldsSeq(text) {
		w := textWidth(word+" ", points)
		if used > 0 && used+w > width {
			lines++
			used = 0
		}
		lines += math.Floor(w / width) // a word that is longer than the line is broken
		used += math.Mod(w, width)
	}
	return lines * points * pointSize * lineSpacing
}

// bodyHeight returns the room for questions below a page's heading and legend.
func bodyHeight(heading string) float64 {
	const titleWidth, titlePoints, paddingAndLegend = 90, 14, 17
	return max(pageHeight-paddingAndLegend-textHeight(heading, titlePoints, titleWidth), minBodyHeight)
}

// paginator fills pages with a teacher's questions, or with their answers.
type paginator struct {
	class  string  // of each question's element
	height float64 // of a page's body

	pages []page
	used  float64 // on the last page
}

// add appends a question. It stays on one page if it fits on one, and otherwise continues on the next.
func (p *paginator) add(number int, q *exam.SheetQuestion, blocks []block) {
	const padding, continuedHeight = 5, 6
	total := float64(padding)
	for _, b := range blocks {
		total += b.height
	}
	if p.pages == nil || (p.used > 0 && p.used+total > p.height) {
		p.pages = append(p.pages, page{})
		p.used = 0
	}

	p.used += padding
	body := ""
	for _, b := range blocks {
		if body != "" && p.used+b.height > p.height {
			p.pages[len(p.pages)-1].add(q, p.class, body)
			p.pages = append(p.pages, page{})
			p.used = padding + continuedHeight
			body = fmt.Sprintf("<p><b>%d.</b> (continued)</p>", number)
		}
		body += b.html
		p.used += b.height
	}
	p.pages[len(p.pages)-1].add(q, p.class, body)
}
