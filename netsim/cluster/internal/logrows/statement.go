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

var (
	shortTerm = regexp.MustCompile(`\b((?:leader|leads|follower|candidate)(?: in| of| for| at)?) +t ?=? ?(\d+)\b`)

	// These match the words of a whole line.
	serverLeads  = regexp.MustCompile(`^(?:s|server |node )(\d+) (?:leads|is (?:now )?(?:the )?(?:current |new )?leader)(?:(?: for| of| in| at)? term (\d+))?$`)
	leaderIs     = regexp.MustCompile(`^(?:the )?(?:current |new )?leader(?:(?: for| of| in| at) term (\d+))? is (?:s|server |node )(\d+)$`)
	serverIsDown = regexp.MustCompile(`^(?:s|server |node )(\d+) (?:has crashed|has failed|is down|is offline)$`)
)

// spellTerm replaces the short form in "leader in t3" with "term 3".
func spellTerm(text string) string { return shortTerm.ReplaceAllString(text, "$1 term $2") }

// statement is a sentence that has the meaning of a label.
type statement struct {
	server       string // its number
	term         string // or ""
	leader, down bool
}

// parseStatement reads a line such as "S1 is the leader for term 3." For any other line, server is "".
func parseStatement(line string) statement {
	if strings.Contains(line, "?") {
		return statement{}
	}
	text := spellTerm(strings.Join(tokens(line), " "))
	if m := serverLeads.FindStringSubmatch(text); m != nil {
		return statement{server: m[1], term: m[2], leader: true}
	}
	if m := leaderIs.FindStringSubmatch(text); m != nil {
		return statement{server: m[2], term: m[1], leader: true}
	}
	if m := serverIsDown.FindStringSubmatch(text); m != nil {
		return statement{server: m[1], down: true}
	}
	return statement{}
}

// applyStatements turns the statements among the lines around the rows into labels. It returns the other
// lines, and a sentence for each statement. A statement that contradicts the term of its row has no effect.
func applyStatements(around, rows []row) (others []row, remarks []string) {
	for _, line := range around {
		s := parseStatement(line.typed)
		server, _ := number(s.server)
		term, hasTerm := number(s.term)
		i := slices.IndexFunc(rows, func(r row) bool { return r.hasServerNumber() && r.number == server })
		contradictsRow := i >= 0 && hasTerm && rows[i].hasTerm && rows[i].term != raft.Term(term)
		if i < 0 || term > MaxTerm || contradictsRow {
			others = append(others, line)
			continue
		}
		r := &rows[i]
		r.leader = r.leader || s.leader
		r.down = r.down || s.down
		if hasTerm {
			r.term = raft.Term(term)
			r.hasTerm = true
		}
		remarks = append(remarks, fmt.Sprintf("Line %d is read as a label of S%d.", line.line, server))
	}
	return others, remarks
}

// mayNameLeader reports whether ignored text may say that a server leads, unlike a title or a question.
func mayNameLeader(text string) bool {
	hasRole := slices.ContainsFunc(tokens(text), func(w string) bool { return oneOf(w, "leader leads elected won") })
	hasSubject := strings.HasPrefix(text, "(") || highestServer(text) > 0
	return hasRole && hasSubject && !strings.Contains(text, "?")
}

// saysRestarted reports whether a remark says that its server runs again.
func saysRestarted(text string) bool {
	words := slices.DeleteFunc(tokens(text), func(w string) bool { return oneOf(w, "and but then now later since again has is was came") })
	isOther := func(w string) bool { return !oneOf(w, "restarted restarts rebooted recovered back up online running") }
	return len(words) > 0 && !slices.ContainsFunc(words, isOther)
}
