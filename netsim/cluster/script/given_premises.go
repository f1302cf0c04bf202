package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// Questions is a set of kinds of exam question.
type Questions uint8

// The kinds of exam question.
const (
	AboutOrigin    Questions = 1 << iota // can Raft produce the logs?
	AboutElections                       // can a server win an election?
	AboutEntries                         // can an entry still be lost, or committed?

	AboutAll = AboutOrigin | AboutElections | AboutEntries
)

// UnreadLine is a line that is neither notation nor a comment, or that has two readings.
type UnreadLine = notation.Unread

// Premises hold what a text says about its logs beyond a [Given]. The zero value says nothing, and allows all answers.
type Premises struct {
	Leaders    []raft.ID // labelled as leader
	OldLeaders []raft.ID // labelled as an old leader with a term, which they may still act as the leader of
	Down       []raft.ID // labelled as crashed, or crashed by a step at 0s
	// Partition lists the groups of a partition at 0s, or is nil. The other servers form one more group.
	Partition [][]raft.ID
	Lasting   bool // the servers in Down never restart, and Partition never heals

	Names map[raft.ID]string // the rows' labels, without their keywords in brackets

	// Title is the first line if it's skipped as a title, such as "Question 3". Its author may have meant it as a premise.
	Title string
	// Unread lists the unread lines in order. A run ignores them, but a question gets no answer.
	Unread []UnreadLine
	// DownOnlyInLabel lists the servers in Down that the scenario's run doesn't crash.
	DownOnlyInLabel []raft.ID

	file     string
	refusals []refusal
}

// refusal is a reason not to answer some kinds of question.
type refusal struct {
	affects Questions
	reason  string
}

// newPremises returns the premises in the rows of an n-server cluster with the logs g.
func newPremises(source Source, g Given, n int, extras rowExtras) Premises {
	p := Premises{
		Leaders: extras.leaders, OldLeaders: extras.oldLeaders, Down: extras.down,
		Partition: extras.faults.partition, Lasting: extras.faults.lasting,
		Unread: notation.Sorted(slices.Concat(extras.unread, proseLines(source))),
		Names:  map[raft.ID]string{},
		Title:  extras.title,
		file:   source.Name,
	}
	for _, row := range extras.rows {
		p.Names[row.ID] = row.Name
	}
	p.refuse(AboutAll, extras.damage)
	if p.Unread != nil {
		p.refuse(AboutAll, "there is no answer, because "+logsRefusal(p.Unread).Error())
	}
	if extras.digitsHint != "" {
		p.refuse(AboutAll, extras.digitsHint+" For one entry, also state the server's term, in a line like `term s1 12`.")
	}
	if reason := cmp.Or(extras.hole, extras.conflict); reason != "" {
		p.refuse(AboutElections|AboutEntries, "these logs are impossible. "+reason)
	}
	p.refuse(AboutOrigin|AboutEntries, leaderAdvice(g, n, extras.leaders))
	return p
}

// refuse adds a reason not to answer, unless it is "".
func (p *Premises) refuse(affects Questions, reason string) {
	if reason != "" {
		p.refusals = append(p.refusals, refusal{affects, reason})
	}
}

// readSteps adds the crashes and the partition at 0s, and reports whether there are any other steps.
func (p *Premises) readSteps(steps []Step) (hasOthers bool) {
	var crashed []raft.ID
	labelled := p.Down
	for _, step := range steps {
		crash, _ := step.Action.(Crash)
		partition, isPartition := step.Action.(Partition)
		crashed = append(crashed, crash.Servers.IDs...)
		switch {
		case step.At == 0 && len(crash.Servers.IDs) > 0:
			p.Down = slices.Concat(p.Down, crash.Servers.IDs)
		case step.At == 0 && isPartition:
			p.Partition = serverGroups(partition)
		default:
			hasOthers = true
		}
	}
	p.Down = slices.Compact(slices.Sorted(slices.Values(p.Down)))
	p.DownOnlyInLabel = slices.DeleteFunc(slices.Clone(labelled), func(id raft.ID) bool { return slices.Contains(crashed, id) })
	return hasOthers
}

// Check returns an *[Error] if such a question gets no answer, because a line is unread or a premise is missing.
func (p Premises) Check(about Questions) error {
	for _, r := range p.refusals {
		if r.affects&about != 0 {
			return &Error{File: p.file, Want: r.reason}
		}
	}
	return nil
}

// Table writes the logs g of an n-server cluster with these premises, as a file that [Parse] reads back. It leaves out
// the unread lines. Its run begins with the crashes and the partition.
func (p Premises) Table(g Given, n int) string { return newPlainTable(g, n, p).String() }

// Header is like [Given.String], but keeps the premises that only a label can state. Each server with such a label gets
// a row in place of its "log" and "term" lines. The scenario's steps must state the crashes and the partition.
func (p Premises) Header(g Given) string {
	p.Down = p.DownOnlyInLabel
	header := g.String()
	for _, id := range slices.Concat(p.Leaders, p.OldLeaders, p.Down) {
		var kept string
		for line := range strings.Lines(header) {
			switch words := strings.Fields(line); {
			case words[1] != id.String():
				kept += line
			case words[0] == "log":
				row := p.row(g, id)
				kept += row.Label() + ": " + strings.Join(cellsOf(row), " ") + "\n"
			}
		}
		header = kept
	}
	return header
}

// row returns a server's row in a table of the logs g, with a name like "S1".
func (p Premises) row(g Given, id raft.ID) logrows.Row {
	return logrows.Row{
		ID: id, Name: words.Name(id), Log: g.Log(id), Term: g.Terms[id], HasTerm: g.hasExplicitTerm(id),
		Leader: slices.Contains(p.Leaders, id), OldLeader: slices.Contains(p.OldLeaders, id), Down: slices.Contains(p.Down, id),
	}
}

// leaderAdvice asks for the term of a labelled leader that has none, and can't be the leader of the latest term or the
// next. The label is then either impossible, or means a leader of some earlier term. Otherwise it returns "".
func leaderAdvice(g Given, n int, leaders []raft.ID) string {
	unstated := slices.DeleteFunc(slices.Clone(leaders), g.hasExplicitTerm)
	if len(unstated) == 0 || !g.fits(n) || (originSearch{g, n}).decideForAnyTerms().Impossible {
		return ""
	}
	id := unstated[0]
	leads := func(term raft.Term) bool { return newLeaderClaim(g.withTerm(id, term), n, leaders).decide().Possible }
	if len(unstated) == 1 && (leads(g.highestTerm()) || leads(g.highestTerm()+1)) {
		return ""
	}
	return fmt.Sprintf("S%d is labelled as leader, and the answer depends on its term: write it like `S%[1]d (leader, term 3): 1 1 2`", id)
}

// sizeAdvice asks for the cluster size if the default adds servers to those with initial logs. They would vote, and so
// change the majority. Otherwise it returns "".
func sizeAdvice(s *Scenario) string {
	rows, n := len(s.Config.Given.Logs), s.Config.Servers
	for id := range s.Config.Given.Terms {
		rows = max(rows, int(id))
	}
	if s.Set["servers"] || len(s.Config.Given.Logs) == 0 || rows >= n {
		return ""
	}
	return fmt.Sprintf("the answer depends on the number of servers: add the line `servers %d`, or `servers %d` to include %s with no entries",
		rows, n, words.Names(FirstServers(n)[rows:]))
}
