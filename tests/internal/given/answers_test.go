package given

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/practice"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

var code = builtin.Code()

func parse(t testing.TB, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	return sc
}

func start(t testing.TB, sc *script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with %+v: %v", sc.Config, err)
	}
	return s
}

func fact(t testing.TB, text string) script.Fact {
	t.Helper()
	a, err := script.ParseAction("expect " + text)
	if err != nil {
		t.Fatalf("parsing the fact %q: %v", text, err)
	}
	return a.(script.Expect).Fact
}

// tally counts answers by question and decision.
type tally map[string]int

func (c tally) ask(t testing.TB, s *cluster.Session, f script.Fact) cluster.Answer {
	t.Helper()
	a, err := s.Answer(f)
	if err != nil {
		t.Fatalf("seed %d, event %d: asking about %q: %v", s.Config().Seed, s.Events(), f, err)
	}
	question := "win "
	if f.Kind == script.FactSafe {
		question = "lose "
	}
	c[question+string(a.Decision)]++
	c["all"]++
	return a
}

func (c tally) mostlyDecided(t *testing.T, percent int) {
	t.Helper()
	if undecided := c["win not decided"] + c["lose not decided"]; 100*undecided > percent*c["all"] {
		t.Errorf("%d of %d answers are not decided, want at most %d%%", undecided, c["all"], percent)
	}
	for _, answer := range []string{"yes", "no"} {
		if c["lose "+answer] == 0 {
			t.Errorf(`"can the entry be lost?" never got the answer %q, want both answers tested; answers by kind: %v`, answer, c)
		}
	}
}

// replay plays a scenario from its saved file, and checks that it shows the answer about a fact.
func replay(t *testing.T, sc *script.Scenario, d *cluster.Demo, f script.Fact) {
	t.Helper()
	var file strings.Builder
	_, err := sc.WriteTo(&file)
	if err != nil {
		t.Fatalf("saving the demonstration %q: %v", d.Title, err)
	}
	s := start(t, parse(t, file.String()))
	for s.Events() < d.Stops[len(d.Stops)-1].Event && s.Step() {
	}
	// A server that stays down or cut off may keep the entry, if a later term has committed an entry up to its index.
	superseded := false
	for i := range raft.Index(f.N) {
		superseded = superseded || s.Judge().CommittedTerm(i+1) > f.Term
	}
	if f.Kind != script.FactSafe && s.Glance(f.Server).Role != raft.Leader {
		t.Fatalf("the demonstration %q ends with %v as %v, want it to lead:\n%s", d.Title, f.Server, s.Glance(f.Server).Role, &file)
	}
	for _, id := range script.FirstServers(sc.Config.Servers) {
		if f.Kind == script.FactSafe && !s.Glance(id).Away {
			term, _ := s.OnDisk(id, raft.Index(f.N))
			mayKeep := (!s.Glance(id).Up || len(s.Cuts()) > 0) && superseded
			if term == f.Term && !mayKeep {
				t.Fatalf("the demonstration %q leaves entry %d of term %d on %v's disk, want it lost:\n%s", d.Title, f.N, f.Term, id, &file)
			}
			if s.Judge().CommittedTerm(raft.Index(f.N)) == f.Term {
				t.Fatalf("the demonstration %q commits entry %d of term %d, want it lost:\n%s", d.Title, f.N, f.Term, &file)
			}
		}
	}
	if s.Digest() != d.Digest {
		t.Fatalf("the demonstration %q replays from its file with the digest %x, want the original run's %x:\n%s", d.Title, s.Digest(), d.Digest, &file)
	}
}

const (
	figure7 = "servers 7\nlog s1 1 1 1 4 4 5 5 6 6 6\nlog s2 1 1 1 4 4 5 5 6 6\nlog s3 1 1 1 4\nlog s4 1 1 1 4 4 5 5 6 6 6 6\n" +
		"log s5 1 1 1 4 4 5 5 6 6 6 7 7\nlog s6 1 1 1 4 4 4 4\nlog s7 1 1 1 2 2 2 3 3 3 3 3\n"
	figure8c = "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\n"
	figure8e = "log s1 1 2 4\nlog s2 1 2 4\nlog s3 1 2 4\nlog s4 1\nlog s5 1 3\n"
	manual   = "election 1h..2h\nwithout leader-noop pre-vote leader-stickiness\nlatency 5ms\n"
	// S5 wins term 3 without entry 2.
	rival = manual + "log s1 1 2\nlog s2 1 2\nlog s3 1\nlog s4 1\nlog s5 1\nat 0s timeout s5\n"
	// Then S1 wins term 4 and copies entry 2 to a majority. No log has a later term.
	copied = "at 50ms partition s1 s2 s3\nat 60ms timeout s1\n"
	// An entry of term 3 exists only in a message to S4.
	sent = "at 25ms disk s5 1s\nat 25ms isolate s4 s5\nat 25ms put c1 x b via s5\nat 40ms crash s5\n"
	// S4 still leads term 1. Entry 2 of term 2 is on S1 and S2, and S4 could remove one of them.
	halves = "servers 4\nelection 1h..2h\nwithout pre-vote leader-stickiness\nlatency 5ms\n" +
		"at 0s timeout s4\nat 100ms isolate s4\nat 100ms timeout s1\nat 112ms partition s1 s2 | s3 | s4\n"
	// S1 has the votes of S2 and S3 for term 1 in flight, and loses its disk.
	amnesia = manual + "servers 3\nat 0s timeout s1\nat 1ms latency s2 s1 1s\nat 1ms latency s3 s1 1s\nat 20ms wipe s1\n" +
		"at 30ms latency s2 s1 5ms\nat 30ms timeout s2\nat 60ms put c1 x a via s2\n"
)

func TestAnswersHaveTheRightDecisionAndReason(t *testing.T) {
	const yes, no, open = cluster.Yes, cluster.No, cluster.NotDecided
	for _, c := range []struct {
		name, scenario string
		ms             int
		about          string
		want           cluster.Decision
		reason         string
	}{
		{"figure 7 (a)", figure7, 0, "s2 electable", yes, "4 of 7"},
		{"figure 7 (f)", figure7, 0, "s7 electable", no, "1 of 7"},
		{"figure 7, index 9", figure7, 0, "safe 9 6", no, "majority"},
		{"figure 7, index 10", figure7, 0, "safe 10 6", yes, "S2 lacks"},
		{"figure 8 (c)", figure8c, 0, "safe 2 2", yes, "S5 lacks"},
		{"figure 8 (e)", figure8e, 0, "safe 2 2", no, "entry 3 of term 4"},
		{"committed", "", 900, "safe 1 1", no, "Leader Completeness"},
		{"one server", "servers 1\n", 900, "s1 electable", yes, "1 of 1"},
		{"leader", "at 0s timeout s1\n", 900, "s1 electable", yes, "5 of 5"},
		{"25 servers", "servers 25\n", 900, "s9 electable", yes, "25 of 25"},
		{"stale leader", rival + copied, 200, "safe 2 2", yes, "still acts as leader"},
		{"crashed stale leader", rival + copied + "at 150ms crash s5\n", 200, "safe 2 2", no, "majority"},
		{"in flight", rival + "at 25ms latency s4 s5 1s\n" + sent + copied, 200, "safe 2 2", yes, "in flight"},
		{"waits at a paused server", rival + "at 25ms pause s4\n" + sent + copied, 200, "safe 2 2", open, "in flight"},
		{"partial overwrite", "servers 3\nlog s1 1 2 2 5\nlog s2 1 2 4\nlog s3 1 3\nterm s1 6\nterm s2 6\nterm s3 6\n", 0, "safe 2 2", open, "later term 3"},
		{"half, and a stale leader", halves, 150, "safe 2 2", open, "membership change"},
		{"half, and no stale leader", halves + "at 140ms crash s4\n", 150, "safe 2 2", no, "half of the voters"},
		{"wiped server", figure8e + "at 0s wipe s2\n", 10, "s2 electable", no, "1 of 5"},
		{"wiped voter", figure8e + "at 0s wipe s2\n", 10, "s5 electable", yes, "3 of 5"},
		{"wiped candidate", amnesia, 200, "s1 electable", open, "stable storage"},
		{"wiped, and a rule is off", figure8e + "without one-vote-per-term\nat 0s wipe s2\n", 10, "s2 electable", open, "has been off"},
		{"no restriction", figure8e + "without election-restriction\n", 0, "safe 2 2", yes, "lacks"},
		{"rule was off", "at 0s without current-term-commit\nat 800ms with current-term-commit\n", 900, "safe 1 1", open, "has been off"},
		{"learner", "at 500ms add s6\n", 900, "s6 electable", no, "not a voter"},
		{"former voter", "at 0s timeout s1\nat 500ms demote s2\n", 900, "s2 electable", open, "former voter"},
		{"joint", "at 0s timeout s1\nat 500ms isolate s1\nat 500ms remove s4 s5\n", 510, "s1 electable", yes, "old configuration"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, f := start(t, parse(t, "workload none\n"+c.scenario)), fact(t, c.about)
			for !s.AdvanceTo(netsim.Time(time.Duration(c.ms) * time.Millisecond)) {
			}
			before := s.Digest()
			a := tally{}.ask(t, s, f)
			if a.Decision != c.want {
				t.Fatalf("%s\ngot %v\nwant the decision %q", a.Question, &a, c.want)
			}
			expect.Contains(t, "the reason", a.Reason, c.reason)
			expect.Equal(t, "the run's digest, which a question must not change", s.Digest(), before)
			if holds, _ := s.Holds(f); holds != (f.Kind == script.FactSafe && c.want == no || f.Kind == script.FactElectable && c.want == yes) {
				t.Errorf("Holds(%v) = %t, want %t to match the answer %q to %q", f, holds, !holds, a.Decision, a.Question)
			}
			if c.want == yes {
				replay(t, a.Demo.Scenario, a.Demo, f)
			}
		})
	}
}

// This run is the reason why half of the voters do not protect an entry from a stale leader.
func TestAStaleLeaderCanTurnHalfIntoAMajority(t *testing.T) {
	s := start(t, parse(t, "workload none\n"+halves+"at 160ms crash s1\nat 200ms remove s1 force\n"+
		"at 250ms crash s4\nat 250ms restart s4\nat 250ms heal\nat 260ms timeout s4\nat 300ms timeout s4\n"))
	s.Advance(150 * time.Millisecond)
	safe, proof := s.Holds(fact(t, "safe 2 2"))
	if safe {
		t.Errorf("entry 2 of term 2 is called safe, but the stale leader S4 can still overwrite it; the proof: %s", proof)
	}
	s.Advance(time.Second)
	expect.Equal(t, "the committed term at index 2 after the stale leader S4 removes S1", s.Judge().CommittedTerm(2), 1)
}

func TestTheErrorForAnAmbiguousOrMissingEntryListsTheTerms(t *testing.T) {
	for f, want := range map[[2]int]string{{2, 0}: "the terms 2 and 3 at index 2: write the term that you mean, like safe:2:2", {3, 7}: "only term 4"} {
		_, err := start(t, parse(t, figure8c)).Answer(script.Fact{Kind: script.FactSafe, N: f[0], Term: raft.Term(f[1])})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("asking about entry %d of term %d (0 for any) in Figure 8 (c): got the error %v, want %q in it", f[0], f[1], err, want)
		}
	}
}

// Section 5.4.2 is about old entries on a majority of the disks. Copies in memory are another matter.
func TestUnsavedCopiesDoNotProtectAnEntry(t *testing.T) {
	s := start(t, parse(t, "workload none\nservers 3\nat 0s timeout s1\nat 100ms disk 100ms\nat 100ms put c1 x a via s1\n"))
	s.Advance(140 * time.Millisecond)
	a := tally{}.ask(t, s, fact(t, "safe 2 1"))
	expect.Equal(t, "whether entry 2 can be lost while its writes are pending", a.Decision, cluster.Yes)
	expect.Contains(t, "the reason", a.Reason, "are saved")
	if strings.Contains(a.Reason, "§5.4.2") {
		t.Errorf("got the reason %q, want no mention of §5.4.2, which is about saved copies", a.Reason)
	}
}

func TestSafeAndElectableTriggerWhenStepsAndNeedFormat4(t *testing.T) {
	for _, line := range []string{"when safe 2 2 note x", "when not s5 electable note x"} {
		t.Run(line, func(t *testing.T) {
			sc := parse(t, "workload none\n"+figure8c+"at 0s isolate s5\nat 0s timeout s1\nat 0s "+line)
			s := start(t, sc)
			s.Advance(time.Second)
			if expect.Len(t, "notes that the step triggered", s.Stops(), 1) && s.Stops()[0].At == 0 {
				t.Error("the step triggered at time 0, want it to wait until its condition holds")
			}
			var file strings.Builder
			_, err := parse(t, "at 0s "+line).WriteTo(&file)
			if err != nil {
				t.Fatalf("saving a scenario with %q: %v", line, err)
			}
			expect.Contains(t, "the saved file", file.String(), "format 4", line)
		})
	}
}

func TestMalformedSafeAndElectableFactsAreRefused(t *testing.T) {
	for _, bad := range []string{"safe", "safe 2", "safe 0 1", "safe 1 0", "s1 safe 1 1", "electable", "c1 electable"} {
		if _, err := script.ParseAction("expect " + bad); err == nil {
			t.Errorf("the malformed fact %q is accepted, want an error", bad)
		}
	}
}

// lastEntry returns the fact about the last entry on a disk. Its term is 0 if there is none.
func lastEntry(s *cluster.Session, id raft.ID) script.Fact {
	g := s.Glance(id)
	return script.Fact{Kind: script.FactSafe, N: int(g.Stored), Term: g.StoredTerm}
}

// Hunts have messages in flight, unsaved entries, snapshots and changes of membership.
func TestAnswersAboutRandomRunsHoldAndReplay(t *testing.T) {
	counts := tally{}
	for seed := range uint64(slow.Count(1, 4)) {
		o := hunt.Default(code)
		o.Servers, o.Clients = 3+2*int(seed%2), 2
		sc := hunt.Scenario(o, seed+1)
		s, proved, due := start(t, sc), map[int]raft.Term{}, netsim.Time(0)
		for s.Now() < netsim.Time(sc.Config.For) && s.Events() < 30_000 && s.Step() {
			id := raft.ID(1 + int(s.Events())%o.Servers)
			f := lastEntry(s, id)
			if f.Term == 0 || s.Judge().CommittedTerm(raft.Index(f.N)) == f.Term {
				continue
			}
			if safe, _ := s.Holds(f); safe && proved[f.N] == 0 {
				proved[f.N] = f.Term
			}
			if s.Now() < due {
				continue
			}
			due = s.Now().Add(time.Second)
			for _, f := range []script.Fact{f, {Kind: script.FactElectable, Server: id}} {
				if a := counts.ask(t, s, f); a.Demo != nil {
					replay(t, a.Demo.Scenario, a.Demo, f)
					counts["replayed"]++
				}
			}
		}
		for index, term := range proved {
			if got := s.Judge().CommittedTerm(raft.Index(index)); got != 0 && got != term {
				t.Errorf("seed %d: entry %d of term %d was called safe, but term %d is committed", seed+1, index, term, got)
			}
		}
		counts["proved before the commit"] += len(proved)
	}
	t.Log("answers by kind:", counts)
	counts.mostlyDecided(t, 15)
}

func TestDemonstrationsReplayFromSavedFutures(t *testing.T) {
	counts := tally{}
	for seed := 1; counts["replayed"] < slow.Count(12, 100); seed++ {
		servers := 3 + 2*(seed%3)
		faults := []string{"at 400ms isolate s1 s2", "at 400ms crash s2", "faults crash,partition,pause", "loss 5%"}[seed%4]
		run, err := travel.Open(code, parse(t, fmt.Sprintf("servers %d\nclients 2\nseed %d\n%s\n", servers, seed, faults)), travel.Options{})
		if err != nil {
			t.Fatalf("seed %d: opening the run: %v", seed, err)
		}
		run.AdvanceTo(travel.Moment{Events: 1 << 30, At: netsim.Time(time.Duration(350+seed*37%500) * time.Millisecond)}, 1<<30)
		f := script.Fact{Kind: script.FactElectable, Server: raft.ID(1 + seed/3%servers)}
		for _, id := range script.FirstServers(servers) {
			if e := lastEntry(run.Session(), id); seed%5 < 3 && e.Term != 0 && e.N > f.N {
				f = e
			}
		}
		if a := counts.ask(t, run.Session(), f); a.Demo != nil {
			if err := run.Show(a.Demo); err != nil {
				t.Fatalf("seed %d: showing the demonstration about %q: %v", seed, f, err)
			}
			replay(t, run.Saved(), a.Demo, f)
			counts["replayed"]++
		}
		if seed > 10*counts["replayed"]+20 {
			t.Fatalf("%d of %d seeds gave a demonstration, want about one in ten, or more; answers by kind: %v", counts["replayed"], seed, counts)
		}
	}
	t.Log("answers by kind:", counts)
}

func TestPracticeQuestionsAreConsistentAndRepeatable(t *testing.T) {
	slow.Test(t, "generates many questions")
	counts, n := tally{}, 60
	for number := range uint64(n) {
		q, err := practice.New(code, number)
		if err != nil {
			t.Fatalf("generating question %d: %v", number, err)
		}
		counts[fmt.Sprint("kind ", number%3, " ", q.Answer.Decision)]++
		if c := (script.Given{Logs: q.Logs}).Contradiction(len(q.Logs)); c != nil && q.Scenario != "" {
			t.Fatalf("question %d has a scenario, want none for the impossible logs %v (%v); answer: %v", number, q.Logs, c, &q.Answer)
		} else if c == nil && q.Scenario == "" {
			t.Fatalf("question %d has no scenario, want one for the consistent logs %v; answer: %v", number, q.Logs, &q.Answer)
		}
		if q.Answer.Decision == cluster.No {
			continue
		}
		s := start(t, parse(t, q.Scenario))
		for len(s.Ahead()) > 0 && s.Step() {
		}
		if skipped := s.Skipped(); len(skipped) > 0 {
			t.Fatalf("question %d: its scenario skips the steps %+v, want none skipped:\n%s", number, skipped, q.Scenario)
		}
		if found := s.Judge().Violations(); len(found) > 0 {
			t.Fatalf("question %d: its scenario has the violations %+v, want none:\n%s", number, found, q.Scenario)
		}
		if d := q.Answer.Demo; d != nil && d.Digest != s.Digest() {
			t.Fatalf("question %d: its scenario ends with the digest %x, want its demonstration's %x:\n%s", number, s.Digest(), d.Digest, q.Scenario)
		}
		for k, log := range q.Logs {
			if ok, actual := s.Holds(script.Fact{Kind: script.FactLog, Server: raft.ID(k + 1), Terms: log}); !ok && q.Answer.Demo == nil {
				t.Errorf("question %d: %s, want the log %v", number, actual, log)
			}
		}
		if again, err := practice.New(code, number); err != nil {
			t.Errorf("generating question %d again: %v", number, err)
		} else if !slices.EqualFunc(again.Logs, q.Logs, slices.Equal) {
			t.Errorf("question %d has the logs %v the second time, want %v", number, again.Logs, q.Logs)
		}
	}
	if t.Log(counts); len(counts) != 6 {
		t.Errorf("got the answers %v, want yes and no in each of three kinds", counts)
	}
}

func BenchmarkAnswer(b *testing.B) {
	for _, c := range []struct {
		name, scenario, about string
		after                 time.Duration
	}{
		{"no", "workload none\n" + figure7, "safe 9 6", 0},
		{"win", "workload none\n" + figure7, "s2 electable", 0},
		{"lose", "workload none\n" + figure7, "safe 10 6", 0},
		{"no-under-load", "servers 7\n", "safe 1 1", 5 * time.Second},
		{"not-decided", "servers 7\nat 0s timeout s1\nat 1s corrupt s2 nextIndex 1\n", "safe 1 1", 5 * time.Second},
		{"win-under-load", "servers 7\nat 0s timeout s1\n", "s1 electable", 5 * time.Second},
	} {
		b.Run(c.name, func(b *testing.B) {
			s, err := cluster.Open(code, parse(b, c.scenario), cluster.Options{Narrate: true})
			if err != nil {
				b.Fatalf("opening the run: %v", err)
			}
			s.Advance(c.after)
			for b.Loop() {
				tally{}.ask(b, s, fact(b, c.about))
			}
		})
	}
}

func TestTheReasonSaysWhetherAnEntrysCopiesProtectIt(t *testing.T) {
	for logs, want := range map[string]string{
		"servers 4\nlog s1 1 2\nlog s2 1 2\nlog s3 1\nlog s4 1":      "No. Entry 2 of term 2 is on half of the voters",
		"servers 4\nlog s1 1 2\nlog s2 1\nlog s3 1\nlog s4 1":        "Yes.",
		"log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3": "does not commit it (§5.4.2)",
	} {
		a, err := start(t, parse(t, logs+"\nworkload none")).Answer(fact(t, "safe 2 2"))
		if err != nil {
			t.Fatalf("%q: asking whether entry 2 of term 2 can be lost: %v", logs, err)
		}
		if !strings.Contains(a.String(), want) {
			t.Errorf("%q: can entry 2 of term 2 be lost? Got %q, want %q in it", logs, &a, want)
		}
	}
}
