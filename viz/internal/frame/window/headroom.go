package window

import (
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/widget"
)

// The height above the cluster must not depend on the present card, because each change of it moves and scales the
// servers. A card that is taller than the reserved height is first squeezed into smaller type. If that is not
// enough, it is divided, and its second part takes room from the logs. Only if the logs would become illegible do
// the servers move.

// The least heights at which the heading and a row of the logs are legible, in points at scale 1.
const (
	logsHeading = 22
	leastLogRow = 14.5
)

// CardParts has the contents of the areas Headline (at 0) and CardRest (at 1).
type CardParts [2]headline.In

// Headroom is the constant room above the stage.
type Headroom struct {
	Height float32
	// MaySqueeze allows smaller type for a card that is too tall. The shell sets it for the card of a lesson's stops,
	// for which Height already has taken room from the logs.
	MaySqueeze bool
}

// KeepServersInPlace divides the window with a headline of the height room.Height. If the card does not fit there as
// it is, it stores a squeezed or divided card in parts. Otherwise it leaves parts alone, so the caller must have put
// the whole card into parts[0].
//
// grown is the result of [Divide], in which the headline is as tall as the card. It is the fallback, and moves the
// servers.
func KeepServersInPlace(c widget.Surface, n *Needs, grown Areas, room Headroom, parts *CardParts) Areas {
	d := begin(n)
	a := d.finish(room.Height)
	if grown.Headline.H <= a.Headline.H {
		return a
	}
	if n.Card.ID == headline.SentenceID { // a plain caption cannot be divided
		return grown
	}

	logsBeside := !a.Logs.Empty() && a.Logs.X > a.Stage.X // right of the cluster, and not below it
	if room.MaySqueeze && !logsBeside {
		squeezed := n.Card.Squeezed()
		if a.fitsHeadline(c, &squeezed) {
			parts[0] = squeezed
			return a
		}
	}

	// Both methods change a: they take CardRest from the logs. So the checks must come after them.
	var divided CardParts
	if logsBeside {
		divided = a.divideAboveLogs(c, n.Card)
	} else {
		divided = a.divideBelowLogs(c, n.Card)
	}
	logsAreLegible := a.Logs.H >= a.Scale*(logsHeading+leastLogRow*float32(n.Servers))
	if !a.fitsHeadline(c, &divided[0]) || !logsAreLegible || !divided[1].ButtonsFit(c, a.Logs.W) {
		return grown
	}
	*parts = divided
	return a
}

func (a *Areas) fitsHeadline(c widget.Surface, card *headline.In) bool {
	return card.Height(c, a.Headline.W) <= a.Headline.H
}

// divideAboveLogs leaves the first line of the card above the cluster, and puts the rest above the
// logs, which are beside it.
// It sets a.CardRest, shortens a.Logs, and narrows a.Headline to the part left of the logs.
func (a *Areas) divideAboveLogs(c widget.Surface, card *headline.In) CardParts {
	lead, rest := card.DivideAtLead()
	// The column is the area of the logs, extended upwards to the top of the headline.
	column := a.Logs
	column.Y = a.Headline.Y + widget.Gap
	column.H += a.Logs.Y - column.Y

	a.CardRest = widget.CutTop(&column, rest.Height(c, column.W))
	widget.CutTop(&column, max(widget.Gap, a.Logs.Y-column.Y)) // the logs never start higher than before
	a.Logs = column
	a.Headline.W = column.X - a.Headline.X
	return CardParts{lead, rest}
}

// divideBelowLogs leaves the texts of the card above the cluster, and puts its buttons below the logs,
// next to the bar.
// It cuts a.CardRest from a.Logs, unless the card has neither buttons nor a notice.
func (a *Areas) divideBelowLogs(c widget.Surface, card *headline.In) CardParts {
	text, buttons := card.DivideAtButtons()
	if len(buttons.Buttons) > 0 || buttons.Notice.ID != "" {
		a.CardRest = widget.CutBottom(&a.Logs, buttons.Height(c, a.Logs.W))
	}
	return CardParts{text, buttons}
}
