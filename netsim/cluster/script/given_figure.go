package script

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// FigureRow describes a server in an exam's figure. It has none of the file's remarks, which could hold the answer.
type FigureRow struct {
	Name     string // the file's label, or else like "S1"; unique in the figure
	Log      []raft.Term
	Commands []string // like Log; "" for an entry without a command

	Term                  raft.Term // the current term, if HasTerm is set
	HasTerm, Leader, Down bool
}

// newFigure implements [Scenario.Figure].
func newFigure(s *Scenario) ([]FigureRow, error) {
	g := s.Config.Given
	extras := readRowExtras(s.Source, g)
	refuse := func(line int, want string) ([]FigureRow, error) {
		return nil, &Error{File: s.Source.Name, Line: line, Want: want}
	}
	if len(g.Logs) == 0 {
		return refuse(1, "expected a history, or logs like `S1: 1 1 2`")
	}
	for n, line := range s.Source.numberedLines {
		standard, _ := standardLine(line)
		if name := headerName(standard); s.Set[name] && !slices.Contains(figureHeaders, name) {
			return refuse(n, fmt.Sprintf("a figure can't show the setting `%s`: remove it", name))
		}
	}
	if premises := s.Premises(); extras.hole != "" || premises.Unread != nil {
		return nil, premises.Check(AboutEntries)
	}

	var rows []FigureRow
	for _, id := range FirstServers(s.Config.Servers) {
		rows = append(rows, FigureRow{
			Name: fmt.Sprintf("S%d", id), Log: g.Log(id),
			Term: g.Terms[id], HasTerm: g.hasExplicitTerm(id),
			Leader: slices.Contains(extras.leaders, id), Down: slices.Contains(extras.down, id),
		})
	}
	for _, typed := range extras.rows {
		if typed.Candidate {
			return refuse(0, fmt.Sprintf("a figure can't show that %s is a candidate, because the key counts only new elections: remove that word", typed.Name))
		}
		row := &rows[typed.ID-1]
		if typed.Name != "" && !strings.EqualFold(typed.Name, row.Name) {
			row.Name = typed.Name
		}
		for _, command := range typed.Commands {
			row.Commands = append(row.Commands, strings.ReplaceAll(command, " = ", "="))
		}
	}
	for _, step := range s.Steps {
		if _, isPartition := step.Action.(Partition); isPartition && step.At == 0 {
			continue // the premises state it
		}
		crash, _ := step.Action.(Crash)
		if step.At != 0 || len(crash.Servers.IDs) == 0 || int(slices.Max(crash.Servers.IDs)) > len(rows) {
			return refuse(step.Line, "a figure can't show this step: keep only crashes and a partition at the start, like `at 0s crash s1`")
		}
		for _, id := range crash.Servers.IDs {
			rows[id-1].Down = true
		}
	}
	return withUniqueNames(rows), nil
}

// figureHeaders are the settings that a figure shows, or that change no answer.
var figureHeaders = []string{"servers", "log", "term", "committed", "workload", "for", "seed"}

// withUniqueNames numbers the rows that share a name, as in "Follower S2".
func withUniqueNames(rows []FigureRow) []FigureRow {
	uses := map[string]int{}
	for _, row := range rows {
		uses[strings.ToLower(row.Name)]++
	}
	for i, row := range rows {
		if uses[strings.ToLower(row.Name)] > 1 {
			rows[i].Name += fmt.Sprintf(" S%d", i+1)
		}
	}
	return rows
}
