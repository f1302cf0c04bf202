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
	rows       []logrows.Row
	hole       string    // describes the first hole in a log, if any
	conflict   string    // describes conflicting commands in one entry, if any
	leaders    []raft.ID // servers labelled as leader
	oldLeaders []raft.ID // see [logrows.LogSet]
	down       []raft.ID // servers labelled as crashed
	remarks    []string  // notes on how the rows were interpreted
	doubts     []logrows.Doubt
}

// readRowExtras reparses the source's rows. Parse has already accepted the text, so a logrows error just means that
// Parse interpreted that line differently.
func readRowExtras(source Source, g Given) rowExtras {
	p, hasOnlyRows, _ := parseRowsOnly(source.Text)
	if !hasOnlyRows {
		return headerRowExtras(source, g)
	}

	remarks := p.remarks()
	if len(p.Down) > 0 {
		remarks = append(remarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
	}
	remarks = append(remarks, leaderRemarks(g, p.Leaders)...)
	return rowExtras{
		rows: p.Rows, conflict: p.Conflict, leaders: p.Leaders, oldLeaders: p.OldLeaders, down: p.Down,
		remarks: remarks, doubts: p.Doubts,
	}
}

// headerRowExtras collects the extras from the rows above a scenario's first step.
func headerRowExtras(source Source, g Given) (extras rowExtras) {
	for n, line := range source.numberedLines {
		if strings.HasPrefix(line, "at ") {
			break
		}
		row, err := logrows.Line(strings.TrimRight(line, "\n"))   // the zero Row for other lines
		if errors.Is(err, logrows.ErrHole) && extras.hole == "" { // Parse reads "log s1 1,,2" as two entries
			extras.hole = fmt.Sprintf("In S%d's log, %v.", row.ID, err)
			extras.doubts = append(extras.doubts, holeDoubt(n, line))
		}
		if row.ID == raft.None {
			continue
		}
		row.Line = n
		for _, d := range row.Doubts {
			d.Line = n
			extras.doubts = append(extras.doubts, d)
		}
		if row.OldLeader {
			extras.oldLeaders = append(extras.oldLeaders, row.ID)
		}
		if row.Leader {
			extras.leaders = append(extras.leaders, row.ID)
		}
		if row.Down {
			extras.down = append(extras.down, row.ID)
		}
		extras.remarks = append(extras.remarks, row.Remarks...)
		extras.rows = append(extras.rows, row)
	}

	conflict, remarks, doubts := logrows.CompareCommands(extras.rows)
	extras.doubts = append(extras.doubts, doubts...)
	extras.conflict = conflict
	extras.remarks = append(extras.remarks, slices.Concat(remarks, downRemarks(extras.down), leaderRemarks(g, extras.leaders))...)
	if hint := digitsHint(g); hint != "" {
		extras.remarks = append(extras.remarks, hint)
		extras.doubts = append(extras.doubts, logrows.Doubt{Affects: logrows.AllQuestions,
			Advice: hint + " For one entry, also state the server's term, in a line like `term s1 12`."})
	}
	return extras
}

// holeDoubt returns the doubt about a `log` line with a gap. The gap makes the logs impossible, unless it consists of
// tabs, which may only align the terms.
func holeDoubt(number int, line string) logrows.Doubt {
	d := logrows.Doubt{Line: number, Affects: AboutElections | AboutEntries}
	d.Advice = logrows.ErrHole.Error() + ": write a term for every index, like `log s1 1 1 2`"
	if strings.Contains(line, "\t\t") {
		d.Affects |= AboutOrigin
	}
	return d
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
