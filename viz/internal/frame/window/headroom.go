package window

import (
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/widget"
)

// The headline's height must not depend on the current card, because every change moves and rescales the servers. If a
// card exceeds the reserved height, we first shrink its font, provided that MaySqueeze is set and the logs aren't
// beside the cluster. Failing that, we split it and take space from the logs for the second part. Moving the servers is
// the last resort.

// Minimum legible heights for the logs' heading and rows, in points at scale 1.
const (
	logsHeading = 22
	minLogRow   = 14.5
)

// CardParts holds the contents of the Headline and CardRest areas, in that order.
type CardParts [2]headline.In

// Headroom is the fixed space reserved for the headline.
type Headroom struct {
	Height float32
	// MaySqueeze allows a smaller font if the card is too tall. The shell sets it for a lesson's stop cards, where
	// Height has already taken space from the logs.
	MaySqueeze bool
}

// KeepServersInPlace lays out the window with the headline fixed at headroom.Height. If the card doesn't fit, it stores
// a squeezed or split version in parts. Otherwise parts is unchanged, so the caller must initialise parts[0] to the
// whole card.
//
// grown is the result of [Divide], where the headline grows with the card. It's the fallback if the card can't be made
// to fit or the logs would become illegible.
func KeepServersInPlace(c widget.Surface, n *Needs, grown Areas, headroom Headroom, parts *CardParts) Areas {
	l := beginLayout(n)
	a := l.finish(headroom.Height)
	if grown.Headline.H <= a.Headline.H {
		return a
	}
	if n.Card.ID == headline.PlainCaptionID { // a plain caption can't be split
		return grown
	}

	logsBeside := !a.Logs.Empty() && a.Logs.X > a.Stage.X // rather than below the cluster
	if headroom.MaySqueeze && !logsBeside {
		squeezed := n.Card.Squeezed()
		if a.fitsHeadline(c, &squeezed) {
			parts[0] = squeezed
			return a
		}
	}

	// Both methods shrink a.Logs to make space for CardRest, so check the fit afterwards.
	var divided CardParts
	if logsBeside {
		divided = a.divideAboveLogs(c, n.Card)
	} else {
		divided = a.divideBelowLogs(c, n.Card)
	}
	logsAreLegible := a.Logs.H >= a.Scale*(logsHeading+minLogRow*float32(n.Servers))
	if !a.fitsHeadline(c, &divided[0]) || !logsAreLegible || !divided[1].ButtonsFit(c, a.Logs.W) {
		return grown
	}
	*parts = divided
	return a
}

func (a *Areas) fitsHeadline(c widget.Surface, card *headline.In) bool {
	return card.Height(c, a.Headline.W) <= a.Headline.H
}

// divideAboveLogs is for logs beside the cluster. It keeps the card's first line above the cluster and moves the rest
// above the logs. It sets a.CardRest, shortens a.Logs and narrows a.Headline to match.
func (a *Areas) divideAboveLogs(c widget.Surface, card *headline.In) CardParts {
	lead, rest := card.DivideAtLead()
	// Extend the logs' area up to the top of the headline.
	column := a.Logs
	column.Y = a.Headline.Y + widget.Gap
	column.H += a.Logs.Y - column.Y

	a.CardRest = widget.CutTop(&column, rest.Height(c, column.W))
	widget.CutTop(&column, max(widget.Gap, a.Logs.Y-column.Y)) // the logs never start higher than before
	a.Logs = column
	a.Headline.W = column.X - a.Headline.X
	return CardParts{lead, rest}
}

// divideBelowLogs keeps the card's text above the cluster and moves its buttons between the logs and the bar. It cuts
// a.CardRest from a.Logs, unless the card has no buttons or notice.
func (a *Areas) divideBelowLogs(c widget.Surface, card *headline.In) CardParts {
	text, buttons := card.DivideAtButtons()
	if len(buttons.Buttons) > 0 || buttons.Notice.ID != "" {
		a.CardRest = widget.CutBottom(&a.Logs, buttons.Height(c, a.Logs.W))
	}
	return CardParts{text, buttons}
}
