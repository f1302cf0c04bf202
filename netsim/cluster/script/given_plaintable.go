package script

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// plainTable writes logs and their premises in the plainest notation:
//
//	index:                1 2 3
//	Ann (leader, term 2): 1 1 2 # a comment
//	Bob (crashed):        1 1
//	committed 1
type plainTable struct {
	rows      []plainRow
	committed raft.Index
	partition [][]raft.ID
	lasting   bool
	// above and below are the comment lines around the table.
	above, below []string
}

// plainRow is a row with its comments, each of which begins with "#".
type plainRow struct {
	logrows.Row
	above  []string
	beside string
}

func newPlainTable(g Given, n int, p Premises) *plainTable {
	t := &plainTable{committed: g.Committed, partition: p.Partition, lasting: p.Lasting}
	for _, id := range FirstServers(n) {
		t.rows = append(t.rows, plainRow{Row: p.row(g, id)})
	}
	return t
}

// keepWording takes over the labels, commands and comments of a text with the same entries. Its title becomes a comment.
func (t *plainTable) keepWording(text string, extras rowExtras) {
	for _, typed := range extras.rows {
		row := &t.rows[typed.ID-1]
		row.Name = cmp.Or(typed.Name, row.Name)
		row.Line = typed.Line
		row.Commands = typed.Commands
		row.Candidate = typed.Candidate && !row.Leader
	}
	if extras.title != "" {
		t.above = append(t.above, "# "+extras.title)
	}

	byLine := slices.SortedStableFunc(slices.Values(extras.rows), func(a, b logrows.Row) int { return a.Line - b.Line })
	for _, line := range notation.Lines(text) {
		if strings.TrimSpace(line.Comment) == "" {
			continue
		}
		comment := "#" + line.Comment
		next := slices.IndexFunc(byLine, func(r logrows.Row) bool { return r.Line >= line.Number })
		switch {
		case next < 0:
			t.below = append(t.below, comment)
		case byLine[next].Line == line.Number:
			t.rows[byLine[next].ID-1].beside = comment
		case next == 0:
			t.above = append(t.above, comment)
		default:
			row := &t.rows[byLine[next].ID-1]
			row.above = append(row.above, comment)
		}
	}
}

// numberRows names the rows S1, S2 and so on, and moves any other name into a comment.
func (t *plainTable) numberRows() {
	for i := range t.rows {
		row := &t.rows[i]
		if number := words.Name(row.ID); row.Name != number {
			row.beside = strings.TrimSpace("# " + row.Name + " " + row.beside)
			row.Name = number
		}
	}
}

func (t *plainTable) String() string {
	// The heading makes this a rows-only file, in which the rows are all the servers, and a label crashes its server.
	heading, rows := t.alignedRows()
	lines := append(slices.Clone(t.above), heading)
	for i, row := range t.rows {
		lines = append(lines, row.above...)
		lines = append(lines, strings.TrimSpace(rows[i]+" "+row.beside))
	}
	return strings.Join(slices.Concat(lines, t.premiseLines(), t.below), "\n") + "\n"
}

// premiseLines returns the lines below the rows.
func (t *plainTable) premiseLines() (lines []string) {
	if t.committed > 0 {
		lines = append(lines, fmt.Sprint("committed ", t.committed))
	}
	var groups []string
	for _, group := range t.partition {
		var names []string
		for _, id := range group {
			names = append(names, t.nameInPartition(id))
		}
		groups = append(groups, strings.Join(names, " "))
	}
	if groups != nil {
		lines = append(lines, "partition "+strings.Join(groups, " | "))
	}
	if t.lasting {
		lines = append(lines, faultsLast)
	}
	return lines
}

// nameInPartition returns a server's own label if no other row has it, and otherwise a name like "s1".
func (t *plainTable) nameInPartition(id raft.ID) string {
	for _, row := range t.rows {
		isShared := slices.ContainsFunc(t.rows, func(other plainRow) bool { return other.ID != id && other.Name == row.Name })
		if row.ID == id && row.Name != words.Name(id) && !isShared {
			return row.Name
		}
	}
	return id.String()
}

// alignedRows returns the line of indexes, and each row's label and entries, in columns.
func (t *plainTable) alignedRows() (heading string, rows []string) {
	longest := 1
	for _, row := range t.rows {
		longest = max(longest, len(row.Log))
	}
	var indexes []string
	for i := range longest {
		indexes = append(indexes, strconv.Itoa(i+1))
	}

	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 1, ' ', 0)
	writeRow := func(label string, cells []string) {
		padding := make([]string, longest-len(cells)) // keeps the columns of later rows aligned
		fmt.Fprintf(w, "%s:\t%s\n", label, strings.Join(append(cells, padding...), "\t"))
	}
	writeRow("index", indexes)
	for _, row := range t.rows {
		writeRow(row.Label(), cellsOf(row.Row))
	}
	_ = w.Flush() // a strings.Builder can't fail

	for line := range strings.Lines(b.String()) {
		rows = append(rows, strings.TrimSpace(line))
	}
	return rows[0], rows[1:]
}

// cellsOf returns a row's entries as a table writes them.
func cellsOf(row logrows.Row) (cells []string) {
	for i, term := range row.Log {
		cell := fmt.Sprint(term)
		if i < len(row.Commands) && row.Commands[i] != "" {
			cell += "(" + row.Commands[i] + ")"
		} else if len(row.Log) == 1 && term > 9 { // "12" could be two entries
			cell = "[" + cell + "]"
		}
		cells = append(cells, cell)
	}
	if cells == nil {
		return []string{"-"}
	}
	return cells
}
