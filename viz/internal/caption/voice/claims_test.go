package voice_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file defines a claim. The files claims_*_test.go list the claims by subject.

// claim is a whole sentence with the tests of its statement and its reason.
type claim struct {
	name    string
	pattern string // see placeholders
	// happened checks the events when the sentence appears, and holds checks the state as long as it stays.
	happened, holds func(*player, match) bool
	obstacle        bool // it explains why an operation does not commit
	wait            bool // it states the facts of a stall, without a reason
	quoted          bool // it has the words of the simulation, and so no marks
	// count is the submatch with the number of copies, which the column must show; 0 if there is none.
	count int
}

// placeholders turns the pattern of a claim into a regular expression. Each placeholder is a submatch,
// but LINKS has three: a verb, a count and a total.
var placeholders = strings.NewReplacer(
	"#", `(\d+)`,
	"MS", `([\d.]+) ms`,
	"COUNT", `(`+strings.Join(numberWords[1:], "|")+`|1[3-9]|[2-9]\d)`,
	"NOUN", `([A-Z][a-z]?|"[^"]*"|C\d+'s [\w-]+|its [\w-]+|entry \d+|[Aa] no-op|[Aa] configuration)`,
	"KEY", `([\pL\pN]+|"(?:[^"\\]|\\.)*")`,
	"VALUE", `([A-Z][a-z]?|"(?:[^"\\]|\\.)*")`,
	"LINKS", `(reaches|hears from|has two-way links to)(?: only)? (\d+) of (?:the )?(\d+) (?:servers|(?:old |new )?voters)`,
	"OTHERS", `(?:, as do(?:es)? (.+))?`,
	"UNIT", `(?:servers|voters)`,
	"SERVERS", `(S\d+(?:(?:, | and )S\d+)*)`,
	"CHANGE", `(addition|promotion|demotion|removal)((?: of S\d+(?: and S\d+)?| of \d+ servers)?)`,
	"LOSS", `the network loses (every message|\d+% of all messages)`,
	". ", `\. `,
)

var numberWords = strings.Fields("Zero One Two Three Four Five Six Seven Eight Nine Ten Eleven Twelve")

var expressions = func() (list []*regexp.Regexp) {
	for _, c := range claims {
		list = append(list, regexp.MustCompile("^"+placeholders.Replace(c.pattern)+`[.?]$`))
	}
	return list
}()

// match has the submatches of a sentence, from 1 on.
type match []string

func (m match) number(i int) int {
	n, _ := strconv.Atoi(m[i])
	return max(n, slices.Index(numberWords, m[i]))
}

// duration reads a number of milliseconds.
func (m match) duration(i int) time.Duration {
	d, _ := time.ParseDuration(m[i] + "ms")
	return d
}

func (m match) server(i int) raft.ID     { return raft.ID(m.number(i)) }
func (m match) client(i int) kv.ClientID { return kv.ClientID(m.number(i)) }
func (m match) term(i int) raft.Term     { return raft.Term(m.number(i)) }
func (m match) index(i int) raft.Index   { return raft.Index(m.number(i)) }

var serverPattern = regexp.MustCompile(`S(\d+)`)

// serversIn returns the servers that a text names.
func serversIn(text string) (ids []raft.ID) {
	for _, name := range serverPattern.FindAllStringSubmatch(text, -1) {
		ids = append(ids, match(name).server(1))
	}
	return ids
}

// quotedAction is the claim of a sentence that repeats the result of the last action.
var quotedAction = claim{name: "quoted action", quoted: true, holds: func(p *player, _ match) bool { return p.statement == p.action.text+"." }}

// onlyPausedLeaders may replace "No server leads" in each claim. hasNoLeader tells them apart.
const onlyPausedLeaders = "No running server leads"

// claimOf returns the claim of a sentence, or nil.
func claimOf(p *player, text string) (*claim, match) {
	text = strings.Replace(text, onlyPausedLeaders, "No server leads", 1)
	for i, e := range expressions {
		if m := e.FindStringSubmatch(text); m != nil {
			return &claims[i], m
		}
	}
	if text == p.action.text+"." {
		return &quotedAction, nil
	}
	return nil, nil
}

// did returns the last action if it has a type.
func did[A script.Action](p *player) (A, bool) {
	a, ok := p.action.Action.(A)
	return a, ok
}

var claims = slices.Concat(actionClaims, electionClaims, logClaims, operationClaims, resultClaims, stateClaims, obstacleClaims, delayClaims, snapshotClaims, membershipClaims, waitClaims, timerClaims, recipeClaims, damageClaims, breachClaims)

var totalPattern = regexp.MustCompile(`\d of (\d+) servers`)

// checkTotals checks that a sentence counts "servers" only if it counts all on the stage.
func (p *player) checkTotals() {
	if p.total != nil && p.total.number(1) != len(p.view.Servers) {
		p.fail("the caption gives a total of %d servers, want %d, the number on the screen", p.total.number(1), len(p.view.Servers))
	}
}
