package stall

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// deafRaft is a correct Raft that ignores some events.
type deafRaft struct {
	raft.Machine
	ignores func(*raft.Status, raft.Event) bool
}

func (m *deafRaft) Step(ev raft.Event, out *raft.Effects) {
	st := raft.Status{NoLog: true}
	if _, starts := ev.(*raft.Start); !starts {
		m.Inspect(&st)
	}
	if st.ID == raft.None || !m.ignores(&st, ev) {
		m.Machine.Step(ev, out)
	}
}

// muteRaft is a correct Raft that does not send some messages.
type muteRaft struct {
	raft.Machine
	drops func(raft.Send) bool
}

func (m *muteRaft) Step(ev raft.Event, out *raft.Effects) {
	m.Machine.Step(ev, out)
	out.Sends = slices.DeleteFunc(out.Sends, m.drops)
}

// muteServer is a correct service that does not send results.
type muteServer struct{ kv.Server }

func (s muteServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	s.Server.Step(ev, out)
	out.Replies = slices.DeleteFunc(out.Replies, func(r *kv.Reply) bool { return r.Status == kv.OK })
}

// deafClient is a correct client that ignores some events.
type deafClient struct {
	kv.Client
	ignores func(kv.ClientEvent) bool
}

func (c deafClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if !c.ignores(ev) {
		c.Client.Step(ev, out)
	}
}

// bug changes the code of a run.
type bug func(*cluster.Code)

func noBug(*cluster.Code) {}

func ignoring(ignores func(*raft.Status, raft.Event) bool) bug {
	return func(code *cluster.Code) {
		correct := code.Raft.New
		code.Raft.New = func() raft.Machine { return &deafRaft{correct(), ignores} }
	}
}

// ignoringMessages makes the servers from first on ignore some kinds of messages.
func ignoringMessages(first raft.ID, kinds ...raft.MessageKind) bug {
	return ignoring(func(st *raft.Status, ev raft.Event) bool {
		d, ok := ev.(*raft.Deliver)
		return ok && st.ID >= first && slices.Contains(kinds, d.Msg.Kind())
	})
}

func ignoringTimer(key raft.TimerKey, fromTerm raft.Term) bug {
	return ignoring(func(st *raft.Status, ev raft.Event) bool {
		fired, ok := ev.(*raft.TimerFired)
		return ok && fired.Key == key && st.Term >= fromTerm
	})
}

func dropping(drops func(raft.Send) bool) bug {
	return func(code *cluster.Code) {
		correct := code.Raft.New
		code.Raft.New = func() raft.Machine { return &muteRaft{correct(), drops} }
	}
}

func droppingMessages(kind raft.MessageKind) bug {
	return dropping(func(s raft.Send) bool { return s.Msg.Kind() == kind })
}

func withoutResults(code *cluster.Code) {
	correct := code.Server.New
	code.Server.New = func() kv.Server { return muteServer{correct()} }
}

func clientIgnoring[Event kv.ClientEvent](code *cluster.Code) {
	correct := code.Client.New
	ignores := func(ev kv.ClientEvent) bool {
		_, ok := ev.(Event)
		return ok
	}
	code.Client.New = func() kv.Client { return deafClient{correct(), ignores} }
}

// run is a finished run with its description. It also has a log of its own, without the shortcuts of a History.
type run struct {
	view     cluster.View
	judge    *check.Judge
	sections []Section

	events   []netsim.Record
	messages []*netsim.Record // one for each number, in the order of sending
	states   []state          // after each event
	waiting  []cluster.Completion
	window   int
}

type state struct {
	at      netsim.Time
	event   netsim.EventID
	servers [10]cluster.Glance
}

// play runs a scenario to its end, and describes that moment as if it had a violation.
func play(t *testing.T, b bug, text string, v check.Violation) *run {
	t.Helper()
	code := builtin.Code()
	b(&code)
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the scenario: %v\n%v", err, text)
	}

	r := &run{window: sc.Config.Window}
	var history History
	byNumber := map[netsim.EventID]*netsim.Record{}
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Completions: true, Observe: func(e *netsim.Record) {
		history.Observe(e)
		r.events = append(r.events, *e)
		if e.Kind == netsim.Delivery || e.Kind == netsim.Lost {
			copied := *e
			byNumber[e.Number] = &copied
		}
	}})
	if err != nil {
		t.Fatalf("opening the scenario: %v\n%v", err, text)
	}
	r.states = []state{{}}
	var flights []netsim.Flight
	for done := false; !done; {
		done = s.AdvanceWithin(netsim.Time(sc.Config.For), 1)
		history.Update(s)
		now := state{at: s.Now(), event: s.Events()}
		for id := range now.servers {
			now.servers[id] = s.Glance(raft.ID(id))
		}
		r.states = append(r.states, now)
		flights = s.InFlight(flights[:0])
		for _, f := range flights {
			if byNumber[f.Number] == nil {
				byNumber[f.Number] = &netsim.Record{Number: f.Number, Cause: f.Cause, Peer: f.From, Node: f.To, Sent: f.Sent, Payload: f.Payload}
			}
		}
	}
	for _, number := range slices.Sorted(maps.Keys(byNumber)) {
		r.messages = append(r.messages, byNumber[number])
	}

	s.View(&r.view)
	r.judge = s.Judge()
	r.waiting = s.Outstanding(nil)
	r.sections = history.Describe(s, &r.view, &v)
	return r
}

// text returns the description with one line for each heading and row.
func (r *run) text() string {
	var b strings.Builder
	for _, section := range r.sections {
		fmt.Fprintln(&b, section.Heading)
		for _, row := range section.Rows {
			fmt.Fprintln(&b, " ", strings.TrimPrefix(row.Label+": "+row.Text, ": "))
		}
	}
	return b.String()
}

func pick[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// randomBug draws a bug, or none.
func randomBug(random *rand.Rand) bug {
	kind := raft.MessageKind(1 + random.IntN(int(raft.KindInstallSnapshotReply)))
	laterChunks := func(s raft.Send) bool {
		chunk, ok := s.Msg.(*raft.InstallSnapshot)
		return ok && chunk.Offset > 0
	}
	return pick(random, noBug, noBug, noBug,
		ignoringMessages(raft.ID(1+random.IntN(3)), kind), ignoringMessages(raft.ID(1+random.IntN(3)), kind), droppingMessages(kind),
		ignoringTimer(pick(random, raft.TimerElection, raft.TimerHeartbeat, raft.TimerStickiness), raft.Term(random.IntN(3))),
		dropping(laterChunks), withoutResults,
		pick(random, clientIgnoring[*kv.ClientTimerFired], clientIgnoring[*kv.ClientDeliver], clientIgnoring[*kv.Invoke]))
}

// randomScenario draws settings, disabled rules and faults. Its network makes no duplicates.
func randomScenario(random *rand.Rand) string {
	servers := 3 + random.IntN(3)
	lines := []string{
		fmt.Sprintf("servers %d\nclients %d\nseed %d\nkeys 1", servers, 1+random.IntN(2), random.IntN(1000)),
		fmt.Sprintf("for %dms", 1200+random.IntN(1500)),
		"latency " + pick(random, "10ms", "5ms..20ms", "5ms..20ms", "90ms..200ms"),
		"loss " + pick(random, "0%", "0%", "10%"),
		"snapshot " + pick(random, "none", "100"),
		"reads " + pick(random, "log", "index"),
		pick(random, "", "", "", "window 3", "sessions 1", "uncommitted 1"),
	}
	for range random.IntN(3) {
		lines = append(lines, "at 0s without "+pick(random, "pre-vote", "check-quorum", "leader-stickiness", "retry-election",
			"reset-timer-only-on-grant", "stale-appends-keep-timer", "leader-noop", "reply-while-writing", "yield-when-stalled",
			"give-up-transfer", "send-snapshot", "leave-joint-consensus", "retry-elsewhere", "one-sequence-number"))
	}

	at := 0
	for range random.IntN(6) {
		at += random.IntN(400)
		x := 1 + random.IntN(servers)
		y := x%servers + 1
		action := pick(random, "crash sX", "crash leader", "restart all", "pause sX", "pause leader", "pause leader\nat LATER resume all",
			"isolate sX", "isolate leader", "heal",
			"cut sX -> sY", "cut c1 sX", "timeout sX", "transfer sX", "disk sX 700ms", "fill sX", "fill leader", "load none",
			"add s6", "add s6\nat NOW promote s6 force", "remove sX sY force", "demote sX force")
		fill := strings.NewReplacer("X", fmt.Sprint(x), "Y", fmt.Sprint(y), "NOW", fmt.Sprint(at, "ms"), "LATER", fmt.Sprint(at+300, "ms"))
		lines = append(lines, fill.Replace("at NOW "+action))
		if strings.Contains(action, "LATER") {
			at += 300
		}
	}
	return strings.Join(lines, "\n") + "\n"
}
