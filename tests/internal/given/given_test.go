package given

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

func open(t *testing.T, code cluster.Code, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with %+v: %v", sc.Config, err)
	}
	return s
}

func play(t *testing.T, code cluster.Code, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s := open(t, code, sc)
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	return s
}

// header returns the header lines for logs such as "112/11/1".
func header(rows string) string {
	text := fmt.Sprintln("servers", strings.Count(rows, "/")+1)
	for i, row := range strings.Split(rows, "/") {
		text += fmt.Sprintf("log s%d %s\n", i+1, strings.Join(strings.Split(row, ""), " "))
	}
	return text
}

func TestContradictionsNameTheRuleAndTheCells(t *testing.T) {
	for _, c := range []struct{ rows, more, says, cells string }{
		{"132/1/1", "", "Terms never decrease", "[{s1 2} {s1 3}]"},
		{"13/1/1", "term s1 2", "current term is only 2", "[{s1 2}]"},
		{"113/123/1", "", "Log Matching", "[{s2 2} {s2 3} {s1 2} {s1 3}]"},
		{"12/112/1", "", "Election Safety", "[{s2 3} {s1 2}]"},
		{"12/1/1", "term s2 1\nterm s3 1", "only S1 reached term 2", "[{s1 2}]"},
		{"11/11/12", "", "possible if the current terms are 3", "[{s3 2} {s1 2} {s2 2}]"},
		{"12/12/12/1/13", "", "Election restriction", "[{s5 2} {s1 2} {s2 2} {s3 2}]"},
		{"11/11/12", "term s1 3\nterm s2 3", "", ""},
		{"124/12/12/1/13", "committed 1", "", ""}, // Figure 8 (c)
		{"124/12/12/1/13", "committed 2", "S5 doesn't have it, and can win", "[{s1 2} {s2 2} {s3 2} {s5 2}]"},
		{"124/124/124/1/13", "committed 2", "", ""}, // Figure 8 (e)
		{"1225/124/13", "term s2 6\nterm s3 6\ncommitted 2", "No leader can have committed", "[{s1 2} {s2 2} {s3 2}]"},
		{"11/1/1", "committed 2", "no entry at that index is on 2 of the 3", "[{s1 2}]"},
		{"1/1/1", "committed 2", "no log is that long", "[]"},
	} {
		cfg := parse(t, header(c.rows)+c.more).Config
		got := cfg.Given.Contradiction(cfg.Servers)
		if (got == nil) != (c.says == "") || got != nil && (!strings.Contains(got.String(), c.says) || fmt.Sprint(got.Cells) != c.cells) {
			t.Errorf("logs %s with %q: got the contradiction %#v, want %q (empty for none) at the cells %s", c.rows, c.more, got, c.says, c.cells)
		}
	}
}

func TestSampleOfFigure7RunsWithAnyRaftAndSaves(t *testing.T) {
	text, err := os.ReadFile("../../../netsim/cluster/testdata/format4-given.txt")
	if err != nil {
		t.Fatal(err)
	}
	other := builtin.Code()
	other.Raft = secondnode.Implementation()
	for _, code := range []cluster.Code{builtin.Code(), other} {
		s := play(t, code, parse(t, string(text)))
		var view cluster.View
		s.View(&view)
		if v := s.Final(); !v.OK() || v.Linearizable != check.Yes {
			t.Errorf("%s: got %+v, want a linearizable run without violations", code.Raft.Name, v)
		}
		if got, want := string(view.Clients[0].Last.Value), "1 1 1 4 4 5 5 6 6 "; !strings.HasPrefix(got, want) {
			t.Errorf("%s: the Get returns %q, want %q at its start", code.Raft.Name, got, want)
		}
		var saved strings.Builder
		if _, err := s.Scenario().WriteTo(&saved); err != nil {
			t.Fatalf("%s: saving the run: %v", code.Raft.Name, err)
		}
		if want := `"needs raftarium format 4"`; !strings.HasPrefix(saved.String(), want) {
			t.Errorf("want %s at the start of the saved file, got:\n%s", want, &saved)
		}
		expect.Equal(t, code.Raft.Name+": the saved file's digest", play(t, code, parse(t, saved.String())).Digest(), s.Digest())
	}
}

func TestOverwriteIsAViolationOnlyForCommittedEntries(t *testing.T) {
	for committed, ok := range []bool{true, true, false} {
		text := header("11/11/1") + fmt.Sprintf("committed %d\nfor 1s\nworkload none\nwithout election-restriction pre-vote\nat 0s timeout s3\n", committed)
		s := play(t, builtin.Code(), parse(t, text))
		if v := s.Final(); v.OK() != ok {
			t.Errorf("entry 2 is overwritten with commit index %d: got OK() = %t, want %t; verdict: %+v", committed, v.OK(), ok, v)
		}
		expect.Equal(t, fmt.Sprintf("committed %d: S1's term at index 2", committed), s.Judge().TermAt(1, 2), 2)
	}
}

func TestReachableStatesAreAccepted(t *testing.T) {
	code, states := builtin.Code(), map[string]bool{}
	for seed := range uint64(slow.Count(2, 100)) {
		o := hunt.Default(code)
		o.Servers, o.Clients, o.Features = []int{3, 5, 3, 5, 2, 4, 7}[seed%7], 1, nil
		sc := hunt.Scenario(o, seed)
		s, random := open(t, code, sc), rand.New(rand.NewPCG(seed, 1))
		var view cluster.View
		for s.Now().Duration() < sc.Config.For && s.Stats().Committed < 40 && s.Step() {
			// Further elections and crashes make logs diverge. A refused action does no harm.
			if seed%2 == 1 && random.IntN(3*o.Servers) == 0 {
				verb := []string{"timeout", "timeout", "crash", "restart", "restart", "restart"}[random.IntN(6)]
				_, _ = s.Do(fmt.Sprintf("%s s%d", verb, 1+random.IntN(o.Servers)))
			}
			s.View(&view)
			g := script.Given{Terms: map[raft.ID]raft.Term{}, Committed: view.Stats.Committed}
			for i := range view.Servers {
				st := &view.Servers[i].Raft
				g.Logs, g.Terms[raft.ID(i+1)] = append(g.Logs, nil), st.Term
				for _, e := range st.Log {
					g.Logs[i] = append(g.Logs[i], e.Term)
				}
			}
			if text := g.String(); !states[text] {
				states[text] = true
				if c := g.Contradiction(len(g.Logs)); c != nil {
					t.Fatalf("seed %d, event %d: a reached state is called impossible: %v\n%s", seed, s.Events(), c, text)
				}
			}
		}
	}
	t.Logf("%d different states", len(states))
}

// randomLogs returns short logs in which the leader of each term extends a prefix of some log.
func randomLogs(random *rand.Rand, n int) script.Given {
	g := script.Given{Logs: make([][]raft.Term, n), Terms: map[raft.ID]raft.Term{}, Committed: raft.Index(random.IntN(4))}
	for term := raft.Term(1); term <= 4; term++ {
		log := append([]raft.Term{}, g.Logs[random.IntN(n)]...)
		log = append(log, term, term)
		for range 1 + random.IntN(n) {
			g.Logs[random.IntN(n)] = log[:len(log)-random.IntN(3)]
		}
	}
	g.Terms[1] = raft.Term(2 + random.IntN(4))
	return g
}

func TestAcceptedLogsCauseNoViolation(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for runs := 0; runs < slow.Count(60, 1500); {
		sc := parse(t, "clients 2\nkeys 1\nloss 5%\nwithout pre-vote\nat 0s timeout s1\nat 0s get c1 x\nat 20ms crash leader\nat 400ms restart all\nat 600ms get c2 x")
		c := &sc.Config
		c.Servers, c.Seed, c.For = 3+random.IntN(3), random.Uint64(), time.Second
		c.Reads, c.Snapshot, c.Sessions = kv.Reads(random.IntN(2)), 100*random.IntN(2), 4*random.IntN(2)
		if c.Given = randomLogs(random, c.Servers); c.Given.Contradiction(c.Servers) != nil {
			continue
		}
		runs++
		if v := play(t, builtin.Code(), sc).Final(); !v.OK() || v.Linearizable != check.Yes {
			t.Fatalf("with %+v\ngot %+v, want a linearizable run without violations", c, v)
		}
	}
}
