package script

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// A run usually starts with empty disks. Header lines such as "log s1 1 1 2", "term s1 5" and "committed
// 2" give it other ones, so that a scenario can begin at a figure of the paper. This file reads,
// checks and prints these lines.

// Given describes the disks at the start of a run. The zero value means empty disks. Copies of a
// [Config] share its slices and its map, so replace them instead of changing them.
type Given struct {
	// Logs has the term of each entry, by server ID-1. Further servers have empty logs.
	Logs [][]raft.Term
	// Terms has the current term of servers. The default is the highest term in any log.
	Terms map[raft.ID]raft.Term
	// Committed is the number of committed entries. They begin the most up-to-date log.
	Committed raft.Index
}

// Limits of a Given.
const (
	MaxGivenEntries = logrows.MaxEntries // in one log
	MaxGivenTerm    = logrows.MaxTerm
)

var givenHeaders = []VerbInfo{
	{Name: "log", Usage: "log SERVER TERM...", Help: "The log of a server at the start, as the term of each entry.",
		Examples: []string{"log s1 1 1 2 4"}, synonyms: []string{"entries"}},
	{Name: "term", Usage: "term SERVER N", Help: "The current term of a server at the start.",
		Examples: []string{"term s1 5"}, synonyms: []string{"currentterm"}},
	{Name: "committed", Usage: "committed INDEX", Help: "The last committed index at the start.",
		Examples: []string{"committed 2"}, synonyms: []string{"commit", "commitindex"}},
}

// IsZero reports whether nothing is given.
func (g Given) IsZero() bool { return len(g.Logs) == 0 && len(g.Terms) == 0 && g.Committed == 0 }

// Log returns the terms of a server's entries.
func (g Given) Log(id raft.ID) []raft.Term {
	if id < 1 || int(id) > len(g.Logs) {
		return nil
	}
	return g.Logs[id-1]
}

// Term returns the current term of a server.
func (g Given) Term(id raft.ID) raft.Term {
	if g.statesTerm(id) {
		return g.Terms[id]
	}
	return g.highestEntryTerm()
}

func (g Given) statesTerm(id raft.ID) bool {
	_, stated := g.Terms[id]
	return stated
}

func (g Given) highestEntryTerm() (term raft.Term) {
	for _, log := range g.Logs {
		if len(log) > 0 {
			term = max(term, slices.Max(log))
		}
	}
	return term
}

// Vote returns the vote on a server's disk, in a cluster of n servers. It is raft.None, unless a
// server with a lower term could otherwise win a term that has had its leader. Then the possible
// voters have voted for the server with the most entries of that term.
func (g Given) Vote(id raft.ID, n int) raft.ID {
	// For example, only S1 has an entry of term 2. S1 and S2 are in term 2, and S3 is in term 1. If S2 had
	// no vote, S3 could time out and become a second leader of term 2. So S1 and S2 have voted for S1.
	t := newLogTable(g, n)
	term := g.Term(id)
	firstEntry, hadLeader := t.first[term]
	someoneIsBehind := len(t.reached(term)) != n
	if hadLeader && someoneIsBehind && t.couldVote(id, firstEntry) {
		return t.likelyLeader(term)
	}
	return raft.None
}

// CommittedLog returns the terms of the committed entries.
func (g Given) CommittedLog() []raft.Term {
	best := newLogTable(g, len(g.Logs)).best()
	return g.Log(best.Server)[:min(g.Committed, best.Index)]
}

// String returns the header lines, each with its line break.
func (g Given) String() string {
	var b strings.Builder
	for i, log := range g.Logs {
		fmt.Fprintf(&b, "log s%d", i+1)
		for _, term := range log {
			fmt.Fprintf(&b, " %d", term)
		}
		b.WriteByte('\n')
	}
	for _, id := range slices.Sorted(maps.Keys(g.Terms)) {
		fmt.Fprintf(&b, "term %v %d\n", id, g.Terms[id])
	}
	if g.Committed > 0 {
		fmt.Fprintf(&b, "committed %d\n", g.Committed)
	}
	return b.String()
}

// Contradiction returns the reason why a cluster of n servers, with all rules on and without
// membership changes, cannot have these disks. It tests necessary conditions: nil means "no
// contradiction found", and does not prove that the state is reachable.
func (g Given) Contradiction(n int) *Contradiction {
	c := findContradiction(g, n)
	if term := (originSearch{g, n}).betterTerm(c); term != 0 {
		c.Text += fmt.Sprintf(" The logs are possible if the current terms are %d.", term)
	}
	return c
}

// fits reports whether n is a valid number of servers, and the disks are within their limits for it.
func (g Given) fits(n int) bool {
	_, err := g.checkLimits(n)
	return err == nil && n >= 1 && n <= MaxServers
}

// checkLimits returns the first error for a cluster of n servers, and the name of its header line.
//
// It does not know the lines of the file. So the error names a word, from which [Scenario.Check] finds the
// position: "log" and "s2" select the line "log s2 1 1".
func (g Given) checkLimits(n int) (header string, err *Error) {
	if g.IsZero() || n < 1 || n > MaxServers { // a wrong n is an error of the line "servers"
		return "", nil
	}
	absent := func(id raft.ID) *Error {
		return errorAt(id.String(), "%s: write `servers %d`", serversExist(limits{servers: FirstServers(n)}), id)
	}
	if len(g.Logs) > n {
		return "log", absent(raft.ID(len(g.Logs)))
	}
	for i, log := range g.Logs {
		badTerm := len(log) > 0 && (slices.Min(log) < 1 || slices.Max(log) > MaxGivenTerm)
		if len(log) > MaxGivenEntries || badTerm {
			return "log", errorAt(raft.ID(i+1).String(), "a given log has at most %d entries, with terms from 1 to %d", MaxGivenEntries, MaxGivenTerm)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(g.Terms)) {
		if id < 1 || int(id) > n {
			return "term", absent(id)
		}
		if g.Terms[id] > MaxGivenTerm {
			return "term", errorAt(id.String(), "a given term is at most %d", MaxGivenTerm)
		}
	}
	return "", nil
}

// check is checkLimits, and also refuses a contradiction.
func (g Given) check(n int) (header string, err *Error) {
	if g.IsZero() || !g.fits(n) {
		return g.checkLimits(n)
	}
	c := findContradiction(g, n)
	if c == nil {
		return "", nil
	}

	err = &Error{Want: "these logs are impossible. " + c.String() + markedLogs(g, n, c.Cells), nth: 1}
	if hint := digitsHint(g); hint != "" {
		err.Want += "\n  " + hint
	} else if term := (originSearch{g, n}).betterTerm(c); term != 0 {
		err.Want += "\n  " + termAdvice(term)
	}

	if c.Rule == ruleCompleteness {
		err.word = fmt.Sprint(g.Committed)
		return "committed", err
	}
	err.word = c.Cells[0].Server.String()
	return "log", err
}

// readGiven reads the value of one of givenHeaders into g. It returns the server of a line "log" or "term", even
// if the rest is invalid.
func readGiven(args arguments, g *Given) raft.ID {
	if args.verb.Name == "committed" {
		g.Committed = raft.Index(args.number(0, MaxGivenEntries))
		return raft.None
	}

	t := args.next()
	t.Text = strings.TrimSuffix(t.Text, ":")
	id := args.endpoint(t, "a server first").Server
	if id == raft.None {
		args.needs(t, "a server first")
		return raft.None
	}

	// Other copies of g share its map and its slice, so both are replaced.
	if args.verb.Name == "term" {
		terms := map[raft.ID]raft.Term{}
		maps.Copy(terms, g.Terms)
		terms[id] = raft.Term(args.number(0, MaxGivenTerm))
		g.Terms = terms
		return id
	}
	logs := make([][]raft.Term, max(len(g.Logs), int(id)))
	copy(logs, g.Logs)
	logs[id-1] = readGivenLog(args)
	g.Logs = logs
	return id
}

// readGivenLog reads the terms of a log, up to the end of the line.
func readGivenLog(args arguments) (log []raft.Term) {
	for t := args.next(); t.Kind != lex.End; t = args.next() {
		for _, part := range lex.SplitList(t) {
			term, ok := parseNumber(part, 1, MaxGivenTerm)
			switch {
			case !ok:
				args.needs(part, fmt.Sprintf("the term of each entry, from 1 to %d", MaxGivenTerm))
			case len(log) == MaxGivenEntries:
				args.fail(part, fmt.Sprintf("a given log has at most %d entries", MaxGivenEntries))
			}
			log = append(log, raft.Term(term))
		}
	}
	return log
}
