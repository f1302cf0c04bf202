package logrows

import (
	"errors"
	"slices"
	"strings"

	"raftarium/raft"
)

// A file may be a picture of logs or a scenario, and a scenario may contain single rows. This file tells them
// apart, mostly by the kind of a line's label:
//
//	line          kind         punctuated
//	S2: 1 1       numbered     yes
//	(b) 1 1       lettered     yes
//	leader 1 1    role         no
//	servers 3     other        no
//	1 1           unlabelled   no

// Resembles reports whether a text is meant as a picture of logs. It may still have mistakes. At least two lines must
// be possible logs, and one of them a certain one: "servers 3" and "seed 7" are only possible.
func Resembles(text string) bool {
	rows, _, err := split(text)
	logs := slices.DeleteFunc(rows, func(r row) bool { return !r.isNumeric() && !isCertainLog(r) })
	isBrokenList := err != nil // such as "[[1,1],[1"
	return isBrokenList || (len(logs) > 1 && slices.ContainsFunc(logs, isCertainLog))
}

func isCertainLog(r row) bool {
	hasServerLabel := r.kind != other && r.kind != unlabelled && r.punctuated // "leader: x"
	isShortLog := r.kind == numbered && r.isNumeric()                         // "S1 1"
	return hasServerLabel || isShortLog || r.isListOfNumbers()
}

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
	fields := strings.Fields(strings.TrimLeft(r.typed, "| "))
	if !r.hasServerNumber() || len(fields) == 0 || !hasLetter(fields[0]) {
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
		ID: raft.ID(r.number), Log: log, Term: r.term, HasTerm: r.hasTerm, Leader: r.leader, Down: r.down,
		Remarks: ignoredRemarks(nil, []row{r}), annotations: r.annotations,
	}, err
}
