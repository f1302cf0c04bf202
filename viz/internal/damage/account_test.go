package damage_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
)

// A historian keeps its own record of a run, and checks each clause of an account when it first appears.
type historian struct {
	view    cluster.View
	votes   map[ballot][]raft.ID
	leaders map[raft.Term][]raft.ID
}

type ballot struct {
	voter raft.ID
	term  raft.Term
}

func (h *historian) server(number int) *cluster.ServerView { return h.view.Server(raft.ID(number)) }

func (h *historian) record() {
	add := func(list []raft.ID, id raft.ID) []raft.ID {
		if id == raft.None || slices.Contains(list, id) {
			return list
		}
		return append(list, id)
	}
	for i := range h.view.Servers {
		s := &h.view.Servers[i]
		b := ballot{s.ID, s.Raft.Term}
		h.votes[b] = add(h.votes[b], s.Raft.Vote)
		if facts.Leads(s) {
			h.leaders[s.Raft.Term] = add(h.leaders[s.Raft.Term], s.ID)
		}
	}
}

func (h *historian) count(holds func(*cluster.ServerView) bool) (n int) {
	for i := range h.view.Servers {
		if holds(&h.view.Servers[i]) {
			n++
		}
	}
	return n
}

// lacksCommitted reports whether s's log doesn't have the committed entry at index.
func (h *historian) lacksCommitted(s *cluster.ServerView, index int) bool {
	e := s.Raft.Entry(raft.Index(index))
	return e == nil || e.Term != facts.CommittedTerm(&h.view, raft.Index(index))
}

// accountClaims maps the pattern of a clause to its check, which gets the pattern's numbers.
var accountClaims = map[string]func(h *historian, n []int) bool{
	`S(\d) voted twice in term (\d+)`: func(h *historian, n []int) bool {
		return len(h.votes[ballot{raft.ID(n[0]), raft.Term(n[1])}]) > 1
	},
	`Term (\d+) got two leaders, S(\d) and S(\d)`: func(h *historian, n []int) bool {
		leaders := h.leaders[raft.Term(n[0])]
		return n[1] != n[2] && slices.Contains(leaders, raft.ID(n[1])) && slices.Contains(leaders, raft.ID(n[2]))
	},
	`Election Safety`: func(h *historian, _ []int) bool {
		for _, leaders := range h.leaders {
			if len(leaders) > 1 {
				return true
			}
		}
		return false
	},
	`S(\d) (?:acted as leader without a majority|didn't step down)`: func(h *historian, n []int) bool {
		s := h.server(n[0])
		voters := h.count(func(voter *cluster.ServerView) bool {
			return slices.Contains(h.votes[ballot{voter.ID, s.Raft.Term}], s.ID) && slices.Contains(s.Raft.Votes, voter.ID)
		})
		return facts.Leads(s) && 2*voters <= len(h.view.Servers)
	},
	`S(\d) became leader without committed entry (\d+)`: func(h *historian, n []int) bool {
		return facts.Leads(h.server(n[0])) && h.lacksCommitted(h.server(n[0]), n[1])
	},
	`S(\d) removed committed entry (\d+)`: func(h *historian, n []int) bool {
		s := h.server(n[0])
		return s.Durable < raft.Index(n[1]) || h.lacksCommitted(s, n[1])
	},
	`S(\d) acknowledged entry (\d+) without saving`: func(h *historian, n []int) bool {
		s := h.server(n[0])
		return s.Durable < raft.Index(n[1]) && s.Raft.Role == raft.Follower
	},
	`S(\d) committed entry (\d+) before a majority`: func(h *historian, n []int) bool {
		copies := h.count(func(s *cluster.ServerView) bool { return s.Durable >= raft.Index(n[1]) && !h.lacksCommitted(s, n[1]) })
		return h.server(n[0]).Raft.Commit >= raft.Index(n[1]) && 2*copies <= len(h.view.Servers)
	},
	`S(\d) (?:voted without saving|replied before its disk had)`: func(h *historian, n []int) bool {
		s := h.server(n[0])
		return s.Saved.Term != s.Raft.Term || s.Saved.Vote != s.Raft.Vote
	},
	`C(\d)'s .* was confirmed, although it wasn't committed`: func(h *historian, n []int) bool {
		c := h.view.Client(kv.ClientID(n[0]))
		hasCommitted := func(s *cluster.ServerView) bool {
			e := s.Raft.Entry(c.Last.Index)
			return e != nil && e.Index <= s.Raft.Commit && facts.CommandOf(e).Op == c.LastOp
		}
		return h.count(hasCommitted) == 0
	},
	`C(\d)'s read was stale`: func(h *historian, n []int) bool {
		return h.view.Client(kv.ClientID(n[0])).LastOp.Kind == kv.Get && h.view.Verdict.Linearizable == check.No
	},
	`The servers diverged`: func(h *historian, _ []int) bool {
		return h.count(func(s *cluster.ServerView) bool { return s.DivergedAt != 0 }) > 0
	},
}

func TestAnAccountIsTrueInGeneratedRuns(t *testing.T) {
	rules := strings.Fields(`election-restriction one-vote-per-term persistent-vote persistent-term persistent-log save-before-send
		append-consistency-check truncate-on-conflict truncate-only-on-conflict majority-to-commit majority-to-win
		step-down-on-higher-term reads-through-log answer-after-commit`)
	checked := map[string]int{}
	for _, rule := range rules {
		for seed := range uint64(slow.Count(4, 40)) {
			t.Run(fmt.Sprint("without ", rule, ", seed ", seed), func(t *testing.T) { checkAccounts(t, rule, seed, checked) })
		}
	}
	t.Log(checked)
	for pattern := range accountClaims {
		if checked[pattern] == 0 && slow.On() {
			t.Errorf("no account matches %q, want some to check", pattern)
		}
	}
}

// checkAccounts plays a random run without the rule, until a little after its first violation.
func checkAccounts(t *testing.T, rule string, seed uint64, checked map[string]int) {
	const maxEvents, maxDamagedEvents, length = 5000, 400, 4 * time.Second
	sc := hunt.Scenario(hunt.Options{Servers: 3, Clients: 3, For: length, Without: []string{rule}}, seed)
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	h := &historian{votes: map[ballot][]raft.ID{}, leaders: map[raft.Term][]raft.ID{}}
	patterns := map[string]*regexp.Regexp{}
	for pattern := range accountClaims {
		patterns[pattern] = regexp.MustCompile(pattern)
	}

	var last damage.Account
	for damaged := 0; s.Events() < maxEvents && damaged < maxDamagedEvents && s.Step(); {
		s.View(&h.view)
		h.record()
		a := damage.In(&h.view).Account(rule)
		expect.Equal(t, "the run has an account", a.Headline != "", len(h.view.Verdict.Violations) > 0)
		if a.Headline != "" {
			damaged++
		}
		if a == last {
			continue
		}
		last = a

		text := strings.Join([]string{a.Headline, a.Cause, a.Threat, a.Property}, " | ")
		expect.Equal(t, "the account names a checker's own property", strings.Contains(text, string(check.AckDurable)), false)
		for pattern, re := range patterns {
			match := re.FindStringSubmatch(text)
			if match == nil {
				continue
			}
			delete(patterns, pattern) // the clause is in the past tense, so later states needn't show it
			checked[pattern]++
			if !accountClaims[pattern](h, numbers(match[1:])) {
				t.Errorf("after event %d, the account says %q, want only true clauses", h.view.Events, match[0])
			}
		}
	}
}

func numbers(texts []string) (list []int) {
	for _, text := range texts {
		n, _ := strconv.Atoi(text) // the patterns only capture digits
		list = append(list, n)
	}
	return list
}
