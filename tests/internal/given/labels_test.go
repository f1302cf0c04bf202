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

// The rule: the example of a "yes" ends with the logs, and with each labelled server as the leader of its term.
func TestTheExampleEndsWithTheLabelledLeaders(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 4))
	decisions := map[cluster.Decision]int{}
	for range slow.Count(60, 3000) {
		text, leaders := labelledLogs(random)
		sc := parse(t, text)
		a, err := cluster.Possible(builtin.Code(), sc)
		if err != nil || (a.Decision == cluster.Yes) != (a.Demo != nil) {
			t.Fatalf("%sgot the answer %v (error %v), want an example exactly if it is yes", text, &a, err)
		}
		decisions[a.Decision]++
		if a.Demo == nil {
			continue
		}
		s := play(t, builtin.Code(), a.Demo.Scenario)
		for id, term := range leaders {
			leads, _ := s.Holds(script.Fact{Kind: script.FactLeads, Server: id})
			if !leads || !strings.Contains(a.Reason, fmt.Sprintf("S%d wins term %d ", id, term)) {
				t.Fatalf("%swant S%d to win term %d and lead; it leads: %t, and the reason is: %s", text, id, term, leads, a.Reason)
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
		t.Errorf("got the decisions %v, want both yes and no", decisions)
	}
}

func TestAnnotationsInPastedLogsAffectTheAnswerOrGetARemark(t *testing.T) {
	const behind = "S1: 1\nS2: 1 2\nS3: 1 2\n"
	for _, c := range []struct {
		text string
		want cluster.Decision
		says string
	}{
		{"S1: 1 1\nS2 (leader, term 2): 1 2\nS3: 1 2", cluster.Yes, "S2 wins term 2"},
		{"S1: 1 1\nS2: 1 1\nS3 (leader, term 2): 1 1", cluster.Yes, "if S1 and S2 are in term 2"},
		{"S1: 1 1\nS2: 1 1\nS3 (leader, term 2): 1 1", cluster.Yes, "S3 has not changed any log yet"},
		{"S1 (leader, term 3): 1\nS2: 1 2\nS3: 1 2\ncommitted 2", cluster.No, "lacks a committed entry"},
		{"S1 is the leader for term 3.\n" + behind, cluster.No, "impossible that S1 leads term 3"},
		{behind + "The leader of term 3 is server 1", cluster.No, "Line 4 is read as part of S1's label"},
		{"S1 leads T3\n" + behind, cluster.No, "impossible that S1 leads term 3"},
		{"S1 (leader in T3): 1\nS2: 1 2\nS3: 1 2", cluster.No, "impossible that S1 leads term 3"},
		{"Leader in T3: 1\n(a) 1 2\n(b) 1 2", cluster.No, "impossible that S1 leads term 3"},
		{"Suppose that S1 has just been elected.\n" + behind, cluster.Yes, `answer ignores "Suppose that S1`},
		{"S2 has crashed.\n" + behind, cluster.Yes, "begins with `crash s2`"},
		{"S1: 1(x=1) 1(x=2)\nS2: 1(x=1) 1(x=3)\nS3: 1(x=1)", cluster.No, `At index 2, in term 1, S1 has "x=2" and S2 has "x=3"`},
		{"servers 3\nS1: 1 (y←1) 1 (x←2)\nS2: 1 (y←2)\nS3: 1", cluster.No, "At index 1"},
		{"S1: 1(x=1) 1(x=2)\nS2: 1(x ← 1) 2(x=3)\nS3: 1(x=1)", cluster.Yes, "Ignored"},
		{"S1: 1(add) 1(mov)\nS2: 1(add) 1(jmp)\nS3: 1(add)", cluster.Yes, "If these are commands, Raft cannot produce the logs"},
		{"S1: 1 1 2*\nS2: 1 1\nS3: 1", cluster.Yes, "A * beside an entry is ignored"},
		{"servers 3\nS1: 1 **1**\nS2: 1 1\nS3: 1", cluster.Yes, "A * beside an entry is ignored"},
	} {
		sc := parse(t, c.text)
		a, err := cluster.Possible(builtin.Code(), sc)
		said := a.Reason + " " + strings.Join(sc.Remarks(), " ")
		expect.Equal(t, fmt.Sprintf("%q: error", c.text), err, nil)
		expect.Equal(t, fmt.Sprintf("%q: decision", c.text), a.Decision, c.want)
		expect.Contains(t, fmt.Sprintf("%q: reason and remarks", c.text), said, c.says)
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
	if expect.Len(t, "steps that the label adds", sc.Steps, 1) {
		expect.Equal(t, "the step that the label adds", sc.Steps[0].Action.String(), "crash s1")
	}
	pasted, err := script.ReadLogs(rows)
	if err != nil {
		t.Fatalf("reading the pasted logs %q: %v", rows, err)
	}
	expect.Contains(t, "the remarks on pasted logs", strings.Join(pasted.Remarks, " "), "doesn't crash S1")
	expect.Contains(t, "the remarks on a file with steps", strings.Join(parse(t, rows+"at 1s heal").Remarks(), " "), "doesn't crash S1")
}
