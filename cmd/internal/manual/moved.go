package manual

import (
	"cmp"
	"slices"
	"strings"
)

// A section that moves keeps its address: its former page gets a hidden link with the former anchor, which
// page.js follows. testdata/released-anchors.txt lists the addresses that must keep working.

// splitPages lists the pages that got sections of another page, under the same anchors.
var splitPages = map[string][]string{
	"reference.html": {"scenarios.html", "commands.html", "json.html", "page.html"},
}

// movedSections has the present address of each other section that was moved, renamed or joined with another.
var movedSections = map[string]string{}

// forward leads from an anchor that a page no longer has to the present address of its section.
type forward struct {
	Anchor, Address string
}

// forwardsOf returns the forwards of a page. pages has all pages of the manual.
func forwardsOf(p *page, pages []*page) (forwards []forward) {
	taken := map[string]bool{}
	for _, s := range p.Sections {
		taken[s.Anchor] = true
	}
	add := func(anchor, address string) {
		if !taken[anchor] {
			taken[anchor] = true
			forwards = append(forwards, forward{anchor, address})
		}
	}

	for former, address := range movedSections {
		if anchor, isHere := strings.CutPrefix(former, p.Name+"#"); isHere {
			add(anchor, address)
		}
	}
	for _, other := range pages {
		if slices.Contains(splitPages[p.Name], other.Name) {
			for _, s := range other.Sections {
				add(s.Anchor, other.Name+"#"+s.Anchor)
			}
		}
	}
	slices.SortFunc(forwards, func(a, b forward) int { return cmp.Compare(a.Anchor, b.Anchor) })
	return forwards
}
