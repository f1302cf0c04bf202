package chart

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
)

const second = netsim.Time(time.Second)

var code = builtin.Code()

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func open(text string, to netsim.Time, o travel.Options) *travel.Run {
	return goTo(must(travel.Open(code, must(script.Parse(strings.NewReader(text), "test")), o)), to)
}

func goTo(r *travel.Run, to netsim.Time) *travel.Run {
	for r.SeekTime(to); !r.Work(1 << 20); {
	}
	return r
}

func act(r *travel.Run, line string) { must(r.Act(must(script.ParseAction(line)))) }

func load(t *testing.T, tape *Tape, run *travel.Run, end travel.Moment, from, to netsim.Time) Range {
	t.Helper()
	for range 1000 {
		if r := tape.Load(run, end, from, to, 700); r.Complete {
			return r
		}
	}
	t.Fatalf("the range from %v to %v is incomplete after 1000 calls of Load, want it complete", from, to)
	return Range{}
}

// straight returns the records of an uninterrupted run, by number, and the event in which each message
// left.
func straight(run *travel.Run) (records []netsim.Record, sender []netsim.EventID) {
	s := must(cluster.Open(code, run.Scenario(), cluster.Options{}))
	records, sender = make([]netsim.Record, 1), make([]netsim.EventID, 1)
	for more := true; more; more = s.Events() < run.End().Events && s.Step() {
		r, _ := s.Trace(s.Events())
		for records = append(records, *r); uint64(len(sender)) <= s.Stats().Messages; {
			sender = append(sender, r.ID)
		}
	}
	return records, sender
}

func checkRange(t *testing.T, r Range, records []netsim.Record, from, to netsim.Time) {
	t.Helper()
	type identity struct {
		ID, Cause netsim.EventID
		At        netsim.Time
		Node      netsim.NodeID
	}
	for _, want := range records[1:] {
		e := r.Event(want.ID)
		if e == nil && (want.At < from || want.At > to || want.ID > r.End.Events) {
			continue
		}
		if e == nil {
			t.Fatalf("the range from %v to %v lacks event %d at %v, want every event in it", from, to, want.ID, want.At)
		}
		if e.ID > r.End.Events {
			t.Fatalf("the range from %v to %v has event %d, want none after its end at event %d", from, to, e.ID, r.End.Events)
		}
		if got, want := (identity{e.ID, e.Cause, e.At, e.Node}), (identity{want.ID, want.Cause, want.At, want.Node}); got != want {
			t.Fatalf("from %v to %v: got the event %+v, want the uninterrupted run's %+v", from, to, got, want)
		}
	}
}

func TestATapeHasTheEventsOfAnyRangeInBoundedMemory(t *testing.T) {
	slow.Test(t, "replays a long run")
	run := open("loss 1%\nfor 50s\nat 3s crash leader", 50*second, travel.Options{})
	records, _ := straight(run)
	rng, full := rand.New(rand.NewPCG(1, 1)), false
	var tape Tape
	for _, i := range rng.Perm(17) {
		from, to := netsim.Time(i)*3*second, netsim.Time(i+1)*3*second
		checkRange(t, load(t, &tape, run, run.End(), from, to), records, from, to)
		if full = full || len(tape.pages) == maxPages; len(tape.pages) > maxPages {
			t.Fatalf("the tape keeps %d pages, want at most %d", len(tape.pages), maxPages)
		}
	}
	if !full {
		t.Errorf("%d events do not fill the tape, want it to reach its %d pages", len(records), maxPages)
	}
	question := travel.Moment{Events: 5000, At: records[5000].At}
	checkRange(t, load(t, &tape, run, question, 0, 9*second), records, 0, 9*second)
}

func TestATapeFollowsActionsAndFutures(t *testing.T) {
	run, rng := open("clients 2\nfor 0", 0, travel.Options{}), rand.New(rand.NewPCG(2, 1))
	var tape Tape
	for i := range 30 {
		records, _ := straight(run)
		from := run.Now().At - second/10
		checkRange(t, load(t, &tape, run, run.End(), from, from+second), records, from, from+second)
		if goTo(run, run.Now().At+netsim.Time(rng.IntN(5)-1)*second/10); i%2 == 0 {
			act(run, "fire 1")
		}
	}
}

func TestViewsStayWithinARecording(t *testing.T) {
	end := open("for 0", 4*second, travel.Options{}).Now()
	run := open("for 0", 9*second, travel.Options{Recording: end})
	var tape Tape
	var h Histories
	load(t, &tape, run, run.End(), 3*second, 9*second)
	for !h.Load(run, run.End(), "", 500) {
	}
	expect.Equal(t, "last event of the tape's replay", tape.replay.Events(), end.Events)
	expect.Equal(t, "last event of the histories' replay", h.replay.Events(), end.Events)
	expect.Equal(t, "linearizable", h.Shown.Linearizable, check.Yes)
	if len(h.Shown.Order) == 0 {
		t.Error("the shown history's linearization is empty, want the recording's operations")
	}
}

// The reference is a search in the graph of all edges.
func TestConeAgreesWithTheHappenedBeforeGraph(t *testing.T) {
	run := open("clients 2\nloss 10%\nduplicate 10%\nreorder 20%\ndisk 3ms\nfor 9s\nat 1s isolate leader", 3*second, travel.Options{})
	records, sender := straight(run)
	r, edges := load(t, new(Tape), run, run.End(), 0, 3*second), make([][3]netsim.EventID, len(records))
	var last [Nodes]netsim.EventID
	for _, e := range records[1:] {
		if edges[e.ID][0] = e.Cause; e.Kind == netsim.Delivery || e.Kind == netsim.Lost {
			edges[e.ID][1] = sender[e.Number]
		}
		if e.Kind != netsim.Lost && e.Node != 0 {
			edges[e.ID][2], last[e.Node] = last[e.Node], e.ID
		}
	}
	names := map[Relation]string{Concurrent: "Concurrent", Past: "Past", Future: "Future", Direct: "Direct"}
	var c Cone
	for of := 1; of < len(records); of += 7 {
		related := make([]bool, len(records))
		related[of] = true
		for id := of + 1; id < len(records); id++ {
			related[id] = slices.ContainsFunc(edges[id][:], func(e netsim.EventID) bool { return related[e] })
		}
		for id := of; id > 0; id-- {
			for _, e := range edges[id] {
				related[e] = related[e] || related[id]
			}
		}
		c.Find(&r, netsim.EventID(of))
		for id := 1; id < len(records); id++ {
			got := c.Relation(netsim.EventID(id))
			if (got != Concurrent) != related[id] {
				t.Fatalf("seen from event %d: the event %+v has the relation %s, but the graph has a path between them: %t; want Concurrent exactly if it has none", of, records[id], names[got], related[id])
			}
			if got == Past && id > of || got == Future && id < of {
				t.Fatalf("seen from event %d: event %d has the relation %s, want Past only for earlier events and Future only for later ones", of, id, names[got])
			}
		}
	}
}

func TestAbandonedOperationIsListedAsExpired(t *testing.T) {
	run := open("workload none\nat 1s put c1 x a\nat 2s crash s1\nat 2s put c2 x b via s1", 3*second, travel.Options{})
	r := load(t, new(Tape), run, run.End(), 0, 3*second)
	done := r.Last().Done
	if len(done) != 2 {
		t.Fatalf("got %d finished operations, want 2: %+v", len(done), done)
	}
	expect.Equal(t, "c1's Put expired", done[0].Result.Expired, false)
	expect.Equal(t, "c2's Put via the crashed s1 expired", done[1].Result.Expired, true)
	expect.Equal(t, "start of c2's Put", done[1].Invoked, 2*second)
}

func TestSidesOfGroupsNodesByPartition(t *testing.T) {
	for line, want := range map[string]string{
		"partition s1 s4 c2 | s2 s3 s5 c1": "[1 2 2 1 2] [2 1]",
		"isolate s3":                       "[1 1 3 1 1] [0 0]",
		"bridge s3":                        "[0 0 0 0 0] [0 0]",
		"cut s1 -> s2":                     "[0 0 0 0 0] [0 0]",
	} {
		t.Run(line, func(t *testing.T) {
			s := SidesOf(open("clients 2\nat 0s "+line, 1, travel.Options{}).Session().World)
			if got := fmt.Sprint(s[1:6], s[script.ClientNode(1):script.ClientNode(3)]); got != want {
				t.Errorf("the sides of the servers and the clients are %s, want %s (a side is named by its lowest server; 0 is none)", got, want)
			}
		})
	}
}

func TestPairComparesFuturesThatForkAtTheFirstEvent(t *testing.T) {
	run := open("clients 1\nfor 0", second, travel.Options{})
	first := run.Scenario()
	run.SeekEvent(1)
	act(run, "crash s1 s2 s3")
	var p Pair
	var v cluster.View
	for _, at := range []netsim.Time{2 * second, second / 2, second} {
		for goTo(run, at).Session().View(&v); !p.Load(run, &v, Other(run, nil), 100); {
		}
		s := must(cluster.Open(code, first, cluster.Options{}))
		s.AdvanceTo(at)
		expect.Equal(t, fmt.Sprintf("the other future at %v: digest, compared with a run without the crash", at), p.Views[0].Digest, s.Digest())
		expect.Equal(t, fmt.Sprintf("the other future at %v: time", at), p.Views[0].Now, at)
	}
	h := p.First[1]
	expect.Equal(t, "index of the current future", p.Current, 1)
	expect.Equal(t, "first differing event", h.Event, 2)
	expect.Contains(t, "text of the first differing event", h.Text, "crash")
	expect.Equal(t, "shared entries", p.Shared, 0)
	for what, want := range map[string]string{"Leader": "none", "Committed": "nothing", "Terms": "0 on all", "Crashed": "S1 S2 S3", "Answered": "0 operations"} {
		if !slices.ContainsFunc(p.Differences, func(d Difference) bool { return d.What == what && d.Values[1].Text == want }) {
			t.Errorf("want %q to be %q in the second future, got the differences %+v", what, want, p.Differences)
		}
	}
}

func TestTheLeaderRowNamesEveryLeaderOfTheHighestTerm(t *testing.T) {
	const header = `servers 4
workload none
election 1h..2h
without majority-to-win pre-vote
at 0s partition s1 s2 | s3 s4
at 1ms timeout s1 s3`
	var v cluster.View
	open(header, second/10, travel.Options{}).Session().View(&v)
	expect.Equal(t, "the leaders", leaderOf(&v).Text, "S1 and S3, term 1")
}

func TestASplitHasTheCutLinksOfEveryClient(t *testing.T) {
	for _, id := range []kv.ClientID{1, 7, script.MaxClients} {
		t.Run(fmt.Sprintf("cut s1 -> c%d", id), func(t *testing.T) {
			s := splitOf(open(fmt.Sprintf("clients %d\nworkload none\nat 0s cut s1 -> c%[1]d", id), 1, travel.Options{}).Session().World)
			n := script.ClientNode(id)
			expect.Equal(t, "the link is cut", s.Cut(1, n), true)
			expect.Equal(t, "the reverse link is cut", s.Cut(n, 1), false)
			expect.Equal(t, "the link to the previous node is cut", s.Cut(1, n-1), false)
		})
	}
}

func TestPairDescribesAFutureWithAllServersDown(t *testing.T) {
	run := goTo(open("workload none\nat 1s put c1 x a", 3*second, travel.Options{}), 2*second)
	act(run, "crash all")
	act(run, "put c1 x b via s1")
	var p Pair
	var v cluster.View
	wantDifference := func(at netsim.Time, what, want string) {
		t.Helper()
		for goTo(run, at).Session().View(&v); !p.Load(run, &v, Other(run, nil), 100); {
		}
		if !slices.ContainsFunc(p.Differences, func(d Difference) bool { return d.What == what && d.Values[1].Text == want }) {
			t.Errorf("want %q to be %q in the second future, got the differences %+v", what, want, p.Differences)
		}
	}
	wantDifference(3*second, "C1", "gave up on x=b")
	wantDifference(3*second, "Value of x", "no server is up")
}

func TestAnUndecidedKeyDoesNotHideAViolation(t *testing.T) {
	const stale = `clients 2
workload none
reads index
without confirm-before-read check-quorum
at 0s timeout s1
at 100ms put c1 good 1
at 200ms isolate s1
at 2s put c2 bad 1
at 4s get c1 bad`
	run := open(stale, 5*second, travel.Options{})
	for key, want := range map[string]check.Answer{"bad": check.No, "good": check.Unknown} {
		t.Run("followed by a "+key+" key", func(t *testing.T) {
			var h Histories
			finish := func() {
				for !h.Load(run, run.End(), "", 500) {
				}
			}
			finish()
			// A real search that gives up takes too long for this test.
			h.Shown.Linearizable = check.Unknown
			h.search = &keySearch{judge: h.replay.Judge(), current: h.Shown, remaining: []string{key}}
			h.Shown = nil
			if finish(); h.Shown.Linearizable != want {
				t.Errorf("the shown history's Linearizable = %s, want %s (only the bad key has a stale read)", h.Shown.Linearizable, want)
			}
		})
	}
}

func TestEntriesThatAServerContradictsInADamagedRunAreNotShared(t *testing.T) {
	var healthy cluster.View
	open("clients 1\nfor 0", second, travel.Options{}).Session().View(&healthy)
	committed := healthy.Stats.Committed
	if committed < 5 {
		t.Fatalf("the run has committed %d entries, want at least 5", committed)
	}

	const wrong = 3
	damaged := healthy
	damaged.Servers = slices.Clone(healthy.Servers)
	log := &damaged.Servers[0].Raft
	log.Log = slices.Clone(log.Log)
	log.Entry(wrong).Term++
	views := [2]*cluster.View{&healthy, &damaged}
	expect.Equal(t, "shared entries while the run is safe", sharedEntries(views, committed), committed)

	damaged.Verdict.Safety = false
	expect.Equal(t, "shared entries after a violation", sharedEntries(views, committed), wrong-1)
}
