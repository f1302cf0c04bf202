package models

import (
	"cmp"
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/internal/words"
	"raftarium/raft"
)

// This file contains symbols and phrases shared by several models.

type label struct{ style, text string }

func serverName(id int) string { return words.Name(raft.ID(id)) }

// roleName returns the name of the server's role, which doubles as a model.css class.
func roleName(s sim.Server) string {
	if s.Crashed {
		return "crashed"
	}
	return s.Role.String()
}

// drawServer draws a server's disc, styled by role and coloured by term.
func drawServer(p *picture, s sim.Server, centre point, radius float64) {
	shapes := circle("disc", radius) + textShape(serverName(s.ID))
	switch {
	case s.Crashed:
		shapes += badge("×", radius)
	case s.Leads():
		shapes += badge("★", radius)
	}

	style := fmt.Sprintf("node %s term%d", roleName(s), s.Term)
	p.add(key("server", s.ID), style, centre, fmt.Sprintf(`<g font-size="%.0f">%s</g>`, 0.75*radius, shapes))
}

// badge returns a small symbol for the top right of a disc.
func badge(sign string, radius float64) string {
	corner := 0.8 * radius
	return element("badge", "badge", point{corner, -corner}, circle("", 0.4*radius)+textShape(sign))
}

// byOrder returns less, equal or greater, according to how a compares with b.
func byOrder[T cmp.Ordered](a, b T, less, equal, greater string) string {
	switch {
	case a < b:
		return less
	case a > b:
		return greater
	}
	return equal
}

func comparisonSign[T cmp.Ordered](a, b T) string { return byOrder(a, b, "<", "=", ">") }

func entriesText(first, last int) string {
	switch last - first {
	case 0:
		return fmt.Sprint("entry ", first)
	case 1:
		return fmt.Sprintf("entries %d and %d", first, last)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}
