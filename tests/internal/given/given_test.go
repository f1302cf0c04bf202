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
	for _, c := range []struct{ name, rows, more, says, cells string }{
		{"decreasing terms", "132/1/1", "", "Terms never decrease", "[{s1 2} {s1 3}]"},
		{"entry beyond the current term", "13/1/1", "term s1 2", "current term is only 2", "[{s1 2}]"},
		{"same entry after different prefixes", "113/123/1", "", "Log Matching", "[{s2 2} {s2 3} {s1 2} {s1 3}]"},
		{"two leaders of a term", "12/112/1", "", "Election Safety", "[{s2 3} {s1 2}]"},
		{"term without a majority", "12/1/1", "term s2 1\nterm s3 1", "only S1 reached term 2", "[{s1 2}]"},
		{"current terms too low", "11/11/12", "", "possible if the current terms are 3", "[{s3 2} {s1 2} {s2 2}]"},
		{"leader with an outdated log", "12/12/12/1/13", "", "Election restriction", "[{s5 2} {s1 2} {s2 2} {s3 2}]"},
		{"current terms high enough", "11/11/12", "term s1 3\nterm s2 3", "", ""},
		{"Figure 8 (c), entry 1 committed", "124/12/12/1/13", "committed 1", "", ""},
		{"Figure 8 (c), entry 2 committed", "124/12/12/1/13", "committed 2", "S5 doesn't have it, and can win", "[{s1 2} {s2 2} {s3 2} {s5 2}]"},
		{"Figure 8 (e)", "124/124/124/1/13", "committed 2", "", ""},
		{"commit that no leader made", "1225/124/13", "term s2 6\nterm s3 6\ncommitted 2", "No leader can have committed", "[{s1 2} {s2 2} {s3 2}]"},
		{"commit without a majority", "11/1/1", "committed 2", "no entry at that index is on 2 of the 3", "[{s1 2}]"},
		{"commit beyond all logs", "1/1/1", "committed 2", "no log is that long", "[]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			cfg := parse(t, header(c.rows)+c.more).Config
			got := cfg.Given.Contradiction(cfg.Servers)
			switch {
			case got == nil && c.says != "":
				t.Errorf("got no contradiction, want one that says %q for:\n%s", c.says, cfg.Given)
			case got != nil && c.says == "":
				t.Errorf("got the contradiction %q, want none for:\n%s", got, cfg.Given)
			case got != nil:
				expect.Contains(t, "the contradiction", got.String(), c.says)
				expect.Equal(t, "the blamed entries, as {server index}", fmt.Sprint(got.Cells), c.cells)
			}
		})
	}
}

func TestSampleOfFigure7RunsWithAnyRaftAndSaves(t *testing.T) {
	text, err := os.ReadFile("../../../netsim/cluster/testdata/format4-given.txt")
	if err != nil {
		t.Fatalf("reading the sample of Figure 7: %v", err)
	}
	other := builtin.Code()
	other.Raft = secondnode.Implementation()
	for _, code := range []cluster.Code{builtin.Code(), other} {
		t.Run(code.Raft.Name, func(t *testing.T) {
			s := play(t, code, parse(t, string(text)))
			var view cluster.View
			s.View(&view)
			v := s.Final()
			if !v.OK() {
				t.Errorf("got the violations %+v, want none", v.Violations)
			}
			expect.Equal(t, "the verdict on linearizability", v.Linearizable, check.Yes)
			if got, want := string(view.Clients[0].Last.Value), "1 1 1 4 4 5 5 6 6 "; !strings.HasPrefix(got, want) {
				t.Errorf("C1's Get returns %q, want it to start with the given entries' terms, %q", got, want)
			}
			var saved strings.Builder
			if _, err := s.Scenario().WriteTo(&saved); err != nil {
				t.Fatalf("saving the run: %v", err)
			}
			if want := `"needs raftarium format 4"`; !strings.HasPrefix(saved.String(), want) {
				t.Errorf("want %s at the start of the saved file, got:\n%s", want, &saved)
			}
			expect.Equal(t, "the saved file's digest, which must be the original run's", play(t, code, parse(t, saved.String())).Digest(), s.Digest())
		})
	}
}

func TestOverwriteIsAViolationOnlyForCommittedEntries(t *testing.T) {
	for committed, ok := range []bool{true, true, false} {
		t.Run(fmt.Sprint("commit index ", committed), func(t *testing.T) {
			text := header("11/11/1") + fmt.Sprintf("committed %d\nfor 1s\nworkload none\nwithout election-restriction pre-vote\nat 0s timeout s3\n", committed)
			s := play(t, builtin.Code(), parse(t, text))
			if v := s.Final(); ok && !v.OK() {
				t.Errorf("overwriting the uncommitted entry 2 gives the violations %+v, want none", v.Violations)
			} else if !ok && v.OK() {
				t.Error("overwriting the committed entry 2 gives no violation, want one")
			}
			expect.Equal(t, "the term of S1's entry 2, which S3 should overwrite", s.Judge().TermAt(1, 2), 2)
		})
	}
}

func TestReachableStatesAreAccepted(t *testing.T) {
	code, states := builtin.Code(), map[string]bool{}
	for seed := range uint64(slow.Count(2, 14)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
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
						t.Fatalf("event %d: got the contradiction %q, want none for logs that a real run reached:\n%s", s.Events(), c, text)
					}
				}
			}
		})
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
	for runs := 0; runs < slow.Count(60, 400); {
		sc := parse(t, "clients 2\nkeys 1\nloss 5%\nwithout pre-vote\nat 0s timeout s1\nat 0s get c1 x\nat 20ms crash leader\nat 400ms restart all\nat 600ms get c2 x")
		c := &sc.Config
		c.Servers, c.Seed, c.For = 3+random.IntN(3), random.Uint64(), time.Second
		c.Reads, c.Snapshot, c.Sessions = kv.Reads(random.IntN(2)), 100*random.IntN(2), 4*random.IntN(2)
		if c.Given = randomLogs(random, c.Servers); c.Given.Contradiction(c.Servers) != nil {
			continue
		}
		runs++
		if v := play(t, builtin.Code(), sc).Final(); !v.OK() {
			t.Fatalf("got the violations %+v, want none from the logs\n%ssettings: %+v", v.Violations, c.Given, c)
		} else if v.Linearizable != check.Yes {
			t.Fatalf("the verdict on linearizability is %s, want yes from the logs\n%ssettings: %+v", v.Linearizable, c.Given, c)
		}
	}
}
