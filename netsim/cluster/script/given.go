package script

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// A run usually starts with empty disks. Header lines such as "log s1 1 1 2", "term s1 5" and "committed 2" preload
// them, so that a scenario can start from one of the paper's figures. This file parses, validates and prints those
// lines.

// Given is a run's initial disk state. The zero value means empty disks. Copies of a [Config] share these slices and
// the map, so replace them rather than modifying them.
type Given struct {
	// Logs holds each server's entry terms, indexed by ID-1. Any remaining servers have empty logs.
	Logs [][]raft.Term
	// Terms maps servers to their current terms. The default is the highest term in any log.
	Terms map[raft.ID]raft.Term
	// Committed is the number of committed entries. They're a prefix of the most up-to-date log.
	Committed raft.Index
	// Labels optionally names the servers in the answers to exam questions. It doesn't affect a run, and isn't saved.
	Labels words.Labels
}

// Limits on Given values.
const (
	MaxGivenEntries = logrows.MaxEntries // per log
	MaxGivenTerm    = logrows.MaxTerm
)

var givenHeaders = []VerbInfo{
	{Name: "log", Usage: "log SERVER TERM...", Help: "A server's initial log, written as each entry's term.",
		Examples: []string{"log s1 1 1 2 4"}, synonyms: []string{"entries"}},
	{Name: "term", Usage: "term SERVER N", Help: "A server's current term at the start.",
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

// Term returns a server's current term.
func (g Given) Term(id raft.ID) raft.Term {
	if g.hasExplicitTerm(id) {
		return g.Terms[id]
	}
	return g.highestEntryTerm()
}

func (g Given) hasExplicitTerm(id raft.ID) bool {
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

// highestTerm returns the highest term of any entry or server.
func (g Given) highestTerm() raft.Term {
	return slices.Max(append(slices.Collect(maps.Values(g.Terms)), g.highestEntryTerm()))
}

// withTerm returns a copy of g that states a server's current term.
func (g Given) withTerm(id raft.ID, term raft.Term) Given {
	terms := map[raft.ID]raft.Term{}
	maps.Copy(terms, g.Terms)
	terms[id] = term
	g.Terms = terms
	return g
}

// Vote returns the vote to store on server id's disk in an n-server cluster. It's normally raft.None. But if a lagging
// server could otherwise win a term that already had a leader, the possible voters are taken to have voted for the
// server with the most entries from that term.
func (g Given) Vote(id raft.ID, n int) raft.ID {
	// For example, suppose only S1 has an entry from term 2, S1 and S2 are in term 2, and S3 is in term 1. If S2 hadn't
	// voted, S3 could time out and become a second leader in term 2, so we record that S1 and S2 voted for S1.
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

// String returns the header lines, each ending in a newline.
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

// Contradiction explains why an n-server cluster with all rules on and fixed membership can't reach this state. It only
// tests necessary conditions, so a nil result doesn't prove that the state is reachable.
func (g Given) Contradiction(n int) *Contradiction {
	c := findContradiction(g, n)
	if term := (originSearch{g, n}).betterTerm(c); term != 0 {
		c.Text += fmt.Sprintf(" The logs are possible if the current terms are %d.", term)
	}
	return c
}

// fits reports whether n is a valid cluster size and g is within the limits for it.
func (g Given) fits(n int) bool {
	_, err := g.checkLimits(n)
	return err == nil && n >= 1 && n <= MaxServers
}

// checkLimits returns the first limit error for an n-server cluster, and the offending header's name.
//
// It can't see the source, so the error names a word for [Scenario.Check] to locate. For example, "log" and "s2"
// identify the line "log s2 1 1".
func (g Given) checkLimits(n int) (header string, err *Error) {
	if g.IsZero() || n < 1 || n > MaxServers { // a bad n is reported on the "servers" line
		return "", nil
	}
	absent := func(id raft.ID) *Error {
		return errorAt(id.String(), "%s: write `servers %d`", describeServers(limits{servers: FirstServers(n)}), id)
	}
	if len(g.Logs) > n {
		return "log", absent(raft.ID(len(g.Logs)))
	}
	for i, log := range g.Logs {
		badTerm := len(log) > 0 && (slices.Min(log) < 1 || slices.Max(log) > MaxGivenTerm)
		if len(log) > MaxGivenEntries || badTerm {
			return "log", errorAt(raft.ID(i+1).String(), "a log can have at most %d entries, with terms from 1 to %d", MaxGivenEntries, MaxGivenTerm)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(g.Terms)) {
		if id < 1 || int(id) > n {
			return "term", absent(id)
		}
		if g.Terms[id] > MaxGivenTerm {
			return "term", errorAt(id.String(), "a term can be at most %d", MaxGivenTerm)
		}
	}
	return "", nil
}

// check is like checkLimits, but also rejects contradictions.
func (g Given) check(n int) (header string, err *Error) {
	if g.IsZero() || !g.fits(n) {
		return g.checkLimits(n)
	}
	g.Labels = nil // the message has a table, whose rows are S1, S2 and so on
	c := findContradiction(g, n)
	if c == nil {
		return "", nil
	}

	err = &Error{Want: "these logs are impossible. " + c.String() + markedLogs(g, n, c.Cells), nth: 1}
	if hint := digitsHint(g); hint != "" {
		err.Want += "\n  " + hint
	} else if term := (originSearch{g, n}).betterTerm(c); term != 0 {
		err.Want += "\n  " + termAdvice(g, term)
	}

	if c.Rule == ruleCompleteness {
		err.word = fmt.Sprint(g.Committed)
		return "committed", err
	}
	err.word = c.Cells[0].Server.String()
	return "log", err
}

// readGiven parses the value of one of givenHeaders into g. For "log" and "term" it returns the server, even if the
// rest of the line is invalid.
func readGiven(args arguments, g *Given) raft.ID {
	if args.verb.Name == "committed" {
		g.Committed = raft.Index(args.number(0, MaxGivenEntries))
		return raft.None
	}

	t := args.next()
	t.Text = strings.TrimSuffix(t.Text, ":")
	id := args.endpoint(t, "a server first").Server
	if id == raft.None {
		args.failExpected(t, "a server first")
		return raft.None
	}

	// Copy on write, because other copies of g share its map and slice.
	if args.verb.Name == "term" {
		*g = g.withTerm(id, raft.Term(args.number(0, MaxGivenTerm)))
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
				args.failExpected(part, fmt.Sprintf("the term of each entry, from 1 to %d", MaxGivenTerm))
			case len(log) == MaxGivenEntries:
				args.fail(part, fmt.Sprintf("a log can have at most %d entries", MaxGivenEntries))
			}
			log = append(log, raft.Term(term))
		}
	}
	return log
}
