package damage_test

import (
	"fmt"
	"math/rand/v2"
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
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
)

// A historian keeps its own record of a run, and checks each clause of an account when it first appears.
type historian struct {
	view    cluster.View
	votes   map[ballot][]raft.ID
	leaders map[raft.Term][]raft.ID

	confirmed []confirmation
	completed map[kv.ClientID]int
	applied   map[raft.Index]map[string]bool // the distinct entries applied at each index
	before    map[raft.ID]progress           // before the latest event
	lapses    map[string]bool                // the names of the rules that a server has been seen to break
}

type progress struct{ commit, applied raft.Index }

// confirmation is a write that its client has completed.
type confirmation struct {
	client kv.ClientID
	seq    uint64
}

func newHistorian() *historian {
	return &historian{
		votes:     map[ballot][]raft.ID{},
		leaders:   map[raft.Term][]raft.ID{},
		completed: map[kv.ClientID]int{},
		applied:   map[raft.Index]map[string]bool{},
		before:    map[raft.ID]progress{},
		lapses:    map[string]bool{},
	}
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
		if s.Leads() {
			h.leaders[s.Raft.Term] = add(h.leaders[s.Raft.Term], s.ID)
		}
		h.recordProgress(s)
	}
	for i := range h.view.Clients {
		h.recordResult(&h.view.Clients[i])
	}
	for d := range h.view.Decisions() {
		isMismatch := d.Kind == raft.KindAppendEntries && d.LogTerm != d.OwnLogTerm
		isRefused := d.Term < d.OwnTerm || (d.Replied && !d.Yes)
		h.noteLapse("append-consistency-check", isMismatch && !isRefused)
		break // the earlier ones belong to earlier events
	}
}

// recordProgress notes what s has just committed and applied.
func (h *historian) recordProgress(s *cluster.ServerView) {
	st, before := &s.Raft, h.before[s.ID]
	h.before[s.ID] = progress{st.Commit, s.KV.Applied}
	for i := before.applied + 1; i <= s.KV.Applied; i++ {
		if h.applied[i] == nil {
			h.applied[i] = map[string]bool{}
		}
		if e := st.Entry(i); e != nil {
			h.applied[i][fmt.Sprint(e.Term, e.Data)] = true
		}
	}

	if e := st.Entry(st.Commit); e != nil && s.Leads() && st.Commit > before.commit {
		copies := h.count(func(other *cluster.ServerView) bool { return sameTerm(other.Raft.Entry(e.Index), e) })
		h.noteLapse("majority-to-commit", 2*copies <= len(h.view.Servers))
	}
	h.noteLapse("persistent-log", s.Up && s.Writing == 0 && s.Durable < st.Last())
}

// recordResult notes an operation that c has just completed.
func (h *historian) recordResult(c *cluster.ClientView) {
	if c.Completed == h.completed[c.ID] {
		return
	}
	h.completed[c.ID] = c.Completed
	done := confirmation{c.ID, c.Last.Seq}
	if wrote := c.LastOp.Kind == kv.Put || c.LastOp.Kind == kv.Append || c.Last.Swapped; wrote && !c.Last.Expired {
		h.confirmed = append(h.confirmed, done)
	}

	committers := h.count(func(s *cluster.ServerView) bool { return done.copiesUpTo(s, s.Raft.Commit) > 0 })
	h.noteLapse("reads-through-log", c.LastOp.Kind == kv.Get && committers == 0)
	h.noteLapse("answer-after-commit", c.LastOp.Kind.Writes() && committers == 0)
}

func (h *historian) noteLapse(rule string, happened bool) {
	h.lapses[rule] = h.lapses[rule] || happened
}

func sameTerm(a, b *raft.Entry) bool { return a != nil && b != nil && a.Term == b.Term }

// copiesUpTo counts the entries of s's log, up to the index last, that hold the operation.
func (c confirmation) copiesUpTo(s *cluster.ServerView, last raft.Index) (n int) {
	for i := range s.Raft.Log {
		e := &s.Raft.Log[i]
		if command := facts.CommandOf(e); e.Index <= last && command.Client == c.client && command.Seq == c.seq {
			n++
		}
	}
	return n
}

// erased counts, for each client, the confirmed writes that no log has, and those that no leader has.
func (h *historian) erased() (everywhere, onLeaders map[kv.ClientID]int) {
	inLog, onLeader := map[confirmation]bool{}, map[confirmation]bool{}
	for i := range h.view.Servers {
		s := &h.view.Servers[i]
		for k := range s.Raft.Log {
			command := facts.CommandOf(&s.Raft.Log[k])
			c := confirmation{command.Client, command.Seq}
			inLog[c] = true
			onLeader[c] = onLeader[c] || s.Leads()
		}
	}

	everywhere, onLeaders = map[kv.ClientID]int{}, map[kv.ClientID]int{}
	for _, c := range h.confirmed {
		if !inLog[c] {
			everywhere[c.client]++
		}
		if !onLeader[c] {
			onLeaders[c.client]++
		}
	}
	return everywhere, onLeaders
}

// lost returns bounds for each client's number of lost writes. They're equal once the only leader has committed in the
// latest term, because no entry that it lacks can then survive.
func (h *historian) lost() (least, most map[kv.ClientID]int) {
	least, most = h.erased()
	leader := h.view.Leader()
	if leader == nil || h.count((*cluster.ServerView).Leads) > 1 {
		return least, most
	}
	last := leader.Raft.Entry(leader.Raft.Commit)
	ahead := h.count(func(s *cluster.ServerView) bool { return s.Raft.Term > leader.Raft.Term })
	if last != nil && last.Term == leader.Raft.Term && ahead == 0 {
		return most, most
	}
	return least, most
}

// logsMismatch reports whether two logs differ, although they share a later entry or both have committed that index.
func (h *historian) logsMismatch() bool {
	for _, a := range h.view.Servers {
		for _, b := range h.view.Servers {
			differed := false
			for i := raft.Index(1); i <= min(a.Raft.Last(), b.Raft.Last()); i++ {
				same := sameTerm(a.Raft.Entry(i), b.Raft.Entry(i))
				if (same && differed) || (!same && i <= min(a.Raft.Commit, b.Raft.Commit)) {
					return true
				}
				differed = differed || !same
			}
		}
	}
	return false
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
		return s.Leads() && 2*voters <= len(h.view.Servers)
	},
	`S(\d) became leader without committed entry (\d+)`: func(h *historian, n []int) bool {
		return h.server(n[0]).Leads() && h.lacksCommitted(h.server(n[0]), n[1])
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
	`At index (\d+), `: func(h *historian, n []int) bool { return len(h.applied[raft.Index(n[0])]) > 1 },
	`(\d+) clients lost confirmed writes`: func(h *historian, n []int) bool {
		least, most := h.lost()
		return len(least) <= n[0] && n[0] <= len(most)
	},
	`C(\d) lost a confirmed write`: func(h *historian, n []int) bool {
		least, most := h.lost()
		id := kv.ClientID(n[0])
		return most[id] > 0 && least[id] <= 1 && len(least) == least[id]
	},
	`C(\d) lost confirmed writes`: func(h *historian, n []int) bool {
		least, most := h.lost()
		id := kv.ClientID(n[0])
		return most[id] > 1 && len(least) == min(least[id], 1)
	},
	`C(\d)'s .* was applied twice`: func(h *historian, n []int) bool {
		return slices.ContainsFunc(h.view.Service.Repeats, func(e *cluster.Execution) bool { return e.Client == kv.ClientID(n[0]) && e.Doubled() })
	},
	`no server recognized the duplicate`: func(h *historian, _ []int) bool {
		return len(h.view.Service.Repeats) > 0 && h.view.Stats.DuplicatesSuppressed == 0
	},
	`C\d (?:read|was told) .*(?:which no order|after C\d)`: func(h *historian, _ []int) bool { return h.view.Verdict.Linearizable == check.No },
	`S(\d) answered on its own, although S(\d) had replaced it`: func(h *historian, n []int) bool {
		old, successor := h.server(n[0]), h.server(n[1])
		return h.lapses["reads-through-log"] && old.Leads() && successor.Leads() && old.Raft.Term < successor.Raft.Term
	},
	`log differed from another|kept an entry that conflicted`: func(h *historian, _ []int) bool {
		return h.logsMismatch() || h.count(func(s *cluster.ServerView) bool { return s.DivergedAt != 0 }) > 0
	},
	`[tT]he leader counted a copy`: func(h *historian, _ []int) bool {
		return h.count(func(s *cluster.ServerView) bool {
			return s.Leads() && slices.ContainsFunc(s.Raft.Peers, func(p raft.PeerStatus) bool {
				return p.Match > 0 && p.ID != s.ID && h.view.DurableTerm(p.ID, p.Match) != s.Raft.Entry(p.Match).Term
			})
		}) > 0
	},
	`although its log didn't match`:                   sawLapse("append-consistency-check"),
	`committed an entry without a majority`:           sawLapse("majority-to-commit"),
	`a server answered from its own store`:            sawLapse("reads-through-log"),
	`confirmed a write before|A write to .* although`: sawLapse("answer-after-commit"),
	`didn't save their entries`:                       sawLapse("persistent-log"),
	`Leader Append-Only|Log Matching|Leader Completeness|State Machine Safety|exactly once|linearizability`: func(h *historian, _ []int) bool {
		name := damage.In(&h.view).Account("").Property
		return slices.ContainsFunc(h.view.Verdict.Violations, func(v check.Violation) bool { return damage.PaperName(v.Property) == name })
	},
}

func sawLapse(rule string) func(*historian, []int) bool {
	return func(h *historian, _ []int) bool { return h.lapses[rule] }
}

func TestAnAccountIsTrueInGeneratedRuns(t *testing.T) {
	rules := strings.Fields(`election-restriction one-vote-per-term persistent-vote persistent-term persistent-log save-before-send
		append-consistency-check truncate-on-conflict truncate-only-on-conflict majority-to-commit majority-to-win
		step-down-on-higher-term reads-through-log answer-after-commit session-table`)
	checked := map[string]int{}
	for _, rule := range rules {
		for seed := range uint64(slow.Count(4, 14)) {
			t.Run(fmt.Sprint("without ", rule, ", hunt ", seed), func(t *testing.T) {
				sc := hunt.Scenario(hunt.Options{Servers: 3, Clients: 3, For: 4 * time.Second, Without: []string{rule}}, seed)
				sc.Config.Snapshot = 0 // the historian needs whole logs
				checkAccounts(t, rule, sc, checked)
			})
			t.Run(fmt.Sprint("without ", rule, ", free play ", seed), func(t *testing.T) {
				checkAccounts(t, rule, randomPlay(t, rule, seed), checked)
			})
		}
	}
	t.Log(checked)
	for pattern := range accountClaims {
		if checked[pattern] == 0 && slow.On() {
			t.Errorf("no account matches %q, want some to check", pattern)
		}
	}
}

// randomPlay returns what a user might do in free play without the rule. Unlike in a hunt, clients are mostly idle.
func randomPlay(t *testing.T, rule string, seed uint64) *script.Scenario {
	moves := []string{
		"fire 5 x", "fire 5 x", "append C x Q", "append c1 x R", "get C x", "get C x", "get C x via S", "lose reply",
		"isolate S", "isolate leader", "heal", "heal; timeout S", "timeout S", "crash S", "restart all",
	}
	dice := rand.New(rand.NewPCG(seed, 0))
	text := fmt.Sprintf("servers 5\nclients 5\nseed %d\nworkload none\nwithout pre-vote leader-stickiness check-quorum %s\n", seed, rule)
	at := 500
	for range 40 {
		at += 10 + dice.IntN(150)
		who := strings.NewReplacer(" S", fmt.Sprint(" s", 1+dice.IntN(5)), " C", fmt.Sprint(" c", 1+dice.IntN(5)))
		for line := range strings.SplitSeq(who.Replace(moves[dice.IntN(len(moves))]), "; ") {
			text += fmt.Sprintf("at %dms %s\n", at, line)
		}
	}
	sc, err := script.Parse(strings.NewReader(text), "random play")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	return sc
}

// checkAccounts plays a run without the rule, until a while after its first violation.
func checkAccounts(t *testing.T, rule string, sc *script.Scenario, checked map[string]int) {
	const maxEvents, maxDamagedEvents = 5000, 800
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	h := newHistorian()
	proved := map[string]bool{}
	var last damage.Account
	for damaged := 0; s.Events() < maxEvents && damaged < maxDamagedEvents && !t.Failed() && s.Step(); {
		s.View(&h.view)
		h.record()
		a := damage.In(&h.view).Account(rule)
		expect.Equal(t, "the run has an account", a.Headline != "", len(h.view.Verdict.Violations) > 0)
		if a.Headline == "" {
			continue
		}
		damaged++
		if a == last && damaged%16 != 0 { // the checks read all logs
			continue
		}
		last = a

		if least, _ := h.lost(); len(least) > 0 && len(h.view.Service.Executions) > 0 && a.Severity < damage.LostWrite {
			t.Errorf("after event %d, the account says %q, want the lost writes %v", h.view.Events, a.Headline, least)
		}
		// A threat only says what could happen, so it claims nothing about this run.
		for _, clause := range append(strings.SplitAfter(a.Headline, ". "), a.Cause, a.Property) {
			clause = strings.Trim(clause, ". ")
			key := strings.ToLower(clause) // a headline can return as a cause
			if clause != "" && !proved[key] {
				h.checkClause(t, clause, checked)
			}
			// A clause is in the past tense, so later states needn't show it. But a count must keep up with the run.
			proved[key] = !strings.Contains(clause, " lost ")
		}
	}
}

// accountPatterns holds the compiled keys of accountClaims.
var accountPatterns = func() (all []*regexp.Regexp) {
	for pattern := range accountClaims {
		all = append(all, regexp.MustCompile(pattern))
	}
	return all
}()

// checkClause checks each claim that matches the clause. Only a checker's own message needs none.
func (h *historian) checkClause(t *testing.T, clause string, checked map[string]int) {
	expect.Equal(t, "the account names a checker's own property", strings.Contains(clause, string(check.AckDurable)), false)
	hasClaim := slices.ContainsFunc(h.view.Verdict.Violations, func(v check.Violation) bool { return strings.Contains(names.Sentence(v.Text), clause) })
	for _, re := range accountPatterns {
		match := re.FindStringSubmatch(clause)
		if match == nil {
			continue
		}
		hasClaim = true
		checked[re.String()]++
		if !accountClaims[re.String()](h, numbers(match[1:])) {
			t.Errorf("after event %d, the account says %q, want only true clauses", h.view.Events, clause)
		}
	}
	if !hasClaim {
		t.Errorf("after event %d, the account says %q, want a claim that checks it", h.view.Events, clause)
	}
}

func numbers(texts []string) (list []int) {
	for _, text := range texts {
		n, _ := strconv.Atoi(text) // the patterns only capture digits
		list = append(list, n)
	}
	return list
}
