package damage_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
)

// A witness watches a run without snapshots, and keeps its own record of what the servers apply and the clients get.
type witness struct {
	t      *testing.T
	view   cluster.View
	report damage.Report
	marks  map[string]int // how often each kind of mark was checked

	first     map[raft.Index]raft.Entry // the first entry applied at each index
	appliedBy map[place][]raft.Entry
	applied   map[raft.ID]raft.Index
	diverged  map[raft.ID]raft.Index // since the server's last start

	completed map[kv.ClientID]int
	returned  map[kv.ClientID]netsim.EventID
}

type place struct {
	server raft.ID
	index  raft.Index
}

func TestMarksAgreeWithTheCheckersInGeneratedRuns(t *testing.T) {
	rules := []string{
		"append-consistency-check", "truncate-on-conflict", "election-restriction", "majority-to-commit", "one-vote-per-term",
		"commit-up-to-last-new-entry", "persistent-log", "reads-through-log", "session-table",
	}
	marks := map[string]int{}
	for _, rule := range rules {
		for seed := range uint64(slow.Count(3, 5)) {
			t.Run(fmt.Sprint("without ", rule, ", seed ", seed), func(t *testing.T) { watch(t, seed, marks, rule) })
		}
	}

	t.Log(marks)
	for _, kind := range []string{"cell", "value", "stale", "lost write", "sessions", "sentence", "conflict before a committed entry"} {
		if marks[kind] == 0 {
			t.Errorf("the runs have the marks %v, want some of the kind %q", marks, kind)
		}
	}
}

func TestACorrectRunGetsNoMarks(t *testing.T) {
	for seed := range uint64(slow.Count(3, 10)) {
		marks := map[string]int{}
		w := watch(t, seed, marks)
		expect.DeepEqual(t, fmt.Sprint("seed ", seed, ": the marks"), marks, map[string]int{})
		expect.Equal(t, fmt.Sprint("seed ", seed, ": the sentence"), w.report.Sentence("x"), damage.Sentence{})
		expect.Equal(t, fmt.Sprint("seed ", seed, ": reads are green"), w.report.TrustsReads(), true)
	}
}

// watch plays a random run, and checks the marks after every event.
func watch(t *testing.T, seed uint64, marks map[string]int, without ...string) *witness {
	const maxEvents, length = 5000, 4 * time.Second
	sc := hunt.Scenario(hunt.Options{Servers: 3, Clients: 3, For: length, Without: without}, seed)
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}

	w := &witness{
		t: t, marks: marks,
		first: map[raft.Index]raft.Entry{}, appliedBy: map[place][]raft.Entry{},
		applied: map[raft.ID]raft.Index{}, diverged: map[raft.ID]raft.Index{},
		completed: map[kv.ClientID]int{}, returned: map[kv.ClientID]netsim.EventID{},
	}
	for s.Events() < maxEvents && s.Now().Duration() < length && !t.Failed() && s.Step() {
		s.View(&w.view)
		w.report = damage.In(&w.view)
		for i := range w.view.Servers {
			w.recordApplied(&w.view.Servers[i])
		}
		for i := range w.view.Servers {
			w.checkCell(&w.view.Servers[i])
			w.checkValues(&w.view.Servers[i])
			w.checkConflict(&w.view.Servers[i])
			if w.report.SessionsDiffer(&w.view.Servers[i]) {
				marks["sessions"]++
			}
		}
		for i := range w.view.Clients {
			w.checkClient(&w.view.Clients[i])
		}
		w.checkSentence()
	}
	return w
}

func (w *witness) errorf(format string, args ...any) {
	w.t.Helper()
	w.t.Errorf("after event %d: %s", w.view.Events, fmt.Sprintf(format, args...))
}

func (w *witness) recordApplied(s *cluster.ServerView) {
	if restarted := s.KV.Applied < w.applied[s.ID]; restarted {
		w.applied[s.ID] = 0
		w.diverged[s.ID] = 0
	}
	for i := w.applied[s.ID] + 1; i <= s.KV.Applied; i++ {
		e := *s.Raft.Entry(i)
		w.appliedBy[place{s.ID, i}] = append(w.appliedBy[place{s.ID, i}], e)
		if first, ok := w.first[i]; !ok {
			w.first[i] = e
		} else if w.diverged[s.ID] == 0 && !sameEntry(first, e) {
			w.diverged[s.ID] = i
		}
	}
	w.applied[s.ID] = s.KV.Applied
}

func sameEntry(a, b raft.Entry) bool { return a.Term == b.Term && bytes.Equal(a.Data, b.Data) }

func (w *witness) checkCell(s *cluster.ServerView) {
	got := w.report.Cell(s)
	if want := w.diverged[s.ID]; want != 0 && got != want {
		w.errorf("%v's marked cell is %d, want %d", s.ID, got, want)
	}
	if got == 0 {
		return
	}
	w.marks["cell"]++
	isWrong := func(e raft.Entry) bool { return !sameEntry(e, w.first[got]) }
	if !slices.ContainsFunc(w.appliedBy[place{s.ID, got}], isWrong) {
		w.errorf("%v's cell %d is marked, want no mark, because it applied no wrong entry there", s.ID, got)
	}
}

func (w *witness) checkValues(s *cluster.ServerView) {
	for _, own := range s.KV.Keys {
		var want []raft.ID
		for i := range w.view.Servers {
			other := &w.view.Servers[i]
			value, _ := facts.ValueAt(other, own.Key)
			isSuspect := w.diverged[s.ID] != 0 || w.diverged[other.ID] == 0
			if isSuspect && other.KV.Applied == s.KV.Applied && !bytes.Equal(value, own.Value) {
				want = append(want, other.ID)
			}
		}

		got := raft.None
		if other := w.report.Contradicts(s, own.Key); other != nil {
			got = other.ID
			w.marks["value"]++
		}
		if (got != raft.None || want != nil) && !slices.Contains(want, got) {
			w.errorf("%v's value of %s is marked against %v, want one of %v", s.ID, own.Key, got, want)
		}
	}
}

func (w *witness) checkConflict(s *cluster.ServerView) {
	if w.view.Events%16 != 0 { // this check reads the whole log
		return
	}
	var want raft.Index
	for _, e := range s.Raft.Log {
		first, committed := w.first[e.Index]
		if w.view.Ledger.CommittedTerm(e.Index) == 0 && want == 0 { // it doesn't know entries that nobody ever saved
			break
		}
		if want == 0 && committed && first.Term != e.Term {
			want = e.Index
		} else if want != 0 && first.Term == e.Term {
			w.marks["conflict before a committed entry"]++
		}
	}
	if got := fate.FirstCommittedConflict(&w.view, s); got != want {
		w.errorf("%v's first conflict is at index %d, want %d", s.ID, got, want)
	}
}

func (w *witness) checkClient(c *cluster.ClientView) {
	if c.Completed > w.completed[c.ID] {
		w.completed[c.ID] = c.Completed
		w.returned[c.ID] = w.view.Events
	}
	// Under a workload, a client is never idle for long enough to show its result.
	idle := *c
	idle.Busy = false
	idle.GaveUp = false
	w.checkLostWrite(&idle)

	want := ""
	for _, v := range w.view.Verdict.Violations {
		if v.Property == check.Linearizability && v.Event == w.returned[c.ID] {
			want = "inconsistent"
			if v.Against.Event != 0 {
				want = "stale"
			}
			w.marks[want]++
		}
		if v.Property == check.AckDurable && v.Key != "" && v.Event == w.returned[c.ID] && !w.report.ShowsLostWrite(&idle) {
			want = "too early"
		}
	}
	if got := w.report.OfClient(&idle); got != want {
		w.errorf("%v's result is marked %q, want %q", c.ID, got, want)
	}
	if got := w.report.OfClient(c); c.Busy && got != "" {
		w.errorf("%v is marked %q during its next operation, want no mark", c.ID, got)
	}
	if w.view.Verdict.Linearizable == check.No && w.report.TrustsReads() {
		w.errorf("reads are green after a wrong result, want them neutral")
	}
}

// checkLostWrite checks that a write marked as lost isn't in a leader's log, and that an erased write is marked.
func (w *witness) checkLostWrite(c *cluster.ClientView) {
	if c.LastOp.Kind != kv.Append || !w.report.Exists() || w.view.Events%8 != 0 { // this check reads all logs
		return
	}
	isTheWrite := func(e raft.Entry) bool { return facts.CommandOf(&e).Op == c.LastOp }
	isStored, isOnLeader := false, false
	for i := range w.view.Servers {
		s := &w.view.Servers[i]
		stores := slices.ContainsFunc(s.Raft.Log, isTheWrite)
		isStored = isStored || stores
		isOnLeader = isOnLeader || (s.Leads() && stores)
	}

	isMarked := w.report.ShowsLostWrite(c)
	if isMarked {
		w.marks["lost write"]++
	}
	if isMarked && isOnLeader {
		w.errorf("%v's %v is marked as lost, want no mark, because a leader has it", c.ID, c.LastOp)
	}
	if !isMarked && !isStored && !isOnLeader {
		w.errorf("%v's %v isn't marked as lost, want a mark, because no log has it", c.ID, c.LastOp)
	}
}

// checkSentence checks that each server in a sentence about different entries did apply what the sentence says.
func (w *witness) checkSentence() {
	text := w.report.Sentence("").Text
	if !strings.HasPrefix(text, "At index") {
		return
	}
	w.marks["sentence"]++
	worst := w.report.Worst()
	server := worst.Server
	for _, clause := range strings.Split(text, ", ")[1:] {
		for _, s := range w.view.Servers {
			if strings.Contains(clause, words.Name(s.ID)+" applied") {
				server = s.ID
			}
		}
		applied := w.appliedBy[place{server, worst.Index}]
		if !slices.ContainsFunc(applied, func(e raft.Entry) bool { return mentions(clause, &e) }) {
			w.errorf("the sentence is %q, want it to name what %v applied: %v", text, server, applied)
		}
	}
}

func mentions(clause string, e *raft.Entry) bool {
	label := strings.TrimSpace(new(facts.Entries).Text(e))
	wordings := []string{label, fmt.Sprint("an entry from term ", e.Term), "a different entry"}
	return slices.ContainsFunc(wordings, func(s string) bool { return strings.Contains(clause, s) })
}

// Each Append has its own value, so a settled leader's value shows which writes it has, even in a snapshot.
func TestLostWritesAgreeWithTheValueDespiteSnapshots(t *testing.T) {
	inSnapshots := 0
	for seed := range uint64(slow.Count(12, 60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { inSnapshots += compareLostWritesWithValue(t, seed) })
	}
	if inSnapshots == 0 {
		t.Error("no snapshot covers a lost write, want some to check")
	}
}

// appendsWithSnapshots returns a run in which S4 misses some Appends and then becomes the leader. Later, S5 catches up,
// often through a snapshot, and takes over. Only the values of these two follow their logs, because the other servers have
// applied entries that S4 overwrites.
func appendsWithSnapshots(t *testing.T, seed uint64) *script.Scenario {
	dice := rand.New(rand.NewPCG(seed, 0))
	text := fmt.Sprintf("servers 5\nclients 4\nseed %d\nsnapshot %d\nworkload none\n", seed, 200+dice.IntN(400))
	text += "without pre-vote leader-stickiness check-quorum election-restriction\n"
	at := 500
	add := func(line string) {
		at += 30
		text += fmt.Sprintf("at %dms %s\n", at, line)
	}
	addAppends := func(most int) {
		for range 1 + dice.IntN(most) {
			add(fmt.Sprintf("append c%d x v%d.", 1+dice.IntN(4), at))
		}
	}
	add("crash s4")
	add("crash s5")
	at += 600
	addAppends(8)
	for _, next := range []string{"s4", "s5"} {
		add("restart " + next)
		if next == "s5" {
			at += 400
		}
		text += fmt.Sprintf("at %dms timeout %s\n", at, next)
		at += 200
		addAppends(40)
	}

	sc, err := script.Parse(strings.NewReader(text), "appends")
	if err != nil {
		t.Fatalf("parsing %q: %v", text, err)
	}
	return sc
}

// compareLostWritesWithValue returns how often the leader's snapshot covered a lost write.
func compareLostWritesWithValue(t *testing.T, seed uint64) (inSnapshots int) {
	s, err := cluster.Open(builtin.Code(), appendsWithSnapshots(t, seed), cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}
	var v cluster.View
	confirmed := map[string]kv.ClientID{}
	for s.Now().Duration() < 5*time.Second && s.Step() {
		s.View(&v)
		for _, c := range v.Clients {
			if c.Completed > 0 {
				confirmed[c.LastOp.Value] = c.ID
			}
		}
		leader := settledLeader(&v)
		if leader == nil || leader.ID < 4 {
			continue
		}

		value, _ := facts.ValueAt(leader, "x")
		hasLost := map[kv.ClientID]bool{}
		for appended, client := range confirmed {
			hasLost[client] = hasLost[client] || !bytes.Contains(value, []byte(appended))
		}
		report := damage.In(&v)
		for i, c := range v.Clients {
			if got := report.HasLostWrite(&v.Clients[i]); got != hasLost[c.ID] {
				t.Fatalf("after event %d, %v has lost a write: got %v, want %v; the leader's value is %q", v.Events, c.ID, got, hasLost[c.ID], value)
			}
		}
		if slices.ContainsFunc(report.LostWrites(), func(w cluster.ConfirmedWrite) bool { return w.Index <= leader.Raft.Snapshot.Index }) {
			inSnapshots++
		}
	}
	return inSnapshots
}

// settledLeader returns the only leader if it's in the latest term and has applied its whole log, and otherwise nil.
func settledLeader(v *cluster.View) *cluster.ServerView {
	leader := v.Leader()
	if len(v.ServersWhere((*cluster.ServerView).Leads)) != 1 || leader.Raft.Term < facts.HighestTerm(v) {
		return nil
	}
	if leader.KV.Applied < leader.Raft.Last() || leader.Raft.LastTerm() < leader.Raft.Term {
		return nil
	}
	return leader
}
