package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/raft"
)

// A few fixed lines, such as "S1 is the leader for term 3" and "S2 has crashed", are notation for a part of that server's
// label. Stored files depend on them. Add no others.

// Regexp fragments. serverPattern and termPattern each capture a number.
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

// expandShortTerm rewrites "leader in t3" as "leader in term 3".
func expandShortTerm(text string) string { return shortTerm.ReplaceAllString(text, "$1 term $2") }

// statement is a parsed sentence about one server.
type statement struct {
	server       string // decimal digits
	term         string // "" if not stated
	leader, down bool
}

// parseStatement parses a line such as "S1 is the leader for term 3." It rejects questions.
func parseStatement(line string) (s statement, ok bool) {
	if strings.Contains(line, "?") {
		return statement{}, false
	}
	text := expandShortTerm(strings.Join(tokens(line), " "))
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

// appliesTo reports whether the statement is about r's server and agrees with r's term.
func (s statement) appliesTo(r row) bool {
	server, valid := parseNumber(s.server)
	term, hasTerm := parseNumber(s.term)
	sameServer := valid && r.hasServerNumber() && r.number == server
	contradictsRow := hasTerm && r.hasTerm && r.term != raft.Term(term)
	return sameServer && term <= MaxTerm && !contradictsRow
}

func (s statement) applyTo(server *serverFacts) {
	server.leader = server.leader || s.leader
	server.down = server.down || s.down
	if term, ok := parseNumber(s.term); ok {
		server.term = raft.Term(term)
		server.hasTerm = true
	}
}

// applyStatements updates rows with the statements found in the surrounding lines. It returns the remaining lines, and
// a warning for each statement that it applied. A statement that contradicts its row's term isn't applied.
func applyStatements(around, rows []row) (others []row, remarks []string) {
	for _, line := range around {
		s, isStatement := parseStatement(line.trimmed)
		i := slices.IndexFunc(rows, s.appliesTo)
		if !isStatement || i < 0 {
			others = append(others, line)
			continue
		}
		s.applyTo(&rows[i].serverFacts)
		remarks = append(remarks, fmt.Sprintf("Line %d is read as part of S%d's label.", line.line, rows[i].number))
	}
	return others, remarks
}
