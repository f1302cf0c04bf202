package models

import (
	"cmp"
	"fmt"

	"raftarium/cmd/internal/site/models/internal/sim"
	"raftarium/internal/words"
	"raftarium/raft"
)

// This file has the symbols and the phrases that several models share.

// label is a text with its style.
type label struct{ style, text string }

func serverName(id int) string { return words.Name(raft.ID(id)) }

// roleName returns the role of a server as a word, which is also a class of model.css.
func roleName(s sim.Server) string {
	if s.Crashed {
		return "crashed"
	}
	return s.Role.String()
}

// drawServer draws a disc in the shape of the server's role, and in the colour of its term.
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

// badge returns a sign at the upper right of a disc.
func badge(sign string, radius float64) string {
	corner := 0.8 * radius
	return piece("badge", "badge", point{corner, -corner}, circle("", 0.4*radius)+textShape(sign))
}

// byOrder returns one of three texts, for a < b, a == b and a > b.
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
