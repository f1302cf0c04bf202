package voice_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// breachClaims cover the rules that the user has switched off, and the mistakes that precede two leaders.
var breachClaims = []claim{
	{name: "rules off", pattern: `Rules off: ([a-z-]+(?:, [a-z-]+)+)`,
		holds: func(p *player, m match) bool {
			listed := strings.Split(m[1], ", ")
			slices.Sort(listed)
			return slices.Equal(listed, p.rulesSwitchedOff())
		}},
	{name: "number of rules off", pattern: `# rules are switched off`,
		holds: func(p *player, m match) bool { return len(p.rulesSwitchedOff()) == m.number(1) }},
	{name: "double vote", pattern: `S# voted twice in term #(?:. A term allows one leader, and one vote per server)?`, obstacle: true, quoted: true,
		holds: func(p *player, m match) bool {
			isThatVote := func(v string) bool {
				return strings.HasPrefix(v, "S"+m[1]+" voted for ") && strings.Contains(v, " in term "+m[2]+" after already voting")
			}
			return slices.ContainsFunc(p.violationTexts(), isThatVote) && !p.hasTwoLeadersOfOneTerm()
		}},
	{name: "leader without votes", pattern: `S# acted as leader without being elected(?:. A leader needs the votes of a majority)?`, obstacle: true, quoted: true,
		holds: func(p *player, m match) bool {
			lacksVotes := func(v string) bool {
				return strings.HasPrefix(v, "S"+m[1]+" sent AppendEntries") && strings.Contains(v, "fewer than a majority")
			}
			return slices.ContainsFunc(p.violationTexts(), lacksVotes) && !p.hasTwoLeadersOfOneTerm()
		}},
}

// rulesSwitchedOff returns the rules that are off because of an action, in alphabetical order.
func (p *player) rulesSwitchedOff() (off []string) {
	for _, name := range p.view.Without {
		for _, step := range p.session.Performed() {
			if a, ok := step.Action.(script.Without); ok && slices.Contains(a.Rules, name) {
				off = append(off, name)
				break
			}
		}
	}
	slices.Sort(off)
	return off
}

func (p *player) violationTexts() (texts []string) {
	for _, v := range p.view.Verdict.Violations {
		texts = append(texts, v.Text)
	}
	return texts
}

func (p *player) hasTwoLeadersOfOneTerm() bool {
	isLed := map[raft.Term]bool{}
	for i := range p.view.Servers {
		if s := &p.view.Servers[i]; leading(s) {
			if isLed[s.Raft.Term] {
				return true
			}
			isLed[s.Raft.Term] = true
		}
	}
	return false
}

func TestTheCaptionListsEveryRuleThatTheUserSwitchedOff(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s1; 200ms; without fast-backup; 10ms; without one-vote-per-term; 10ms; with fast-backup; 10ms; without session-table")
	p.expectSaid("Rules off: one-vote-per-term, session-table.")

	p.do("without election-restriction append-consistency-check truncate-on-conflict")
	p.expectSaid("5 rules are switched off.")
}

func TestTheCaptionNamesElectionSafetyOnlyOnceATermHasTwoLeaders(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("timeout s4; 200ms; without one-vote-per-term; timeout s1 s2")
	p.play(100*time.Millisecond, 0)
	p.expectClaim("double vote")
	p.expectSaid("This run violates the property “election safety”")

	p = newPlayer(t, figure2)
	p.do("timeout s4; 200ms; without majority-to-win; partition s4 s5 | s1 s2 s3; timeout s5")
	p.play(100*time.Millisecond, 0)
	p.expectClaim("leader without votes")
}
