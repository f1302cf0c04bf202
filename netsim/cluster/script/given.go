package script

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/raft"
)

// A run usually starts with empty disks. Header lines such as "log s1 1 1 2", "term s1 5" and "committed
// 2" give it other ones, so that a scenario can begin at a figure of the paper. This file reads
// and prints these lines.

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
	p := newPicture(g, n)
	term := g.Term(id)
	firstEntry, hadLeader := p.first[term]
	someoneIsBehind := len(p.reached(term)) != n
	if hadLeader && someoneIsBehind && p.couldVote(id, firstEntry) {
		return p.likelyLeader(term)
	}
	return raft.None
}

// CommittedLog returns the terms of the committed entries.
func (g Given) CommittedLog() []raft.Term {
	best := newPicture(g, len(g.Logs)).best()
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

// given reads the value of one of givenHeaders.
func (p *parser) given(c *Config) *Error {
	g := &c.Given
	if p.verb.Name == "committed" {
		n, err := p.number(0, MaxGivenEntries)
		g.Committed = raft.Index(n)
		return err
	}

	t := p.next()
	t.text = strings.TrimSuffix(t.text, ":")
	e, err := p.endpoint(t, "a server first")
	if err != nil {
		return err
	}
	p.subject = e.Server
	if e.Server == raft.None {
		return p.needs(t, "a server first")
	}

	// Other copies of g share its map and its slice, so both are replaced.
	if p.verb.Name == "term" {
		n, err := p.number(0, MaxGivenTerm)
		terms := map[raft.ID]raft.Term{}
		maps.Copy(terms, g.Terms)
		terms[e.Server] = raft.Term(n)
		g.Terms = terms
		return err
	}
	logs := make([][]raft.Term, max(len(g.Logs), int(e.Server)))
	copy(logs, g.Logs)
	logs[e.Server-1], err = p.givenLog()
	g.Logs = logs
	return err
}

// givenLog reads the terms of a log, up to the end of the line.
func (p *parser) givenLog() (log []raft.Term, err *Error) {
	for t := p.next(); t.kind != tokEnd; t = p.next() {
		for _, part := range splitList(t) {
			n, bad := strconv.ParseUint(part.lower(), 10, 31)
			if bad != nil || n < 1 || n > MaxGivenTerm {
				return nil, p.needs(part, fmt.Sprintf("the term of each entry, from 1 to %d", MaxGivenTerm))
			}
			if len(log) == MaxGivenEntries {
				return nil, p.fail(part, fmt.Sprintf("a given log has at most %d entries", MaxGivenEntries))
			}
			log = append(log, raft.Term(n))
		}
	}
	return log, nil
}
