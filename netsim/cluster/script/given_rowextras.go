package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// rowExtras holds the information in rows like "S1 (leader): 1 2" that a [Given] can't represent.
type rowExtras struct {
	rows       []logrows.Row
	hole       string    // describes the first hole in a log, if any
	conflict   string    // describes conflicting commands in one entry, if any
	digitsHint string    // describes a log like "112", which may be one entry or several
	leaders    []raft.ID // servers labelled as leader
	oldLeaders []raft.ID // see [logrows.LogSet]
	down       []raft.ID // servers labelled as crashed
	faults     faultLines
	damage     string   // describes the first character in a table that isn't text, if any
	title      string   // see [Premises]
	remarks    []string // notes on how the rows were interpreted
	runRemarks []string // notes on how a run differs from the rows
	unread     []UnreadLine
}

// readRowExtras reparses the source's rows. Parse has already accepted the text, so a logrows error just means that
// Parse interpreted that line differently.
func readRowExtras(source Source, g Given) rowExtras {
	p, hasOnlyRows, _ := parseRowsOnly(source.Text)
	if !hasOnlyRows {
		return headerRowExtras(source, g)
	}

	var runRemarks []string
	if len(p.Down) > 0 {
		runRemarks = append(runRemarks, fmt.Sprintf("The run begins with `%v`.", crashOf(p.Down)))
	}
	runRemarks = append(runRemarks, leaderRemarks(g, p.Leaders)...)
	var damage string
	if line, err := plaintext.CheckLines(source.Text); err != nil {
		damage = fmt.Sprintf("line %d: %v", line, err)
	}
	return rowExtras{
		rows: p.Rows, conflict: logrows.CompareCommands(p.Rows, g.Labels), damage: damage,
		leaders: p.Leaders, oldLeaders: p.OldLeaders, down: p.Down,
		faults: p.faults, title: p.Title, remarks: p.remarks(), runRemarks: runRemarks, unread: p.Unread,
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
		}
		typed := notation.Line{Number: n, Typed: line}
		if errors.Is(err, logrows.ErrHole) && strings.Contains(line, "\t\t") {
			const choice = "a log with a gap, or one whose tabs only align the terms: write it like `log s1 1 1 2`"
			extras.unread = append(extras.unread, typed.Unread(notation.TwoReadings("", choice)))
		}
		if row.ID != raft.None && err != nil && strings.Contains(line, "[") { // Parse reads "log s1 [1][1]" without its marks
			extras.unread = append(extras.unread, typed.Unread(err))
		}
		if row.ID == raft.None || err != nil {
			continue
		}
		if row.Doubt != nil {
			extras.unread = append(extras.unread, typed.Unread(row.Doubt))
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
		row.Line = n
		extras.rows = append(extras.rows, row)
	}

	extras.conflict = logrows.CompareCommands(extras.rows, g.Labels)
	extras.runRemarks = slices.Concat(downRemarks(extras.down), leaderRemarks(g, extras.leaders))
	if hint := digitsHint(g); hint != "" {
		extras.remarks = append(extras.remarks, hint)
		extras.digitsHint = hint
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
// Only a rows-only file begins its run with their crash.
func downRemarks(down []raft.ID) []string {
	if len(down) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("In a run of this file, a label doesn't crash %s, but a question at 0s counts it. To crash it in the run, add `at 0s %v`.", words.Names(down), crashOf(down))}
}
