package rows

import (
	"cmp"
	"slices"
)

// movingLanes limits the arrows beside each other between two beats, where a busy instant may have many.
const movingLanes = 2

// bundle has arrows with the same words that leave one row or reach one row. They share a vertical line.
type bundle struct {
	arrows      []arrow
	label       label
	status      string // "lost", "on its way" or ""
	top, bottom int    // rows
	lane        int    // from 0, beside the names
}

// bundlesOf groups the arrows of a table, and gives overlapping bundles different lanes.
func bundlesOf(t *Table) (bundles []bundle) {
	for _, a := range t.arrows {
		status := ""
		if a.lost {
			status = "lost"
		} else if a.covered < 1 && !t.moving {
			status = "on its way"
		}

		at := slices.IndexFunc(bundles, func(b bundle) bool { return b.label == a.label && b.status == status && b.sharesEnd(a) })
		if at < 0 {
			at = len(bundles)
			bundles = append(bundles, bundle{label: a.label, status: status, top: a.from, bottom: a.from})
		}
		b := &bundles[at]
		b.arrows = append(b.arrows, a)
		b.top = min(b.top, a.from, a.to)
		b.bottom = max(b.bottom, a.from, a.to)
	}

	assignLanes(bundles)
	return slices.DeleteFunc(bundles, func(b bundle) bool { return t.moving && b.lane >= movingLanes })
}

// assignLanes sorts the bundles by their length, and puts each one outside all shorter ones that it overlaps. Bundles
// that only meet in a row can share a lane: those for the rows 0 to 1 and 1 to 2 get lane 0, and one for 0 to 2 gets lane 1.
func assignLanes(bundles []bundle) {
	slices.SortStableFunc(bundles, func(a, b bundle) int { return cmp.Compare(a.bottom-a.top, b.bottom-b.top) })
	for i := range bundles {
		b := &bundles[i]
		for _, inner := range bundles[:i] {
			if inner.top < b.bottom && b.top < inner.bottom {
				b.lane = max(b.lane, inner.lane+1)
			}
		}
	}
}

// sharesEnd reports whether an arrow has the sender of all arrows of the bundle, or their receiver.
func (b *bundle) sharesEnd(a arrow) bool {
	hasOtherSender := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.from != a.from })
	hasOtherReceiver := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.to != a.to })
	return !hasOtherSender || !hasOtherReceiver
}

// words returns a bundle as a line of text, such as "S1 → S2, S3: heartbeat, lost". A phone has no room beside it.
func (b *bundle) words(rows []row, width float32) string {
	var senders, receivers []int
	for _, a := range b.arrows {
		senders = append(senders, a.from)
		receivers = append(receivers, a.to)
	}
	names := func(ends []int) (text string) {
		const mostNames = 4
		slices.Sort(ends)
		if ends = slices.Compact(ends); len(ends) > mostNames {
			return number(len(ends)) + " servers"
		}
		for _, i := range ends {
			text = joined(", ", text, nameOf(rows[i].node))
		}
		return text
	}

	short := names(senders) + " → " + names(receivers) + ": " + b.label.title
	detailed := short
	if b.label.detail != "" {
		detailed += " (" + b.label.detail + ")"
	}
	for _, line := range []string{joined(", ", detailed, b.status), detailed} {
		if boldWidth(line, smallText) <= width {
			return line
		}
	}
	return short
}
