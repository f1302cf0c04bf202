package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	shipped "raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

const dir = "../../../docs/scenarios"

var code = builtin.Code()

// seeds are tried in addition to the seed in the file, because the statements in a header must
// follow from the actions and not from luck.
var seeds = []uint64{0, 1001, 1002, 1003}

// promises contains the checks of the headers' statements that `expect` cannot express, by file.
var promises = map[string]func(*run){
	"election.txt":             election,
	"partition.txt":            partition,
	"appends.txt":              appends,
	"figure8.txt":              figure8,
	"election-restriction.txt": electionRestriction,
	"persistent-vote.txt":      persistentVote,
	"lost-append.txt":          lostAppend,
	"figure8-futures.txt":      figure8Futures,
	"grow.txt":                 grow,
	"replace.txt":              replace,
	"remove-leader.txt":        removeLeader,
	"disruptive.txt":           disruptive,
	"session-expired.txt":      sessionExpired,
}

func TestEveryScenarioDoesWhatItsHeaderSays(t *testing.T) {
	for _, s := range shipped.All() {
		listed := slices.Contains(shipped.Library(), s)
		if !listed && promises[s.File()] == nil {
			t.Errorf("%s is not in the library, and no test checks its header", s.Name)
		}
	}
	for base, promise := range promises {
		for _, seed := range seeds {
			t.Run(fmt.Sprintf("%s/seed=%d", base, seed), func(t *testing.T) {
				promise(open(t, base, seed))
			})
		}
	}
}

// run is a scenario in progress.
type run struct {
	session *cluster.Session
	t       testing.TB
	name    string
	seed    uint64
	view    cluster.View
}

// open opens a scenario. Seed 0 selects the seed in the file. change modifies the scenario.
func open(t testing.TB, name string, seed uint64, change ...func(*script.Scenario)) *run {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	if s := shipped.New(name, string(text)); s.Summary() == "" {
		t.Errorf("%s has the title %q, want the form `# Heading: summary` in its first comment", name, s.Title)
	}
	if n := strings.Count(string(text), "\n# "); n < 5 {
		t.Errorf("%s has %d comment lines after its first line, want at least 5", name, n)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), name)
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	if seed != 0 {
		sc.Config.Seed = seed
	}
	for _, f := range change {
		f(sc)
	}
	s, err := cluster.Open(code, sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening %s with seed %d: %v", name, sc.Config.Seed, err)
	}
	return &run{session: s, t: t, name: name, seed: seed}
}

// selectSecondFuture is a change for open.
func selectSecondFuture(sc *script.Scenario) {
	*sc = script.Scenario{Config: sc.Config, Set: sc.Set, Steps: sc.Branches()[1].Steps}
}

// to advances to the time d, ignores violations, and returns a view.
func (r *run) to(d time.Duration) *cluster.View {
	r.t.Helper()
	for !r.session.AdvanceTo(netsim.Time(d)) {
	}
	for _, s := range r.session.Skipped() {
		r.t.Errorf("the step in line %d was skipped, want all performed: %v", s.Step.Line, s.Err)
	}
	r.session.View(&r.view)
	return &r.view
}

// end runs the scenario to its end and returns the verdict.
func (r *run) end() check.Verdict {
	r.t.Helper()
	r.to(r.session.Config().For)
	v := r.session.Final()
	r.session.View(&r.view)
	return v
}

// wantCleanEnd runs the scenario to its end. There must be no violation, and all logs must be equal.
func (r *run) wantCleanEnd() {
	r.t.Helper()
	v := r.end()
	if !v.OK() {
		r.t.Errorf("got the violations %+v at the end, want none", v.Violations)
	}
	expect.Equal(r.t, "the final verdict on linearizability", v.Linearizable, check.Yes)
	for _, s := range r.view.Servers {
		expect.Equal(r.t, s.ID.String()+" is up at the end", s.Up, true)
		expect.Equal(r.t, s.ID.String()+"'s final commit index, which must equal s1's", s.Raft.Commit, r.view.Servers[0].Raft.Commit)
	}
	for _, c := range r.view.Clients {
		if c.Busy {
			r.t.Errorf("in the end %s still waits for %s, want all clients idle", c.ID, c.Op)
		}
	}
}

// notes returns the sentences of a kind between two times.
func (r *run) notes(kind cluster.NoteKind, from, to time.Duration) (list []cluster.Note) {
	all, _ := r.session.Notes(0)
	for _, n := range all {
		if n.Kind == kind && n.At >= netsim.Time(from) && n.At <= netsim.Time(to) {
			list = append(list, n)
		}
	}
	return list
}

func (r *run) server(id raft.ID) *cluster.ServerView { return &r.view.Servers[id-1] }

func (r *run) client(id kv.ClientID) *cluster.ClientView { return &r.view.Clients[id-1] }

// holds returns the entries with an operation of a client in the log of a server.
func (r *run) holds(id raft.ID, c kv.ClientID, value string) (at []raft.Entry) {
	for _, e := range r.server(id).Raft.Log {
		if e.Kind != raft.EntryCommand {
			continue
		}
		if cmd, err := kv.DecodeCommand(e.Data); err == nil && cmd.Client == c && (value == "" || cmd.Op.Value == value) {
			at = append(at, e)
		}
	}
	return at
}

// read returns the result of a client's last Get.
func (r *run) read(c kv.ClientID) string { return string(r.client(c).Last.Value) }

func election(r *run) {
	r.to(309 * time.Millisecond)
	for _, s := range r.view.Servers {
		expect.Equal(r.t, s.ID.String()+"'s vote in term 1", s.Raft.Vote, 1)
	}
	r.to(920 * time.Millisecond)
	for _, id := range []raft.ID{2, 5} {
		expect.Equal(r.t, id.String()+"'s role after the split vote", r.server(id).Raft.Role, raft.Candidate)
		expect.Equal(r.t, id.String()+"'s term after the split vote", r.server(id).Raft.Term, 2)
		expect.Len(r.t, id.String()+"'s votes after the split vote", r.server(id).Raft.Votes, 2)
	}
	r.wantCleanEnd()
	expect.Len(r.t, "elections won", r.notes(cluster.NoteLeader, 0, r.session.Config().For), 2)
	expect.Equal(r.t, "S2's vote in term 3", r.server(2).Raft.Vote, 5)
	expect.Equal(r.t, "the crashed leader's final role", r.server(1).Raft.Role, raft.Follower)
	expect.Equal(r.t, "the crashed leader's final term", r.server(1).Raft.Term, 3)
}

func partition(r *run) {
	r.to(2 * time.Second)
	expect.Equal(r.t, "S1's role before the heal", r.server(1).Raft.Role, raft.Leader)
	expect.Equal(r.t, "S1's term before the heal", r.server(1).Raft.Term, 1)
	expect.Equal(r.t, "S1's commit index before the heal", r.server(1).Raft.Commit, 2)
	expect.Equal(r.t, "S3's commit index before the heal", r.server(3).Raft.Commit, 4)
	expect.Equal(r.t, "C1 waits before the heal", r.client(1).Busy, true)
	r.wantCleanEnd()
	if copies := r.holds(1, 1, "B"); expect.Len(r.t, "copies of C1's Append in S1's final log", copies, 1) {
		expect.Equal(r.t, "the index of C1's retry", copies[0].Index, 5)
	}
}

func appends(r *run) {
	r.to(358 * time.Millisecond)
	expect.Equal(r.t, "committed entries once the retries have arrived", r.view.Stats.Committed, 0)
	r.wantCleanEnd()
	for c := kv.ClientID(1); c <= 3; c++ {
		expect.Len(r.t, "copies of "+c.String()+"'s Append in S1's final log", r.holds(1, c, ""), 2)
	}
	expect.Equal(r.t, "suppressed duplicates", r.view.Stats.DuplicatesSuppressed, 3)
}

func figure8(r *run) {
	term := func(id raft.ID, index int) raft.Term {
		if log := r.server(id).Raft.Log; len(log) >= index {
			return log[index-1].Term
		}
		return 0
	}
	at := func(when time.Duration, terms ...raft.Term) {
		r.t.Helper()
		r.to(when)
		for i, want := range terms {
			id := raft.ID(i + 1)
			if got := term(id, 2); got != want {
				r.t.Errorf("at %s index 2 of S%d is of term %d, want %d (0 means no entry)", when, id, got, want)
			}
			if got := term(id, 1); got != 1 {
				r.t.Errorf("at %s index 1 of S%d is of term %d, want 1", when, id, got)
			}
		}
	}
	at(695*time.Millisecond, 2, 2, 0, 0, 0)
	at(895*time.Millisecond, 2, 2, 0, 0, 3)
	at(1295*time.Millisecond, 2, 2, 2, 2, 3)
	expect.Equal(r.t, "S1's role in Figure 8(c)", r.server(1).Raft.Role, raft.Leader)
	expect.Equal(r.t, "S1's term in Figure 8(c)", r.server(1).Raft.Term, 4)
	expect.Equal(r.t, "S1's commit index in Figure 8(c)", r.server(1).Raft.Commit, 0)
	at(1600*time.Millisecond, 2, 3, 3, 3, 3)
	r.wantCleanEnd()
	expect.Equal(r.t, "the final value of x", r.read(3), "other;old;")

	off := open(r.t, r.name, r.seed, func(sc *script.Scenario) {
		sc.Config.Without = []string{"current-term-commit", "leader-noop", "leader-stickiness"}
	})
	off.to(1295 * time.Millisecond)
	expect.Equal(r.t, "S1's commit index in Figure 8(c) without current-term-commit", off.server(1).Raft.Commit, 2)
	off.to(1900 * time.Millisecond)
	off.wantViolation(check.LeaderCompleteness, 1400*time.Millisecond, 1600*time.Millisecond)
}

// wantViolation checks that there is a violation of a property between two times.
func (r *run) wantViolation(p check.Property, from, to time.Duration) {
	r.t.Helper()
	for _, v := range r.session.Judge().Violations() {
		if v.Property == p && v.At >= netsim.Time(from) && v.At <= netsim.Time(to) {
			return
		}
	}
	r.t.Errorf("between %s and %s, want a violation of %s, got %v", from, to, p, r.session.Judge().Violations())
}

// wantFirstViolation checks the first violation, at which the visualizer pauses.
func (r *run) wantFirstViolation(p check.Property, from, to time.Duration) {
	r.t.Helper()
	v := r.session.Judge().Violations()
	if len(v) == 0 || v[0].Property != p {
		r.t.Errorf("got the violations %v, want one of %s first", v, p)
	} else if at := v[0].At.Duration(); at < from || at > to {
		r.t.Errorf("%s is first violated at %s, want between %s and %s", p, at, from, to)
	}
}

// withTheRule plays the same scenario with all rules on. There must be no violation.
func (r *run) withTheRule() *run {
	r.t.Helper()
	on := open(r.t, r.name, r.seed, func(sc *script.Scenario) {
		sc.Config.Without = nil
		sc.Steps = slices.DeleteFunc(sc.Steps, func(s script.Step) bool {
			return s.Action.Verb() == "with" || s.Action.Verb() == "without"
		})
	})
	on.wantCleanEnd()
	return on
}

func electionRestriction(r *run) {
	r.to(790 * time.Millisecond)
	commit := int(r.server(1).Raft.Commit)
	if commit < 5 {
		r.t.Errorf("at 790ms S1's commit index is %d, want at least 5", commit)
	}
	if n := len(r.server(5).Raft.Log); n >= commit {
		r.t.Errorf("at 790ms S5 has %d entries, want fewer than the %d committed ones", n, commit)
	}
	r.to(950 * time.Millisecond)
	r.wantFirstViolation(check.LeaderCompleteness, 800*time.Millisecond, 900*time.Millisecond)
	r.wantViolation(check.AckDurable, 800*time.Millisecond, 950*time.Millisecond)
	r.withTheRule()
}

func persistentVote(r *run) {
	r.to(300 * time.Millisecond)
	r.wantFirstViolation(check.AckDurable, 50*time.Millisecond, 62*time.Millisecond)
	r.wantViolation(check.ElectionSafety, 70*time.Millisecond, 200*time.Millisecond)
	var won []raft.ID
	for _, n := range r.notes(cluster.NoteLeader, 0, 300*time.Millisecond) {
		if n.Term == 1 {
			won = append(won, n.Server)
		}
	}
	expect.DeepEqual(r.t, "the winners of term 1", won, []raft.ID{1, 2})
	r.withTheRule()
}

func lostAppend(r *run) {
	r.to(2900 * time.Millisecond)
	r.wantFirstViolation(check.AckDurable, 2100*time.Millisecond, 2200*time.Millisecond)
	expect.Equal(r.t, "C1 waits for its payment", r.client(1).Busy, false)
	expect.Equal(r.t, "C1's completed operations", r.client(1).Completed, 1)
	v := r.end()
	expect.Equal(r.t, "the history with the lost Append is linearizable", v.Linearizable, check.No)
	expect.Equal(r.t, "the ledger that C3 reads without the rule", r.read(3), "opened;received;")
	for id := raft.ID(1); id <= 5; id++ {
		if at := r.holds(id, 1, ""); len(at) > 0 {
			r.t.Errorf("the payment is in the log of S%d: %v, want it lost", id, at)
		}
	}
	expect.Contains(r.t, "the ledger with the rule", r.withTheRule().read(3), "paid;")
}
