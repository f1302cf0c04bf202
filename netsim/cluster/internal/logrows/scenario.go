package logrows

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"raftarium/raft"
)

// A file holds either a set of logs or a scenario, and a scenario may contain individual rows. We tell them apart
// mostly by their labels:
//
//	line          kind         delimited
//	S2: 1 1       numbered     yes
//	(b) 1 1       lettered     yes
//	leader 1 1    role         no
//	servers 3     freeform     no
//	1 1           unlabelled   no

// Resembles reports whether text looks like a set of logs, though not necessarily a valid one. At least two lines must
// be plausible logs, and one must be unmistakable, which "servers 3" and "seed 7" aren't.
func Resembles(text string) bool {
	rows, _, err := splitRows(text)
	logs := slices.DeleteFunc(rows, func(r row) bool { return !r.isNumeric() && !isCertainLog(r) })
	isBroken := err != nil // such as "[[1,1],[1", or LaTeX with an unknown command
	return isBroken || (len(logs) > 1 && slices.ContainsFunc(logs, isCertainLog))
}

// IsRow reports whether a line has the form of a log. A history's initial value, as in "x = 1", doesn't.
func IsRow(line string) bool {
	r := newRow(line)
	isAssignment := r.separator == "=" && r.kind != numbered && !r.isListOfNumbers()
	hasEntries := r.isNumeric() || tuples.MatchString(r.cells)
	return hasEntries && (isCertainLog(r) || r.delimited) && !isAssignment
}

// tuples matches entries that have an index, a term and a command, as in "(1,1,a) (2,2,b)".
var tuples = regexp.MustCompile(`^( *\(\d+, *\d+,[^,()]*\),?)+ *$`)

func isCertainLog(r row) bool {
	hasServerLabel := r.kind != freeform && r.kind != unlabelled && r.delimited // "leader: x"
	isShortLog := (r.kind == numbered || r.belowHashHeading) && r.isNumeric()   // "S1 1"
	isCSVRow := r.hasServerNumber() && inList(r.separator, ", ;")               // "S1,crashed,1"
	return hasServerLabel || isShortLog || isCSVRow || r.isListOfNumbers()
}

// Row is the result of [Line].
type Row struct {
	ID           raft.ID
	Name         string // the label as typed, or ""
	Log          []raft.Term
	Commands     []string  // like Log; "" for an entry without a command
	Term         raft.Term // the current term, if HasTerm is set
	HasTerm      bool
	Leader, Down bool   // according to the label
	Candidate    bool   // according to a remark; it has no effect
	OldLeader    bool   // see [LogSet]
	WhyUnread    string // the advice if the row is [Unread], or ""
	Remarks      []string
}

// ErrLabel is returned by [Line] for a table row that has no server number.
var ErrLabel = errors.New("in a file with steps, or with settings other than `servers`, `term` and `committed`, " +
	"the logs can't have a heading, and each row must name one server, like `S1: 1 1 2`")

// Line parses a row that names its server, such as "S2: [1, 1]" or "log s2 1 1". For any other line, the result's ID is
// raft.None.
func Line(line string) (Row, error) {
	trimmed := strings.TrimSpace(line)
	if end := strings.IndexAny(trimmed, " \t"); end >= 0 && strings.EqualFold(trimmed[:end], "log") {
		line = trimmed[end+1:]
	}

	r := newRow(line)
	// "2)" is a numbered label too, but in a scenario it could mean anything.
	fields := strings.Fields(strings.TrimLeft(r.trimmed, "| "))
	if !r.hasServerNumber() || len(fields) == 0 || !hasLetter(fields[0]) {
		if r.belongsToTable() {
			return Row{}, ErrLabel
		}
		return Row{}, nil
	}

	words, err := r.entries(r.hasPairs())
	var log []raft.Term
	if err == nil {
		log, err = parseTerms(words)
	}
	return Row{
		ID: raft.ID(r.number), Name: r.displayName(), Log: log, Term: r.term, HasTerm: r.hasTerm, Leader: r.leader, Down: r.down,
		OldLeader: r.isOldLeader(), Commands: commandsOf(&r, len(log)), WhyUnread: r.whyUnread(len(log), nil),
		Candidate: r.isCandidate(), Remarks: ignoredTextWarnings(r.unreadRemarks(len(log)), r.starred),
	}, err
}
