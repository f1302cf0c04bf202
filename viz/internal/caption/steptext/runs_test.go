package steptext_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

const paper = "without pre-vote leader-stickiness check-quorum\n"

// settings has the header lines and the further actions of each kind of generated run. %d is a server.
var settings = []struct {
	name, header string
	actions      []string
}{
	{"the paper's Raft", paper, []string{`note "hello"`, "when s%d leads note hello"}},
	{"no no-op", "without leader-noop pre-vote leader-stickiness check-quorum\n", nil},
	{"the extensions", "", []string{"transfer s%d", "transfer s%d; fire 3 x", "isolate s%d; transfer s%d"}},
	{"a bad network", "loss 10%\nduplicate 20%\nreorder 20%\n", []string{
		"lose reply", "get c2 x", "put c3 y 100%", "cas c1 y 100% 8", "append c1 x v via s%d", "resend c1 -> s%d", "resend s1 -> s%d",
	}},
	{"slow disks", paper + "disk 15ms\n", []string{"tear s%d", "pause s%d", "resume all"}},
	{"stalled disks", "", []string{"disk leader 3s; fire 3 x", "disk all 3s; fire 3 x", "disk all 1ms"}},
	{"snapshots", paper + "snapshot 100\nduplicate 10%\n", []string{"fire 3 x", "crash s%d; fire 3 x"}},
	{"sessions", "sessions 2\n", []string{"expire c1", "lose reply"}},
	{"membership", "", []string{"add s6", "add s7 joint", "remove s%d", "remove leader", "demote s%d", "promote all", "remove s%d joint"}},
	{"reads by index", "reads index\n", []string{"get c1 x", "get c2 x; get c3 x"}},
	{"reads by lease", "reads lease\n", []string{"get c1 x", "get c2 x; get c3 x"}},
	{"wiped disks", paper, []string{"wipe s%d; restart all"}},
	{"no session table", "without session-table\nloss 10%\n", []string{"lose reply; fire 3 x", "load append"}},
	{"one server", "servers 1\n", nil},
	{"a workload", paper + "snapshot 400\n", []string{"load append", "load none"}},
}

var commonActions = []string{
	"fire 3 x", "fire 3 x", "fire 3 x", "isolate leader; fire 3 x", "fire 2 x; isolate s%d", "partition s1 s2 c1 | s3 s4 s5 c2 c3",
	"heal", "heal", "heal", "crash leader", "crash s%d", "restart all", "restart all", "timeout s%d", "timeout s%d; timeout s1",
}

// playRandomly performs random actions, both common and further ones, and checks the card of every event.
func playRandomly(t *testing.T, code cluster.Code, header string, further []string, seed uint64, counts map[string]int) {
	actRandomly(newWitness(t, code, randomHeader(seed)+header, counts), further, seed)
}

func randomHeader(seed uint64) string {
	return fmt.Sprintf("clients 3\nworkload none\nlatency 4ms..16ms\nseed %d\n", seed)
}

// actRandomly is like playRandomly, for a run that w has already opened.
func actRandomly(w *witness, further []string, seed uint64) {
	pass := func(d time.Duration) {
		until := w.run.Now().Add(d)
		for w.watch(func() bool { return w.run.World.Step(until) }) {
		}
		w.run.Wait(until)
	}

	rng := rand.New(rand.NewPCG(seed, 1))
	actions := slices.Concat(commonActions, further, further)
	pass(350 * time.Millisecond)
	for range 20 {
		lines := strings.ReplaceAll(actions[rng.IntN(len(actions))], "%d", fmt.Sprint(1+rng.IntN(5)))
		for line := range strings.SplitSeq(lines, "; ") {
			w.watch(func() bool {
				_, err := w.run.Do(line) // an impossible action is no event
				return err == nil
			})
		}
		pass([]time.Duration{12, 25, 60, 300}[rng.IntN(4)] * time.Millisecond)
	}
}

// playSteps checks the card of every event up to a scenario's last step.
func playSteps(t *testing.T, code cluster.Code, scenario string, counts map[string]int) {
	const maxEvents = 1000
	w := newWitness(t, code, scenario, counts)
	for w.run.Events() < maxEvents && len(w.run.Ahead()) > 0 && w.watch(w.run.Step) {
	}
}

// rareRuns has the situations that generated runs seldom reach.
var rareRuns = map[string]string{
	"a leader yields to its stalled disk": "at 1ms timeout s1\nat 100ms disk s1 10s\nat 100ms disk s2 10s\nat 100ms disk s3 10s\n" +
		"at 100ms append c1 x A via s1\nat 4s heal\n",
	"a copy of an installed snapshot": "clients 5\nsnapshot 100\nduplicate 100%\nat 1ms timeout s1\nat 50ms crash s3\nat 700ms fire 5 x\n" +
		"at 800ms fire 5 x\nat 900ms restart s3\nat 1.2s heal\n",
	"a late refusal of an old term": paper + "at 1ms timeout s1\nat 50ms isolate s1\nat 60ms timeout s2\nat 100ms heal\n" +
		"at 200ms timeout s1\nat 300ms resend s1 -> s2\nat 400ms heal\n",
	"a nextIndex that is too low": paper + "at 1ms timeout s1\nat 100ms append c1 x A via s1\nat 250ms corrupt s3 nextIndex 1\nat 400ms heal\n",
	"a matchIndex that is too high": paper + "at 1ms timeout s1\nat 100ms isolate s1\nat 100ms append c1 x A via s1\n" +
		"at 150ms corrupt s3 matchIndex 2\nat 150ms append c2 x B via s1\nat 200ms heal\n",
	"a lost AppendEntries": paper + "at 1ms timeout s1\nat 100ms cut s1 s3\nat 100ms append c1 x A via s1\nat 140ms heal\nat 300ms heal\n",
	"a new leader counts a committed entry": "without leader-noop pre-vote leader-stickiness check-quorum\nat 1ms timeout s1\n" +
		"at 60ms append c1 x A via s1\nat 300ms crash s2\nat 300ms restart s2\nat 300ms timeout s2\nat 400ms heal\n",
	"a leader votes for an outdated log": "without election-restriction pre-vote leader-stickiness\nat 1ms timeout s1\n" +
		"at 50ms isolate s3\nat 50ms append c1 x A via s1\nat 120ms heal\nat 120ms timeout s3\nat 200ms heal\n",
	"a split vote is never retried":         "without retry-election pre-vote\nat 1ms timeout all\nat 400ms heal\n",
	"a refused vote restarts the timer":     "without reset-timer-only-on-grant pre-vote\nat 1ms timeout s1 s2\nat 100ms heal\n",
	"a vote in an unsaved term":             "without persistent-term pre-vote\nat 1ms timeout s1\nat 100ms heal\n",
	"a win with one vote":                   "without majority-to-win pre-vote\nat 1ms timeout s1\nat 100ms heal\n",
	"an expectation":                        "at 1ms timeout s1\nat 100ms expect s1 leads\nat 200ms heal\n",
	"a full backlog":                        "clients 5\nuncommitted 1\nat 1ms timeout s1\nat 100ms isolate s2\nat 100ms isolate s3\nat 100ms fire 5 x\nat 200ms heal\n",
	"a renewed lease":                       "reads lease\nlatency 1ms\nat 1ms timeout s1\nat 100ms get c1 x\nat 600ms heal\n",
	"a pre-vote's reply waits for the disk": "disk 400ms\nat 1ms timeout s1\nat 3s heal\n",
}

// faulty wraps our Raft, and changes what it receives, sends and reports.
type faulty struct {
	raft.Machine
	lacks   string // a rule that is secretly off
	misses  func(raft.Message) bool
	send    func(*raft.Send) (keep bool)
	inspect func(*raft.Status)
}

func (f faulty) Step(ev raft.Event, out *raft.Effects) {
	if delivery, ok := ev.(*raft.Deliver); ok && f.misses != nil && f.misses(delivery.Msg) {
		return
	}
	if start, ok := ev.(*raft.Start); ok && f.lacks != "" {
		secret := *start
		secret.Without = append(slices.Clone(start.Without), f.lacks)
		ev = &secret
	}
	f.Machine.Step(ev, out)
	kept := out.Sends[:0]
	for _, send := range out.Sends {
		if f.send == nil || f.send(&send) {
			kept = append(kept, send)
		}
	}
	out.Sends = kept
}

func (f faulty) Clone() raft.Machine {
	f.Machine = f.Machine.Clone()
	return f
}

func (f faulty) Inspect(st *raft.Status) {
	f.Machine.Inspect(st)
	if f.inspect != nil {
		f.inspect(st)
	}
}

func (f faulty) code() cluster.Code {
	code := builtin.Code()
	newOurs := code.Raft.New
	code.Raft.Name = "faulty"
	code.Raft.New = func() raft.Machine {
		f.Machine = newOurs()
		return f
	}
	return code
}

// otherRafts returns Rafts that differ from ours in their design, in their faults, or in what they report.
func otherRafts() map[string]cluster.Code {
	second := builtin.Code()
	second.Raft = secondnode.Implementation()
	grantsAll := faulty{send: func(s *raft.Send) bool {
		if m, ok := s.Msg.(*raft.RequestVoteReply); ok {
			s.Msg = &raft.RequestVoteReply{Term: m.Term, Granted: true}
		}
		return true
	}}
	refusesS2 := faulty{send: func(s *raft.Send) bool {
		if m, ok := s.Msg.(*raft.AppendEntriesReply); ok && s.To == 2 {
			s.Msg = &raft.AppendEntriesReply{Term: m.Term, Index: m.Index}
		}
		return true
	}}
	ignoresS3 := faulty{send: func(s *raft.Send) bool { return s.To != 3 }}
	missesTerm2 := faulty{misses: func(m raft.Message) bool { return m.MessageTerm() == 2 }}
	reportsLittle := faulty{inspect: func(st *raft.Status) {
		st.Votes = nil
		st.Peers = nil
		st.Config = raft.Config{}
	}}
	return map[string]cluster.Code{
		"a second design": second, "grants every vote": grantsAll.code(), "refuses S2's entries": refusesS2.code(),
		"sends nothing to S3": ignoresS3.code(), "reports no votes or followers": reportsLittle.code(),
		"misses term 2": missesTerm2.code(),
	}
}

// With -v, this test prints how often it has checked each phrase.
func TestEveryPhraseIsTrueInGeneratedRuns(t *testing.T) {
	counts := map[string]int{}
	seeds := uint64(slow.Count(1, 2))
	for i, setting := range settings {
		for seed := range seeds {
			t.Run(fmt.Sprint(setting.name, ", seed ", seed), func(t *testing.T) {
				playRandomly(t, builtin.Code(), setting.header, setting.actions, seed+100*uint64(i), counts)
			})
		}
	}
	for name, code := range otherRafts() {
		for seed := range seeds {
			t.Run(fmt.Sprint(name, ", seed ", seed), func(t *testing.T) {
				playRandomly(t, code, "duplicate 10%\n", nil, seed, counts)
			})
		}
	}

	for name, scenario := range rareRuns {
		t.Run(name, func(t *testing.T) { playSteps(t, builtin.Code(), "servers 3\nworkload none\n"+scenario, counts) })
	}

	// A rule's demonstration reaches the moment at which its absence shows.
	code := builtin.Code()
	for _, rule := range slow.OneIn(8, code.Rules()) {
		text, ok := rulelesson.For(rule.Name)
		if !ok {
			continue
		}
		t.Run("without "+rule.Name, func(t *testing.T) { playSteps(t, code, text, counts) })
	}
	if subtests.Filtered() {
		return
	}

	for _, pattern := range slices.Sorted(maps.Keys(claims)) {
		t.Logf("%7d %s", counts[pattern], pattern)
		if slow.On() && counts[pattern] == 0 {
			t.Errorf("no run showed a phrase matching %q, want each claim checked at least once", pattern)
		}
	}
}
