package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/raft"
)

// An exam often states a fact in a sentence beside the logs, such as "S1 is the leader for term 3" or "S2
// has crashed". This file recognises a few such sentences, and treats each like a label of that server's
// row.

// The parts of a statement. Each of serverPattern and termPattern captures a number.
const (
	serverPattern = `(?:s|server |node )(\d+)`
	termPattern   = ` term (\d+)`
	theLeader     = `(?:the )?(?:current |new )?leader`
	preposition   = `(?: for| of| in| at)`
)

// These match a whole line, in lower case and without punctuation.
var (
	// "s1 leads", "server 1 is now the leader for term 3"
	serverLeads = wholeLine(serverPattern + ` (?:leads|is (?:now )?` + theLeader + `)` + optional(optional(preposition)+termPattern))
	// "the leader of term 3 is s1"
	leaderIs = wholeLine(theLeader + optional(preposition+termPattern) + ` is ` + serverPattern)
	// "s2 has crashed"
	serverIsDown = wholeLine(serverPattern + ` (?:has crashed|has failed|is down|is offline)`)
)

func wholeLine(pattern string) *regexp.Regexp { return regexp.MustCompile("^" + pattern + "$") }
func optional(pattern string) string          { return "(?:" + pattern + ")?" }

var shortTerm = regexp.MustCompile(`\b((?:leader|leads|follower|candidate)` + optional(preposition) + `) +t ?=? ?(\d+)\b`)

// spellTerm replaces the short form in "leader in t3" with "term 3".
func spellTerm(text string) string { return shortTerm.ReplaceAllString(text, "$1 term $2") }

// statement is a sentence that has the meaning of a label.
type statement struct {
	server       string // its number
	term         string // or ""
	leader, down bool
}

// parseStatement reads a line such as "S1 is the leader for term 3." A question is no statement.
func parseStatement(line string) (s statement, ok bool) {
	if strings.Contains(line, "?") {
		return statement{}, false
	}
	text := spellTerm(strings.Join(tokens(line), " "))
	if m := serverLeads.FindStringSubmatch(text); m != nil {
		return statement{server: m[1], term: m[2], leader: true}, true
	}
	if m := leaderIs.FindStringSubmatch(text); m != nil {
		return statement{server: m[2], term: m[1], leader: true}, true
	}
	if m := serverIsDown.FindStringSubmatch(text); m != nil {
		return statement{server: m[1], down: true}, true
	}
	return statement{}, false
}

// fits reports whether the statement is about the server of a row, and agrees with its term.
func (s statement) fits(r row) bool {
	server, valid := number(s.server)
	term, hasTerm := number(s.term)
	sameServer := valid && r.hasServerNumber() && r.number == server
	contradictsRow := hasTerm && r.hasTerm && r.term != raft.Term(term)
	return sameServer && term <= MaxTerm && !contradictsRow
}

func (s statement) applyTo(server *serverFacts) {
	server.leader = server.leader || s.leader
	server.down = server.down || s.down
	if term, ok := number(s.term); ok {
		server.term = raft.Term(term)
		server.hasTerm = true
	}
}

// applyStatements turns the statements among the lines around the rows into labels. It returns the other
// lines, and a sentence for each statement. A statement that contradicts the term of its row has no effect.
func applyStatements(around, rows []row) (others []row, remarks []string) {
	for _, line := range around {
		s, isStatement := parseStatement(line.typed)
		i := slices.IndexFunc(rows, s.fits)
		if !isStatement || i < 0 {
			others = append(others, line)
			continue
		}
		s.applyTo(&rows[i].serverFacts)
		remarks = append(remarks, fmt.Sprintf("Line %d is read as a label of S%d.", line.line, rows[i].number))
	}
	return others, remarks
}
