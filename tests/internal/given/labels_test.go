package given

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// labelledLogs returns the rows of random logs, and the terms of the one or two servers with the label "leader".
func labelledLogs(random *rand.Rand) (text string, leaders map[raft.ID]raft.Term) {
	const servers = 3
	g := randomLogs(random, servers)
	leaders = map[raft.ID]raft.Term{}
	for range 1 + random.IntN(2) {
		id := raft.ID(1 + random.IntN(servers))
		leaders[id] = slices.Max(append([]raft.Term{1}, g.Log(id)...)) + raft.Term(random.IntN(3))
	}
	for _, id := range script.FirstServers(servers) {
		text += fmt.Sprintf("S%d", id)
		if term, leads := leaders[id]; leads {
			text += fmt.Sprintf(" (leader, term %d)", term)
		}
		text += fmt.Sprintf(": %d\n", g.Log(id))
	}
	return text, leaders
}

// askPossible asks whether Raft can produce the logs of a scenario, which text shows. It checks that
// the answer has an example if and only if it is "yes".
func askPossible(t *testing.T, sc *script.Scenario, text string) cluster.Answer {
	t.Helper()
	a, err := cluster.Possible(builtin.Code(), sc)
	switch {
	case err != nil:
		t.Fatalf("%sasking whether these logs are possible: %v", text, err)
	case a.Decision == cluster.Yes && a.Demo == nil:
		t.Fatalf("%sthe answer %q has no example run, want one for every yes", text, &a)
	case a.Decision != cluster.Yes && a.Demo != nil:
		t.Fatalf("%sthe answer %q has an example run, want one only for a yes", text, &a)
	}
	return a
}

// The rule: the example of a "yes" ends with the logs, and with each labelled server as the leader of its term.
func TestTheExampleEndsWithTheLabelledLeaders(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 4))
	decisions := map[cluster.Decision]int{}
	for range slow.Count(60, 750) {
		text, leaders := labelledLogs(random)
		sc := parse(t, text)
		a := askPossible(t, sc, text)
		decisions[a.Decision]++
		if a.Demo == nil {
			continue
		}
		s := play(t, builtin.Code(), a.Demo.Scenario)
		for id, term := range leaders {
			if leads, actual := s.Holds(script.Fact{Kind: script.FactLeads, Server: id}); !leads {
				t.Fatalf("%swant S%d to lead at the end of the example, but %s", text, id, actual)
			}
			if want := fmt.Sprintf("S%d wins term %d ", id, term); !strings.Contains(a.Reason, want) {
				t.Fatalf("%sgot the reason %q, want %q in it", text, a.Reason, want)
			}
		}
		for _, id := range script.FirstServers(sc.Config.Servers) {
			if same, actual := s.Holds(script.Fact{Kind: script.FactLog, Server: id, Terms: sc.Config.Given.Log(id)}); !same {
				t.Fatalf("%swant the example to end with S%d's given log, but %s", text, id, actual)
			}
		}
	}
	t.Log(decisions)
	if decisions[cluster.Yes] == 0 || decisions[cluster.No] == 0 {
		t.Errorf("the random logs got the answers %v, want both yes and no tested", decisions)
	}
}

func TestAnnotationsInPastedLogsAffectTheAnswer(t *testing.T) {
	const behind = "S1: 1\nS2: 1 2\nS3: 1 2\n"
	for _, c := range []struct {
		name, text string
		want       cluster.Decision
		says       string
	}{
		{"leader label", "S1: 1 1\nS2 (leader, term 2): 1 2\nS3: 1 2", cluster.Yes, "S2 wins term 2"},
		{"leader needs voters in its term", "S1: 1 1\nS2: 1 1\nS3 (leader, term 2): 1 1", cluster.Yes, "if S1 and S2 are in term 2"},
		{"leader without own entries", "S1: 1 1\nS2: 1 1\nS3 (leader, term 2): 1 1", cluster.Yes, "It has not changed any log yet"},
		{"leader lacks a committed entry", "S1 (leader, term 3): 1\nS2: 1 2\nS3: 1 2\ncommitted 2", cluster.No, "lacks a committed entry"},
		{"leader named above the logs", "S1 is the leader for term 3.\n" + behind, cluster.No, "impossible that S1 leads term 3"},
		{"leader named below the logs", behind + "The leader of term 3 is server 1", cluster.No, "Line 4 is read as part of S1's label"},
		{"T3 in a sentence", "S1 is the leader for T3\n" + behind, cluster.No, "impossible that S1 leads term 3"},
		{"T3 in a label", "S1 (leader in T3): 1\nS2: 1 2\nS3: 1 2", cluster.No, "impossible that S1 leads term 3"},
		{"leader's row without a server", "Leader in T3: 1\n(a) 1 2\n(b) 1 2", cluster.No, "impossible that S1 leads term 3"},
		{"crash in a sentence", "S2 has crashed.\n" + behind, cluster.Yes, "begins with `crash s2`"},
		{"conflicting commands", "S1: 1(x=1) 1(x=2)\nS2: 1(x=1) 1(x=3)\nS3: 1(x=1)", cluster.No, `At index 2, in term 1, S1 has "x=2" and S2 has "x=3"`},
		{"conflicting commands with arrows", "servers 3\nS1: 1 (y←1) 1 (x←2)\nS2: 1 (y←2)\nS3: 1", cluster.No, "At index 1"},
		{"consistent commands", "S1: 1(x=1) 1(x=2)\nS2: 1(x ← 1) 2(x=3)\nS3: 1(x=1)", cluster.Yes, "are possible"},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := parse(t, c.text)
			a, err := cluster.Possible(builtin.Code(), sc)
			if err != nil {
				t.Fatalf("asking whether %q is possible: %v", c.text, err)
			}
			said := a.Reason + " " + strings.Join(sc.Warnings(), " ")
			expect.Equal(t, fmt.Sprintf("whether %q is possible", c.text), a.Decision, c.want)
			expect.Contains(t, fmt.Sprintf("the reason and remarks for %q", c.text), said, c.says)
		})
	}
}

func TestACrashedLabelStopsItsServerOrGetsARemark(t *testing.T) {
	const rows = "S1 (crashed): 1 1\nS2: 1 1\nS3: 1\n"
	sc := parse(t, rows)
	sc.Config.For /= 100
	s := play(t, builtin.Code(), sc)
	if leads, actual := s.Holds(script.Fact{Kind: script.FactLeads, Server: 2}); !leads {
		t.Errorf("want S2 to lead in place of the crashed S1, but %s", actual)
	}
	if expect.Len(t, "steps that the label (crashed) adds", sc.Steps, 1) {
		expect.Equal(t, "the step that the label (crashed) adds", sc.Steps[0].Action.String(), "crash s1")
	}
	expect.DeepEqual(t, "the crashed servers in the premises", sc.Premises().Down, []raft.ID{1})
	expect.Contains(t, "the remarks on a file with steps", strings.Join(parse(t, rows+"at 1s heal").Warnings(), " "), "doesn't crash S1")
}
