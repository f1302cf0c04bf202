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

// rowFacts has the parts of rows such as "S1 (leader): 1 2" that a [Given] cannot hold.
type rowFacts struct {
	hole     string    // a sentence on the first hole in a log, or ""
	conflict string    // sentences on different commands in one entry, or ""
	leaders  []raft.ID // the servers with this label
	remarks  []string  // sentences on the reading of the rows
}

// readRowFacts reads the rows of the source again. Parse has accepted that text, so an error of logrows is no mistake
// of the user: it concerns a line that Parse has read in another way.
func readRowFacts(source Source, g Given) rowFacts {
	p, hasOnlyRows, _ := asPicture(source.Text)
	if !hasOnlyRows {
		return headerRowFacts(source.Text, g)
	}

	remarks := p.Remarks
	if len(p.Down) > 0 {
		remarks = append(remarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
	}
	remarks = append(remarks, leaderRemarks(g, p.Leaders)...)
	return rowFacts{conflict: p.Conflict, leaders: p.Leaders, remarks: remarks}
}

// headerRowFacts returns the facts of the rows above the first step of a scenario.
func headerRowFacts(text string, g Given) (facts rowFacts) {
	var down []raft.ID
	var rows []logrows.Row
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "at ") {
			break
		}
		row, err := logrows.Line(strings.TrimRight(line, "\n"))  // the zero Row for other lines
		if errors.Is(err, logrows.ErrHole) && facts.hole == "" { // Parse reads "log s1 1,,2" as two entries
			facts.hole = fmt.Sprintf("In the log of S%d, %v.", row.ID, err)
		}
		if row.Leader {
			facts.leaders = append(facts.leaders, row.ID)
		}
		if row.Down {
			down = append(down, row.ID)
		}
		facts.remarks = append(facts.remarks, row.Remarks...)
		if row.ID != raft.None {
			rows = append(rows, row)
		}
	}

	conflict, doubts := logrows.CompareCommands(rows)
	facts.conflict = conflict
	facts.remarks = append(facts.remarks, slices.Concat(doubts, downRemarks(down), leaderRemarks(g, facts.leaders))...)
	if hint := digitsHint(g); hint != "" {
		facts.remarks = append(facts.remarks, hint)
	}
	return facts
}

// leaderRemarks returns a sentence on the effect of the label "leader", or nil.
func leaderRemarks(g Given, leaders []raft.ID) []string {
	for _, id := range leaders {
		if !g.statesTerm(id) {
			return []string{fmt.Sprintf("S%d starts as a follower. To check that it can be the leader, give its term, like `S%[1]d (leader, term 3)`.", id)}
		}
	}
	if len(leaders) > 0 {
		return []string{"In a run, a leader starts as a follower of its term."}
	}
	return nil
}

// downRemarks returns a sentence on servers with a label such as "(crashed)" that nevertheless run, or nil.
// Such a label crashes its server only in a file that has nothing but rows.
func downRemarks(down []raft.ID) []string {
	if len(down) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The label does not stop %s: use the action `%v`.", words.Names(down), crashOf(down))}
}
