package entrytext_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/widget/widgettest"
)

// witness follows a run event by event, and keeps the facts by which the sentences are checked. It reads no notes.
type witness struct {
	t       *testing.T
	rng     *rand.Rand
	run     *cluster.Session
	view    cluster.View
	leaders map[raft.Term][]raft.ID
	commits []commit // the first one of each index, from index 1 on
	sent    map[delivery]bool
	// unsound reports that a needed rule has been off, or that a disk was lost.
	unsound bool
	atEnd   []func()        // checks of predictions
	used    map[string]bool // the patterns of the claims that some sentence has matched
	proofs  int             // the number of exam answers that the run may still ask for
}

// commit is the step in which a server raised its commit index beyond that of all others.
type commit struct {
	entry  raft.Entry
	by     raft.ID // None if the given logs state it
	term   raft.Term
	upTo   raft.Index
	stored []raft.ID // the servers with the entry at upTo on their disks
}

type delivery struct {
	client kv.ClientID
	seq    uint64
	to     raft.ID
}

func newWitness(t *testing.T, seed uint64, used map[string]bool) *witness {
	return &witness{
		t: t, rng: rand.New(rand.NewPCG(seed, 1)), used: used, proofs: 4,
		leaders: map[raft.Term][]raft.ID{}, sent: map[delivery]bool{},
	}
}

func (w *witness) open(text string) {
	observe := func(r *netsim.Record) {
		if q, ok := r.Payload.(*kv.Request); ok && r.Kind != netsim.Lost {
			w.sent[delivery{q.Client, q.Seq, raft.ID(r.Node)}] = true
		}
	}
	sc := widgettest.Parse(w.t, text)
	run, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true, Observe: observe})
	if err != nil {
		w.t.Fatal(err)
	}
	w.run = run
	for i := range sc.Config.Given.Committed {
		w.commits = append(w.commits, commit{entry: raft.Entry{Index: i + 1, Term: sc.Config.Given.CommittedLog()[i]}})
	}
	w.observe()
}

func (w *witness) observe() {
	w.run.View(&w.view)
	for i := range w.view.Servers {
		s := &w.view.Servers[i]
		if s.Up && s.Raft.Role == raft.Leader && !slices.Contains(w.leaders[s.Raft.Term], s.ID) {
			w.leaders[s.Raft.Term] = append(w.leaders[s.Raft.Term], s.ID)
		}
		for index := raft.Index(len(w.commits) + 1); s.Up && index <= s.Raft.Commit; index++ {
			c := commit{entry: raft.Entry{Index: index, Term: w.view.Ledger.CommittedTerm(index)}, by: s.ID, term: s.Raft.Term, upTo: s.Raft.Commit}
			if e := s.Raft.Entry(index); e != nil {
				c.entry = *e
			}
			for k := range w.view.Servers {
				id := w.view.Servers[k].ID
				if term, compacted := w.run.OnDisk(id, c.upTo); compacted || term == c.term {
					c.stored = append(c.stored, id)
				}
			}
			w.commits = append(w.commits, c)
		}
	}
}

// pass lets time pass, and checks all cards at some of its events.
func (w *witness) pass(d time.Duration, oneIn int) {
	for end := w.run.Now().Add(d); w.run.World.Step(end); {
		w.observe()
		if w.rng.IntN(oneIn) == 0 {
			w.checkCards()
		}
	}
}

// do performs actions. It ignores those that do not fit the state of the run.
func (w *witness) do(lines string) {
	for line := range strings.SplitSeq(lines, ";") {
		a, err := script.ParseAction(line)
		if err != nil {
			w.t.Fatal(err)
		}
		_, err = w.run.Act(a)
		w.observe()
		switchedOff := err == nil && a.Verb() == "without"
		w.unsound = w.unsound || switchedOff || w.view.BrokenAssumptions
	}
}

// checkCards checks the cards of the last entries of each row, and those of its overwritten ones. Of the many entries
// that a server knows to be committed, it takes a sample.
func (w *witness) checkCards() {
	all, total := w.run.Notes(0)
	notes := all[max(len(all)-[]int{10, 60, 500}[w.rng.IntN(3)], 0):]
	in := entrytext.In{Run: w.run, View: &w.view, Notes: notes, AllNotes: len(notes) == total}
	for i := range w.view.Servers {
		s := &w.view.Servers[i]
		for _, e := range slices.Concat(s.Raft.Log[max(len(s.Raft.Log)-8, 0):], s.Overwritten) {
			subject := entrytext.Subject{Server: s.ID, Index: e.Index, Term: e.Term}
			isCommon := e.Index <= s.Raft.Commit && w.view.Playback == nil
			if isCommon && w.rng.IntN(8) > 0 {
				continue
			}
			if found, _ := subject.Find(&w.view); found != nil {
				w.checkCard(card{w, s, *found}, entrytext.Describe(in, subject))
			}
		}
	}
}

const paper = "without pre-vote leader-stickiness check-quorum\n"

// settings has the header lines and the further actions of each kind of generated run. %d is a server.
var settings = []struct {
	name, header string
	actions      []string
}{
	{"partitions and crashes", paper, nil},
	{"no no-op", "without leader-noop pre-vote leader-stickiness check-quorum\n", nil},
	{"lost replies", "loss 15%\nduplicate 10%\n", []string{"lose reply", "get c2 x", "put c3 y 7", "append c1 x v via s%d"}},
	{"slow disks", paper + "disk 15ms\n", []string{"tear s%d", "pause s%d", "resume all"}},
	{"snapshots", paper + "snapshot 150\n", nil},
	{"sessions", "sessions 2\n", []string{"expire c1"}},
	{"membership", "", []string{"add s6", "add s7 joint", "remove s%d", "remove leader", "demote s%d", "promote all", "remove s%d joint", "isolate leader; fire 3 x"}},
	{"wiped disks", paper, []string{"wipe s%d; restart all"}},
	{"rules off", paper, []string{"without election-restriction", "with election-restriction", "without current-term-commit", "without majority-to-commit"}},
	{"no session table", "loss 15%\n", []string{"without session-table", "without session-table; lose reply"}},
	{"given logs", paper + "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\ncommitted 1\n", nil},
}

var commonActions = []string{
	"fire 3 x", "fire 3 x", "fire 3 x", "isolate leader", "fire 2 x; isolate s%d", "partition s1 s2 c1 | s3 s4 s5 c2 c3",
	"heal", "heal", "crash leader", "crash s%d", "restart all", "restart all", "timeout s%d",
}

func TestEachSentenceIsTrueInGeneratedRuns(t *testing.T) {
	used := map[string]bool{}
	for _, setting := range settings {
		for seed := range uint64(slow.Count(2, 12)) {
			t.Run(fmt.Sprint(setting.name, " ", seed), func(t *testing.T) {
				w := newWitness(t, seed, used)
				w.open(fmt.Sprintf("servers 5\nclients 3\nworkload none\nlatency 4ms..16ms\nseed %d\n", seed) + setting.header)
				w.checkCards()
				w.pass(350*time.Millisecond, 10)

				actions := slices.Concat(commonActions, setting.actions, setting.actions)
				for range 30 {
					server := fmt.Sprint(1 + w.rng.IntN(5))
					w.do(strings.ReplaceAll(actions[w.rng.IntN(len(actions))], "%d", server))
					w.pass([]time.Duration{12, 25, 60, 300}[w.rng.IntN(4)]*time.Millisecond, 15)
				}

				w.do("heal; restart all; resume all; loss 0%; put c1 z last")
				w.pass(3*time.Second, 300)
				for _, check := range w.atEnd {
					check()
				}
			})
		}
	}

	// An old leader is removed while it holds an entry that nobody will overwrite.
	w := newWitness(t, 0, used)
	w.open("servers 3\nworkload none\n" + paper + "election 1s..2s\n")
	for _, lines := range []string{"timeout s1", "isolate s1; append c1 x A via s1; timeout s2", "remove s1 force"} {
		w.do(lines)
		w.pass(200*time.Millisecond, 1)
	}

	if !slow.On() {
		return
	}
	for _, pattern := range slices.Sorted(maps.Keys(claims)) {
		if !used[pattern] {
			t.Errorf("no run has a sentence for the claim %q", pattern)
		}
	}
}

// A recording lacks facts, so its cards predict nothing, and name no commit.
func TestTheCardsOfRecordingsPromiseNothing(t *testing.T) {
	paths, _ := filepath.Glob("../../../../netsim/cluster/recording/testdata/*.rec.txt")
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := recording.Read(string(text), path)
		if err != nil {
			t.Fatal(err)
		}
		run, err := travel.Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End, Cluster: cluster.Options{Narrate: true}})
		if err != nil {
			t.Fatal(err)
		}

		w := newWitness(t, 1, map[string]bool{})
		w.unsound = true
		for event := run.Now().Events; event <= run.Now().Events; event++ {
			run.AdvanceTo(travel.Moment{Events: event + 1, At: rec.End.At}, 1_000_000)
			w.run = run.Session()
			w.observe()
			w.checkCards()
		}
		for pattern := range w.used {
			if strings.Contains(pattern, "committed it") {
				t.Errorf("%s: a card explains a commit with %q", path, pattern)
			}
		}
		if len(w.used) == 0 {
			t.Errorf("%s has no card", path)
		}
	}
	if len(paths) == 0 {
		t.Error("found no recording")
	}
}
