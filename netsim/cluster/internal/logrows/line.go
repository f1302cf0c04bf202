package logrows

import (
	"errors"
	"strings"

	"raftarium/raft"
)

// A scenario can have rows of logs among its other lines. This file reads one such row.

// Row is the result of [Line].
type Row struct {
	ID           raft.ID
	Log          []raft.Term
	Term         raft.Term // the current term, if HasTerm is set
	HasTerm      bool
	Leader, Down bool // by its label
	Remarks      []string

	annotations []annotation
}

// ErrLabel is the error of [Line] for a row of a picture that has no number of a server.
var ErrLabel = errors.New("beside the lines of a scenario, logs have no heading, and each row names one server, like `S1: 1 1 2`")

// Line reads one row with the number of its server, such as "S2: [1, 1]" or "log s2 1 1". For any
// other line, the server is raft.None.
func Line(line string) (Row, error) {
	trimmed := strings.TrimSpace(line)
	if end := strings.IndexAny(trimmed, " \t"); end >= 0 && strings.EqualFold(trimmed[:end], "log") {
		line = trimmed[end+1:]
	}

	r := newRow(line)
	// A label such as "2)" has a number too, but may be anything in a scenario.
	firstWord := strings.Fields(strings.TrimLeft(r.typed, "| ") + " 0")[0]
	if !r.hasServerNumber() || !hasLetter(firstWord) {
		if r.belongsToPicture() {
			return Row{}, ErrLabel
		}
		return Row{}, nil
	}

	words, err := r.entries(r.hasPairs())
	var log []raft.Term
	if err == nil {
		log, err = terms(words)
	}
	return Row{
		ID:          raft.ID(r.number),
		Log:         log,
		Term:        r.term,
		HasTerm:     r.hasTerm,
		Leader:      r.leader,
		Down:        r.down,
		Remarks:     ignoredRemarks(nil, []row{r}),
		annotations: r.annotations,
	}, err
}

// belongsToPicture reports whether a row without the number of a server is a log or a heading.
func (r *row) belongsToPicture() bool {
	inTable := hasAny(r.name, "index", "|") || strings.HasPrefix(r.typed, "|")
	hintsAtServer := r.kind == other && (highestServer(r.name) > 0 || inTable)
	hasLabel := r.kind == role || r.kind == lettered || hintsAtServer
	minTerms := 2
	if r.punctuated {
		minTerms = 1
	}
	return hasLabel && r.numeric(minTerms)
}
