package history

import (
	"regexp"
	"strings"
)

// In a diagram, a pending operation ends in "...", in a cross as in "|--Wx1--X", or in a remark such as "(timed out)".
// These markers matter because a pending operation may take effect at any later time, or never.

var (
	// noReplyRemark matches the keywords "(timed out)", "(timeout)" and "(no reply)".
	noReplyRemark = regexp.MustCompile(`(?i)\(\s*(timed out|timeout|no reply)\.?\s*\)`)
	// noReplyEnd matches a cross or question mark that replaces the closing bar.
	noReplyEnd = regexp.MustCompile(`(?:--|[–—─])([Xx✗×?])\s*$`)
)

// drawing is the text of one operation in a diagram.
type drawing struct {
	inside  string // between its bars
	outside string // between this operation and the next
}

// cutDrawing returns the operation that begins at bars[0], and the bars after it. An operation without a reply
// has only one bar, and its end is Never. A blank shows that the next bar begins another operation:
//
//	|--Wx1--|  |--Rx1--|     the write has a reply
//	|--Wx1--... |--Rx1--|    it has none
//	|--Wx1--X |--Rx1--|      it has none
//	|--Wx1-->                it has none
func cutDrawing(bars []bar) (d drawing, end Time, rest []bar) {
	text, rest := bars[0].textAfter, bars[1:]
	isLast := len(rest) == 0
	mayBeOpen := isLast || strings.HasSuffix(text, " ")

	beforeDots, afterDots, hasDots := strings.Cut(strings.ReplaceAll(text, "…", "..."), "...")
	if mayBeOpen && hasDots {
		return drawing{inside: beforeDots, outside: strings.TrimLeft(afterDots, ".-")}, Never, rest
	}
	endsInCross := mayBeOpen && noReplyEnd.MatchString(text)
	if isLast || (endsInCross && rest[0].beginsOperation()) {
		return drawing{inside: strings.TrimSuffix(strings.TrimSpace(text), ">")}, Never, rest
	}

	closing := rest[0]
	return drawing{inside: text, outside: closing.textAfter}, closing.at, rest[1:]
}

// withoutNoReplyMarker strips the marker of a pending operation. mark is "" if there is none.
func (d drawing) withoutNoReplyMarker() (rest drawing, mark string) {
	if at := noReplyEnd.FindStringSubmatchIndex(d.inside); at != nil {
		mark = d.inside[at[2]:at[3]]
		d.inside = d.inside[:at[2]]
	}
	for _, text := range []*string{&d.inside, &d.outside} {
		if remark := noReplyRemark.FindString(*text); remark != "" {
			mark = remark
			*text = strings.Replace(*text, remark, " ", 1)
		}
	}
	return d, mark
}

// innerStrokes matches the strokes between two words, as in "|--put x 1--ok--|". A single hyphen doesn't count, because
// it may be a minus sign or part of a value. A long dash does, because word processors substitute it for two hyphens.
var innerStrokes = regexp.MustCompile(`[-–—−─_]{2,}|\b[–—─]`)

func hasInnerStrokes(w word) bool { return !w.quoted && innerStrokes.MatchString(w.text) }

// splitAtStrokes splits unquoted words at their inner strokes.
func splitAtStrokes(words []word) (parts []word) {
	for _, w := range words {
		if !hasInnerStrokes(w) {
			parts = append(parts, w)
			continue
		}
		for part := range strings.FieldsSeq(innerStrokes.ReplaceAllString(w.text, " ")) {
			parts = append(parts, word{text: part})
		}
	}
	return parts
}

// beforeStrokes returns text up to its first inner strokes.
func beforeStrokes(text string) string {
	if at := innerStrokes.FindStringIndex(text); at != nil {
		return text[:at[0]]
	}
	return text
}
