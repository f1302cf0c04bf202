package logrows

import (
	"regexp"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// statement is a line that counts as part of a server's label:
//
//	S1 is the leader for term 3
//	The leader is S1
//	S2 has crashed
type statement struct {
	line notation.Line
	label
}

// statementPattern captures the server and the keywords, in either order.
var statementPattern = regexp.MustCompile(`^(?i)(?:((?:s|server |node )\d+) (?:is|has) ([\w ]+)|([\w ]+) is ((?:s|server |node )\d+))\.?$`)

// cutStatements separates the statements from the other lines.
func cutStatements(lines []notation.Line) (others []notation.Line, statements []statement) {
	for _, line := range lines {
		if l, ok := parseStatement(line.Bare()); ok {
			statements = append(statements, statement{line, l})
		} else {
			others = append(others, line)
		}
	}
	return others, statements
}

func parseStatement(text string) (l label, ok bool) {
	m := statementPattern.FindStringSubmatch(strings.Join(strings.Fields(text), " "))
	if m == nil {
		return l, false
	}
	l, err := parseLabel(m[1] + m[4] + " (" + m[2] + m[3] + ")")
	return l, err == nil && l.Doubt == nil && (l.Leader || l.Down)
}

// applyTo adds the statement to its server's row.
func (s statement) applyTo(r *Row) error {
	if s.HasTerm && r.HasTerm && s.Term != r.Term {
		return notation.Expected(s.line.Bare(), "the term in the server's label")
	}
	if s.HasTerm {
		r.Term = s.Term
		r.HasTerm = true
	}
	r.Leader = r.Leader || s.Leader
	r.Down = r.Down || s.Down
	return nil
}
