package voice_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/facts"
)

// This file checks the captions of runs with one rule off.

// leadsAMinority checks that the server in the first submatch leads, but has no majority.
func leadsAMinority(p *player, m match) bool {
	s := p.server(m.server(1))
	return runsAndLeads(s) && !p.hasQuorum(s)
}

var recipeClaims = []claim{
	{name: "recipe's purpose", pattern: `To test the rule, [a-z][a-z', ]+`, holds: func(p *player, _ match) bool { return p.testedRule != "" }},
	{name: "recipe: cut off", pattern: `S# is cut off(?:. Now let the others commit entries without it| from the majority. Can it win an election)`,
		holds: func(p *player, m match) bool { return !p.hasQuorum(p.server(m.server(1))) }},
	{name: "recipe: lagging server", pattern: `S# lacks # committed entr(?:y|ies). Can it still win an election`,
		holds: func(p *player, m match) bool {
			missing := 0
			for index := raft.Index(1); index <= p.view.Stats.Committed; index++ {
				if !has(p.server(m.server(1)), &raft.Entry{Index: index, Term: p.view.Ledger.CommittedTerm(index)}) {
					missing++
				}
			}
			return missing == m.number(2)
		}},
	{name: "recipe: lost reply", pattern: `The next reply will be lost, so its client will have to retry`,
		holds: func(p *player, _ match) bool { return p.session.LosesReply() }},
	{name: "recipe: minority leader", pattern: `S# still leads, but is cut off from the majority. Can it commit an entry`, holds: leadsAMinority},
	{name: "recipe: old leader", pattern: `S# still leads its side. (?:Give it an entry that the new leader lacks|Change KEY on the other side)`, holds: leadsAMinority},
	{name: "recipe: conflict", pattern: `S# and the new leader, S#, differ at index #. Will (?:S#'s log be repaired|S# notice the conflict)`,
		holds: func(p *player, m match) bool {
			old, leader := p.server(m.server(1)), p.server(m.server(2))
			entry := old.Raft.Entry(m.index(3))
			return entry != nil && !has(leader, entry) && leading(leader) && leader.Raft.Term > old.Raft.Term
		}},
	{name: "recipe: old value", pattern: `S# still leads its side, but has an old value of KEY. What will C# read`,
		holds: func(p *player, m match) bool {
			old := p.server(m.server(1))
			value, _ := facts.ValueAt(old, m[2])
			return leadsAMinority(p, m) && string(value) != p.valueOf(m[2]) && old.KV.Applied < p.view.Leader().KV.Applied
		}},
}

var damageClaims = []claim{
	{name: "unelected leader", pattern: `S# moves to term #, but stays leader, although it wasn't elected in that term`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return leading(s) && int(s.Raft.Term) == m.number(2) && s.Raft.Vote != s.ID
		}},
	{name: "overwrite of a committed entry", pattern: `S# overwrites NOUN with the leader's entry, although it was committed`,
		happened: func(p *player, m match) bool {
			s, old := p.server(m.server(1)), p.subjectEntry(m[2])
			return old != nil && !has(s, old) && s.Raft.Last() >= old.Index && p.view.Ledger.CommittedTerm(old.Index) == old.Term
		}},
}

// reasonedClaims maps a rule to the claims that give it as their reason. Such a caption is misleading without the rule,
// even if the same event happens for another reason.
var reasonedClaims = map[string][]string{
	"step-down-on-higher-term": {"step-down for a later term"},
	"election-restriction":     {"lagging candidate"},
	"compare-last-terms":       {"lagging candidate"},
	"one-vote-per-term":        {"split vote"},
	"majority-to-win":          {"split vote", "rising terms"},
	"retry-election":           {"failed election", "rising terms"},
	"majority-to-commit":       {"append", "never commits", "leader under load"},
	"truncate-on-conflict":     {"overwrite", "removal of several"},
	"session-table":            {"skipped copy", "answered retry", "successful retry"},
	"check-quorum":             {"step-down without a quorum"},
	"pre-vote":                 {"pre-vote", "pre-vote after an election"},
	"leader-stickiness":        {"ignored vote request"},
}

// followRecipe performs the actions of the caption's button, if it has one.
func (p *player) followRecipe() {
	if p.sentence.Next != voice.PressButton {
		return
	}
	for _, a := range p.sentence.Button.Actions {
		if do, ok := a.(script.Do); ok && do.Op.Kind == kv.Append {
			do.Op.Value = "Z"
			a = do
		}
		p.do(a.String())
	}
}

// actAsAStudent takes the actions that free play's buttons offer, which meet the basic rules far more often than
// randomActions does.
func (p *player) actAsAStudent(r *rand.Rand, step int) {
	leader := raft.ID(1)
	if s := p.view.Leader(); s != nil {
		leader = s.ID
	}
	sides := [2]string{"c1", "c2 c3"}
	for i := range raft.ID(5) {
		side := min(i/2, 1)
		sides[side] += fmt.Sprint(" s", int((leader+i-1)%5+1))
	}

	fire := fmt.Sprintf("fire 3 x from %c", 'A'+step)
	choices := []string{fire, fire, "lose reply", "crash leader", "restart all", fmt.Sprint("timeout s", 1+r.IntN(5))}
	if len(p.view.Network.Cuts) > 0 {
		choices = append(choices, "heal", "heal")
	} else {
		partition := "partition " + sides[0] + " | " + sides[1]
		choices = append(choices, partition, partition, partition)
	}
	p.try(choices[r.IntN(len(choices))])
}

// rareSeeds lists runs with an event that few others have, such as a win with a vote from an earlier term.
var rareSeeds = map[string][]uint64{
	"election-restriction":       {2, 16},
	"votes-count-for-their-term": {15, 21},
	"truncate-only-on-conflict":  {9},
	"match-only-what-was-sent":   {2},
	"session-table":              {3},
}

func TestCaptionsAreTrueWithEachRuleOff(t *testing.T) {
	code := builtin.Code()
	for i, off := range code.Rules() {
		seeds := slices.Clone(rareSeeds[off.Name])
		if isSampled := i%8 == 0 || reasonedClaims[off.Name] != nil; isSampled || slow.On() {
			seeds = append(seeds, []uint64{0, 1}[:slow.Count(1, 2)]...)
		}
		for _, seed := range seeds {
			t.Run(fmt.Sprint(off.Name, "/seed ", seed), func(t *testing.T) { playWithout(t, off, seed, uint64(i)) })
		}
	}
}

// playWithout plays a run with random actions and one rule off. stream selects the actions, along with seed.
func playWithout(t *testing.T, off raft.Rule, seed, stream uint64) {
	r := rand.New(rand.NewPCG(seed, stream))
	header := fmt.Sprintf("seed %d\nclients 3\nlatency 8ms..16ms\n", seed)
	without := []string{"pre-vote", "leader-stickiness", "check-quorum"}
	if seed%4 == 3 || slices.Contains(without, off.Name) {
		without = nil
		header += "snapshot 100\n"
	}
	p := newPlayer(t, header+script.Without{Rules: append(without, off.Name)}.String()+"\n")
	if off.Kind == raft.Safety {
		p.testedRule = off.Name
	}

	p.play(500*time.Millisecond, 10*time.Millisecond)
	for step := range 12 {
		if seed%2 == 0 {
			p.actAsAStudent(r, step)
		} else {
			p.actAtRandom(r, 5, step)
		}
		p.play(time.Duration(100+r.IntN(600))*time.Millisecond, []time.Duration{0, 3 * time.Millisecond, 10 * time.Millisecond}[r.IntN(3)])
		p.followRecipe()
	}

	for _, name := range reasonedClaims[off.Name] {
		if !slices.ContainsFunc(claims, func(c claim) bool { return c.name == name }) {
			t.Fatalf("reasonedClaims lists %q, want the name of a claim", name)
		}
		if p.used[name] > 0 {
			p.fail("got a caption of the kind %q, want none, because its reason is the rule that is off", name)
		}
	}
}

func TestWithoutTheStepDownALeaderIsSaidToFollowAnother(t *testing.T) {
	p := newPlayer(t, "without pre-vote leader-stickiness check-quorum step-down-on-higher-term\n")
	p.do("timeout s4; 200ms; isolate s4; 1s")
	leader := p.view.Leader().ID
	p.do("heal")
	for _, s := range p.view.Servers { // so that S4 hears from the leader first
		if s.ID != 4 {
			p.do(fmt.Sprint("cut s4 -> s", int(s.ID)))
		}
	}
	p.play(200*time.Millisecond, 0)
	p.expectSaid(fmt.Sprintf("S4 gets a message from another leader, S%d, and follows it.", leader))
}

func TestWithoutTheStepDownALeaderIsSaidToStay(t *testing.T) {
	p := newPlayer(t, "without pre-vote leader-stickiness check-quorum step-down-on-higher-term\n")
	p.do("timeout s4; 100ms; timeout s1")
	p.play(100*time.Millisecond, 0)
	p.expectSaid("S4 moves to term 2, but stays leader")
}

func TestAWinWithoutAMajorityIsNotBlamedOnTwoLeaders(t *testing.T) {
	p := newPlayer(t, "without pre-vote leader-stickiness check-quorum majority-to-win\n")
	p.do("partition s1 s2 | s3 s4 s5; timeout s1; 100ms")
	p.expectSaid("S1 acted as leader without being elected. A leader needs the votes of a majority.")
}
