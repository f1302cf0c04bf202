package failure

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

const (
	maxServers = 5 // rows in the grid
	maxColumns = 6 // log indexes in the grid
	// margin is the width of the server-name column. gap separates the cells from the status text.
	margin = len("  index  ")
	gap    = 3
	legend = "(terms; [ ] = covered by commitIndex)"
)

// gridFields are the server fields that the grid needs. A lab recording may lack them.
var gridFields = []string{"log", "commitIndex", "currentTerm"}

// grid draws a window of the servers' logs, with a row per server and a column per index. The offender, the server
// that the violation names, is always shown, with carets under the violation's index:
//
//	index   1   2   3
//	   S1  [1] [2] [2]   follower, term 3
//	   S2  [1]  3        leader, term 3
//	           ^^^ the committed entry has term 2
type grid struct {
	view      *cluster.View
	violation *check.Violation
	remark    string              // the test's annotation for the marked cell, or ""
	cutOff    []raft.ID           // see Subject.CutOff
	onDisk    *diskDifference     // adds a row for that server's disk; may be nil
	offender  *cluster.ServerView // nil if the violation names no server
	servers   []*cluster.ServerView
	from, to  raft.Index // inclusive; to is 0 if all logs are empty
	cellWidth int
	width     int
	// offenderStopped means that offender is the state from before the server stopped.
	offenderStopped bool
}

// drawLogs draws the logs around the violation's index, or their tails if it has none. If the violation stopped the
// offender, its row shows beforeStop, when available. onDisk may be nil.
func drawLogs(view *cluster.View, beforeStop *cluster.ServerView, subject *Subject, onDisk *diskDifference, width int) []Line {
	v := &subject.Violation
	g := grid{
		view: view, violation: v, offender: view.Server(v.Server),
		remark: subject.Remark, cutOff: subject.CutOff, onDisk: onDisk, width: width,
	}
	g.selectServers()
	if beforeStop != nil && g.offender != nil && g.offender.Failed != "" {
		g.servers[slices.Index(g.servers, g.offender)] = beforeStop
		g.offender = beforeStop
		g.offenderStopped = true
	}
	g.selectColumns()
	var lines []Line
	if g.to > 0 {
		lines = append(lines, g.heading())
	}
	for _, s := range g.servers {
		lines = append(lines, g.row(s))
		if g.onDisk != nil && g.onDisk.server == s.ID {
			lines = append(lines, g.diskRow(s))
		}
		if s == g.offender && v.Index != 0 {
			lines = append(lines, g.caretRow())
		}
	}
	if more := len(view.Servers) - len(g.servers); more > 0 {
		lines = append(lines, Line{spaces(margin), {fmt.Sprintf("(%d of %d servers)", len(g.servers), len(view.Servers)), Dim}})
	}
	return lines
}

// selectServers picks up to maxServers, preferring the offender, then the violation's other servers, duplicate leaders,
// other leaders, and running servers.
func (g *grid) selectServers() {
	for i := range g.view.Servers {
		g.servers = append(g.servers, &g.view.Servers[i])
	}
	rank := func(s *cluster.ServerView) int {
		conditions := []bool{s == g.offender, g.violation.Involves(s.ID), g.view.RivalOf(s) != nil, s.Leads(), s.Up, true}
		return slices.Index(conditions, true) // the first that holds
	}
	slices.SortStableFunc(g.servers, func(a, b *cluster.ServerView) int { return cmp.Compare(rank(a), rank(b)) })
	g.servers = g.servers[:min(len(g.servers), maxServers)]
	slices.SortFunc(g.servers, func(a, b *cluster.ServerView) int { return cmp.Compare(a.ID, b.ID) })
}

// selectColumns sizes the cells for the largest term and index, and picks the indexes that fit.
func (g *grid) selectColumns() {
	last := g.violation.Index
	var term raft.Term
	for _, s := range g.servers {
		last = max(last, s.Raft.Last())
		term = max(term, s.Raft.Term)
		for _, e := range s.Raft.Log {
			term = max(term, e.Term)
		}
	}
	g.cellWidth = max(len(fmt.Sprintf("[%d]", term)), len(fmt.Sprint(last)))

	available := g.width - margin - gap - len(legend) + 1
	columns := raft.Index(min(max(available/(g.cellWidth+1), 1), maxColumns))
	g.from, g.to = columnRange(g.violation.Index, last, columns)
}

// columnRange returns a window of at most n indexes within 1..last, around focus, or at the end if focus is 0. It
// requires focus <= last. With last = 20 and n = 6:
//
//	focus 1         1 to 6
//	focus 10        8 to 13
//	focus 19 or 0   15 to 20
func columnRange(focus, last, n raft.Index) (from, to raft.Index) {
	shown := min(n, last)
	to = last
	if after := n / 2; focus != 0 && last-focus > after {
		to = max(focus+after, shown)
	}
	return to - shown + 1, to
}

func (g *grid) indexes() (list []raft.Index) {
	for i := range g.to + 1 - g.from {
		list = append(list, g.from+i)
	}
	return list
}

func (g *grid) heading() Line {
	text := "  index  "
	for _, i := range g.indexes() {
		number := fmt.Sprint(i)
		if len(number) < g.cellWidth {
			number += " " // align with the term, not its bracket
		}
		text += fmt.Sprintf("%*s ", g.cellWidth, number)
	}
	return Line{{text + strings.Repeat(" ", gap-1) + legend, Dim}}
}

func (g *grid) row(s *cluster.ServerView) Line {
	line := Line{{Text: fmt.Sprintf("%*s  ", margin-2, words.Name(s.ID))}}
	if g.to == 0 {
		line = append(line, Span{Text: "empty log "})
	}
	for _, i := range g.indexes() {
		line = append(line, g.cell(s, i), spaces(1))
	}
	line = append(line, spaces(gap-1))
	status := Span{Text: g.status(s)}
	if slices.Contains(g.cutOff, s.ID) {
		status.Text += ", cut off"
	}
	if s == g.offender && g.offenderStopped {
		return append(line, Span{Text: "stopped; before that: " + status.Text})
	}
	if g.view.RivalOf(s) != nil {
		return append(line, Span{status.Text + "  <- two leaders in one term", Wrong})
	}
	for _, fact := range g.facts(s) {
		if line.width()+len(status.Text+", "+fact) <= g.width {
			status.Text += ", " + fact
		}
	}
	return append(line, status)
}

// diskRow shows the terms on s's disk, and highlights those that differ from its memory.
func (g *grid) diskRow(s *cluster.ServerView) Line {
	line := Line{{Text: fmt.Sprintf("%*s  ", margin-2, "disk")}}
	for _, i := range g.indexes() {
		cell := spaces(g.cellWidth)
		term := g.onDisk.termOnDisk(i)
		if term != 0 {
			cell.Text = fmt.Sprintf("%*d ", g.cellWidth-1, term)
		}
		if e := s.Raft.Entry(i); e != nil && e.Term != term {
			cell.Tone = Wrong
		}
		line = append(line, cell, spaces(1))
	}
	return append(line, spaces(gap-1), Span{Text: "the log on " + words.Name(s.ID) + "'s disk"})
}

// cell shows the term of entry i, in brackets if the server knows that it's committed, or "[s]" if it's in the
// snapshot.
func (g *grid) cell(s *cluster.ServerView, i raft.Index) Span {
	e, text := s.Raft.Entry(i), ""
	switch {
	case e != nil && i <= s.Raft.Commit:
		text = fmt.Sprintf("[%d]", e.Term)
	case e != nil:
		text = fmt.Sprintf("%d ", e.Term)
	case i <= s.Raft.Snapshot.Index:
		text = "[s]"
	}
	cell := Span{Text: fmt.Sprintf("%*s", g.cellWidth, text)}
	switch {
	case i != g.violation.Index:
	case s == g.offender:
		cell.Tone = Wrong
	case e != nil && e.Term == g.missingCommittedTerm():
		cell.Tone = Right
	}
	return cell
}

// status returns a server's role and term. It omits a role that the recording could only guess from messages.
func (g *grid) status(s *cluster.ServerView) string {
	state := s.Raft.Role.String()
	if s.Standing == cluster.Learner && s.Raft.Role == raft.Follower {
		state = "learner"
	}
	roleUnknown := g.view.Playback.Lacks("role")
	switch {
	case s.Failed != "":
		return "stopped" // its state is unknown
	case !s.Up:
		state = "down"
	case s.Paused && roleUnknown:
		state = "paused"
	case roleUnknown:
		return fmt.Sprintf("term %d", s.Raft.Term)
	case s.Paused:
		state = "paused " + state
	}
	return fmt.Sprintf("%s, term %d", state, s.Raft.Term)
}

// stalled reports whether the failure is a Progress violation or was found by a test.
func (g *grid) stalled() bool {
	return g.violation.Property == "" || g.violation.Property == check.Progress
}

// facts returns extra details for a server's status text, most important first.
func (g *grid) facts(s *cluster.ServerView) (facts []string) {
	if s.Failed != "" {
		return nil
	}
	st := &s.Raft
	if st.Snapshot.Index >= g.from {
		facts = append(facts, fmt.Sprintf("snapshot (s) up to %d", st.Snapshot.Index))
	}
	endsBefore := g.from > 1 && st.Last() < g.from
	endsAfter := g.stalled() && st.Last() > g.to
	if endsBefore || endsAfter {
		facts = append(facts, fmt.Sprintf("log ends at %d", st.Last()))
	}
	aboutEntry := g.violation.Index != 0 && !g.stalled()
	if !s.Up || s.Paused || aboutEntry {
		return facts
	}
	if g.violation.Property == check.ElectionSafety && st.Vote != raft.None && st.Vote != s.ID {
		facts = append(facts, "voted for "+words.Name(st.Vote))
	}
	if g.view.Playback != nil { // recordings don't include a candidate's votes
		return facts
	}
	voters := cmp.Or(len(st.Config.Voters), len(g.view.Servers))
	joint := len(st.Config.Outgoing) > 0 // needs two majorities, so a single count would mislead
	if st.Role == raft.Candidate && len(st.Votes) > 0 && !joint {
		facts = append(facts, fmt.Sprintf("%d of %d votes", len(st.Votes), voters))
	}
	return facts
}

// caretRow underlines the offender's cell, and appends the longest remark that fits.
func (g *grid) caretRow() Line {
	before := margin + int(g.violation.Index-g.from)*(g.cellWidth+1)
	carets := strings.Repeat("^", g.cellWidth)
	available := g.width - before - len(carets+" ")
	for _, remark := range g.remarks() {
		if len(remark) <= available {
			return Line{spaces(before), {carets + " " + remark, Wrong}}
		}
	}
	return Line{spaces(before), {carets, Wrong}}
}
