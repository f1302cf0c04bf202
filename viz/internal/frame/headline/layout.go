package headline

import "raftarium/viz/internal/translation"

// Screen describes the window that shows the headline.
type Screen struct {
	Narrow     bool    // use the phone layout
	Landscape  bool    // a phone in landscape orientation
	Presenting bool    // size the text for a lecture hall
	HidesTitle bool    // the lesson hides the tools, so the text gets the title's space
	Scale      float32 // at least 1
}

// PlainCaptionHeight returns the panel's height when it shows a plain caption, in points.
func (s Screen) PlainCaptionHeight() float32 {
	m := s.layouts().caption.scaledBy(s.Scale)
	return float32(int(2*m.gap + m.textHeight + m.footer))
}

// layouts returns this screen's layout for each kind of card, at scale 1.
func (s Screen) layouts() layoutSet {
	set := layoutSet{caption: windowCaption, card: windowCard, squeezed: windowSqueezed, rest: windowRest}
	isPhone := s.Narrow && s.Scale == 1 // a narrow window with enlarged text is laid out like a wide one
	switch {
	case isPhone && s.Landscape:
		set = layoutSet{caption: landscapeCaption, card: phoneCard, squeezed: phoneSqueezed, rest: phoneRest}
		if s.HidesTitle {
			set.card = landscapeUntitled
		}
	case isPhone:
		set = layoutSet{caption: phoneCaption, card: phoneCard, squeezed: phoneSqueezed, rest: phoneRest}
		if s.HidesTitle {
			set.card = phoneUntitled
		}
	case s.Presenting:
		set.caption, set.card = slide, slide
	case s.HidesTitle:
		set.caption, set.card = windowUntitled, windowUntitled
	}
	if s.Presenting { // even on a phone
		set.rest = slideRest
	}
	return set
}

// layoutSet has a layout for a single paragraph, a whole card, a squeezed card, and a split card without its lead.
type layoutSet struct{ caption, card, squeezed, rest layout }

// layout holds a card's dimensions, in points.
type layout struct {
	margin float32 // left and right of the text
	gap    float32 // between paragraphs; doubled at the top of the panel
	// The main text starts at font.max and shrinks towards font.min until it fits in textHeight, so that a long caption
	// doesn't push the cluster down. A squeezed card has no font.max or textHeight, because it uses fitted.
	font       sizeRange
	textHeight float32
	fitted     sizeRange // replaces font when the text has to fill a given area; zero if it never does
	body       float32   // font size for other paragraphs
	footer     float32   // footer height
	isSlide    bool      // the margin and the footer scale with the text
}

// sizeRange is a range of font sizes.
type sizeRange struct{ min, max float32 }

var (
	windowCaption  = layout{margin: 24, gap: 4, font: sizeRange{16, 24}, textHeight: 45, body: 15, footer: 16}
	windowCard     = layout{margin: 24, gap: 4, font: sizeRange{16, 21}, textHeight: 54, body: 15, footer: 16}
	windowUntitled = layout{margin: 24, gap: 9, font: sizeRange{16, 26}, textHeight: 76, body: 15, footer: 16}
	windowSqueezed = layout{margin: 24, gap: 3, font: sizeRange{min: 16}, fitted: sizeRange{14, 21}, body: 15}
	windowRest     = layout{margin: 14, gap: 4, font: sizeRange{16, 18}, textHeight: 49, body: 15}

	slide     = layout{margin: 16, gap: 3, font: sizeRange{14, 22}, textHeight: 63, body: 13, footer: 14, isSlide: true}
	slideRest = layout{margin: 8, gap: 3, font: sizeRange{14, 16}, textHeight: 44, body: 13, isSlide: true}

	phoneCaption  = layout{margin: 14, gap: 3, font: sizeRange{13, 16}, textHeight: 55, body: 13, footer: 16}
	phoneCard     = layout{margin: 14, gap: 3, font: sizeRange{13, 15}, textHeight: 62, fitted: sizeRange{13, 19}, body: 13, footer: 16}
	phoneUntitled = layout{margin: 14, gap: 5, font: sizeRange{13, 17}, textHeight: 78, body: 13, footer: 16}
	phoneSqueezed = layout{margin: 14, gap: 2, font: sizeRange{min: 13}, fitted: sizeRange{12, 15}, body: 13}
	phoneRest     = layout{margin: 10, gap: 2, font: sizeRange{13, 15}, textHeight: 42, body: 13}

	landscapeCaption  = layout{margin: 14, gap: 3, font: sizeRange{13, 16}, textHeight: 44, body: 13, footer: 16}
	landscapeUntitled = layout{margin: 14, gap: 3, font: sizeRange{13, 17}, textHeight: 50, body: 13, footer: 16}
)

// smallerBy returns the layout with smaller type in the same space.
func (m layout) smallerBy(points float32) layout {
	for _, size := range [...]*float32{&m.font.min, &m.font.max, &m.fitted.min, &m.fitted.max, &m.body} {
		if *size > 0 {
			*size = max(*size-points, translation.MinFontSize)
		}
	}
	return m
}

// scaledBy returns the layout for enlarged text.
func (m layout) scaledBy(scale float32) layout {
	m.gap *= scale
	m.font = sizeRange{m.font.min * scale, m.font.max * scale}
	m.fitted = sizeRange{m.fitted.min * scale, m.fitted.max * scale}
	m.textHeight *= scale
	m.body *= scale
	if m.isSlide {
		m.margin *= scale
		m.footer *= scale
	}
	return m
}
