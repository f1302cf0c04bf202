package rows

import (
	"cmp"
	"slices"

	"raftarium/internal/words"
)

// movingLanes limits the number of arrow lanes between beats, when many messages may be in flight.
const movingLanes = 2

// bundle is a set of arrows with the same label and a common sender or receiver. They share a vertical line.
type bundle struct {
	arrows      []arrow
	label       label
	status      string // "lost", "on its way" or ""
	top, bottom int    // row indexes
	lane        int    // 0 is closest to the names
}

// bundleArrows groups t's arrows into bundles, and puts overlapping bundles in different lanes.
func bundleArrows(t *Table) (bundles []bundle) {
	for _, a := range t.arrows {
		status := ""
		if a.lost {
			status = "lost"
		} else if a.travelled < 1 && !t.moving {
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

// assignLanes sorts bundles by length and puts each outside all the shorter ones that it overlaps. Bundles that merely
// touch can share a lane: rows 0–1 and 1–2 both get lane 0, and rows 0–2 get lane 1.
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

// sharesEnd reports whether the bundle would still have a common sender or receiver if a were added.
func (b *bundle) sharesEnd(a arrow) bool {
	hasOtherSender := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.from != a.from })
	hasOtherReceiver := slices.ContainsFunc(b.arrows, func(other arrow) bool { return other.to != a.to })
	return !hasOtherSender || !hasOtherReceiver
}

// summary formats the bundle as one line, such as "S1 → S2, S3: heartbeat, lost". It's for phones, which have no space
// beside the arrows.
func (b *bundle) summary(rows []row, width float32) string {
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
			text = words.JoinNonEmpty(", ", text, nameOf(rows[i].node))
		}
		return text
	}

	short := names(senders) + " → " + names(receivers) + ": " + b.label.title
	detailed := short
	if b.label.detail != "" {
		detailed += " (" + b.label.detail + ")"
	}
	for _, line := range []string{words.JoinNonEmpty(", ", detailed, b.status), detailed} {
		if boldWidth(line, smallText) <= width {
			return line
		}
	}
	return short
}
