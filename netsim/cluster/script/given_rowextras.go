package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// rowExtras holds the information in rows like "S1 (leader): 1 2" that a [Given] can't represent.
type rowExtras struct {
	hole     string    // describes the first hole in a log, if any
	conflict string    // describes conflicting commands in one entry, if any
	leaders  []raft.ID // servers labelled as leader
	remarks  []string  // notes on how the rows were interpreted
}

// readRowExtras reparses the source's rows. Parse has already accepted the text, so a logrows error just means that
// Parse interpreted that line differently.
func readRowExtras(source Source, g Given) rowExtras {
	p, hasOnlyRows, _ := parseRowsOnly(source.Text)
	if !hasOnlyRows {
		return headerRowExtras(source.Text, g)
	}

	remarks := p.remarks()
	if len(p.Down) > 0 {
		remarks = append(remarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
	}
	remarks = append(remarks, leaderRemarks(g, p.Leaders)...)
	return rowExtras{conflict: p.Conflict, leaders: p.Leaders, remarks: remarks}
}

// headerRowExtras collects the extras from the rows above a scenario's first step.
func headerRowExtras(text string, g Given) (extras rowExtras) {
	var down []raft.ID
	var rows []logrows.Row
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "at ") {
			break
		}
		row, err := logrows.Line(strings.TrimRight(line, "\n"))   // the zero Row for other lines
		if errors.Is(err, logrows.ErrHole) && extras.hole == "" { // Parse reads "log s1 1,,2" as two entries
			extras.hole = fmt.Sprintf("In S%d's log, %v.", row.ID, err)
		}
		if row.Leader {
			extras.leaders = append(extras.leaders, row.ID)
		}
		if row.Down {
			down = append(down, row.ID)
		}
		extras.remarks = append(extras.remarks, row.Remarks...)
		if row.ID != raft.None {
			rows = append(rows, row)
		}
	}

	conflict, doubts := logrows.CompareCommands(rows)
	extras.conflict = conflict
	extras.remarks = append(extras.remarks, slices.Concat(doubts, downRemarks(down), leaderRemarks(g, extras.leaders))...)
	if hint := digitsHint(g); hint != "" {
		extras.remarks = append(extras.remarks, hint)
	}
	return extras
}

// leaderRemarks explains the effect of any "leader" labels, or returns nil.
func leaderRemarks(g Given, leaders []raft.ID) []string {
	for _, id := range leaders {
		if !g.hasExplicitTerm(id) {
			return []string{fmt.Sprintf("S%d starts as a follower. To check that it can be the leader, give its term, like `S%[1]d (leader, term 3)`.", id)}
		}
	}
	if len(leaders) > 0 {
		return []string{"In a run, a server labelled as the leader starts as a follower, in the same term."}
	}
	return nil
}

// downRemarks warns that servers with a label like "(crashed)" will still be running, or returns nil if there are none.
// Such labels only take effect in a rows-only file.
func downRemarks(down []raft.ID) []string {
	if len(down) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("A label in a row doesn't crash %s. For a crash, use the action `%v`.", words.Names(down), crashOf(down))}
}
