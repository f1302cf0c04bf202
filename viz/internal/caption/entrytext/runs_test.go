package entrytext_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
)

const paper = "without pre-vote leader-stickiness check-quorum\n"

// settings has the header lines and the further actions of each kind of generated run. %d is a server.
var settings = []struct {
	name, header string
	actions      []string
}{
	{"partitions and crashes", paper, nil},
	{"no no-op", "without leader-noop pre-vote leader-stickiness check-quorum\n", nil},
	{"lost replies", "loss 15%\nduplicate 10%\n", []string{"lose reply", "get c2 x", "put c3 y 7", "append c1 x v via s%d"}},
	{"a duplicating network", "duplicate 50%\n", []string{"resend c1 -> s%d", "resend c2 -> s%d"}},
	{"duplicates without the session table", "duplicate 30%\n", []string{"without session-table", "with session-table"}},
	{"slow disks", paper + "disk 15ms\n", []string{"tear s%d", "pause s%d", "resume all"}},
	{"snapshots", paper + "snapshot 150\n", nil},
	{"sessions", "sessions 2\n", []string{"expire c1"}},
	{"membership", "", []string{"add s6", "add s7 joint", "remove s%d", "remove leader", "demote s%d", "promote all", "remove s%d joint", "isolate leader; fire 3 x"}},
	{"four servers", "servers 4\n" + paper, []string{"partition s1 s2 c1 | s3 s4 c2 c3"}},
	{"wiped disks", paper, []string{"wipe s%d; restart all"}},
	{"a wiped disk changes sides", paper, []string{
		"partition s1 s2 c1 | s3 s4 s5 c2 c3; fire 3 x", "wipe s3; restart all; partition s1 s2 s3 c1 | s4 s5 c2 c3",
	}},
	{"rules off", paper, []string{"without election-restriction", "with election-restriction", "without current-term-commit", "without majority-to-commit"}},
	{"no session table", "loss 15%\n", []string{"without session-table", "without session-table; lose reply"}},
	{"given logs", paper + "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\ncommitted 1\n", nil},
}

var commonActions = []string{
	"fire 3 x", "fire 3 x", "fire 3 x", "isolate leader", "fire 2 x; isolate s%d", "partition s1 s2 c1 | s3 s4 s5 c2 c3",
	"heal", "heal", "crash leader", "crash s%d", "restart all", "restart all", "timeout s%d",
}

func randomHeader(seed uint64) string {
	return fmt.Sprintf("clients 3\nworkload none\nlatency 4ms..16ms\nseed %d\n", seed)
}

// playRandomly performs random ones of the common and some further actions, and then repairs all faults.
func (w *witness) playRandomly(further []string) {
	w.readScreen()
	w.pass(350*time.Millisecond, 10)

	actions := slices.Concat(commonActions, further, further)
	for range 30 {
		server := fmt.Sprint(1 + w.rng.IntN(5))
		w.do(strings.ReplaceAll(actions[w.rng.IntN(len(actions))], "%d", server))
		w.pass([]time.Duration{12, 25, 60, 300}[w.rng.IntN(4)]*time.Millisecond, 15)
	}
	w.finish()
}

// With -v, this test prints how often it has checked each sentence.
func TestCardsRowsAndCaptionsAboutEntriesAreTrueInGeneratedRuns(t *testing.T) {
	counts := map[string]int{}
	for _, setting := range settings {
		for seed := range uint64(slow.Count(2, 5)) {
			t.Run(fmt.Sprint(setting.name, ", seed ", seed), func(t *testing.T) {
				w := newWitness(t, seed, counts)
				w.open(randomHeader(seed) + setting.header)
				w.playRandomly(setting.actions)
			})
		}
	}
	// Not every rule protects the logs, so the screen still predicts without some of them.
	for seed, rule := range slow.OneIn(12, builtin.Code().Raft.Rules) {
		t.Run("without "+rule.Name, func(t *testing.T) {
			w := newWitness(t, uint64(seed), counts)
			w.open(randomHeader(uint64(seed)))
			w.mustDo("without " + rule.Name)
			w.playRandomly(nil)
		})
	}
	for _, rare := range rareRuns {
		t.Run(rare.name, func(t *testing.T) {
			w := newWitness(t, 0, counts)
			w.open("workload none\nelection 1h..2h\n" + paper + rare.header)
			for _, lines := range rare.steps {
				w.mustDo(lines)
				w.pass(200*time.Millisecond, 1)
			}
		})
	}
	if subtests.Filtered() {
		return
	}

	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%7d %s", counts[name], name)
	}
	for _, pattern := range slices.Sorted(maps.Keys(claims)) {
		if slow.On() && counts[pattern] == 0 {
			t.Errorf("no run showed a sentence matching %q, want each pattern in claims checked at least once", pattern)
		}
	}
}

// rareRuns has the situations that generated runs seldom reach.
var rareRuns = []struct {
	name, header string
	steps        []string
}{
	{"an old leader is removed", "servers 3\n", []string{"timeout s1", "isolate s1; append c1 x A via s1; timeout s2", "remove s1 force"}},
	{"an erased disk gives an old leader its majority", "", []string{
		"timeout s4", "partition s1 s2 s3 | s4 s5; append c1 x D via s4; timeout s2", "wipe s3; restart s3", "partition s1 s2 | s3 s4 s5; timeout s5",
	}},
	{"Figure 8", "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\n", []string{"crash s1; timeout s5", "restart s1"}},
}

// A recording lacks facts, so its screen predicts nothing.
func TestARecordingsCardsMakeNoPredictions(t *testing.T) {
	paths, _ := filepath.Glob("../../../../netsim/cluster/recording/testdata/*.rec.txt")
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatalf("reading the recording: %v", err)
			}
			rec, err := recording.Read(string(text), path)
			if err != nil {
				t.Fatalf("parsing the recording: %v", err)
			}
			run, err := travel.Open(rec.Code, rec.Scenario, travel.Options{Recording: rec.End, Cluster: cluster.Options{Narrate: true}})
			if err != nil {
				t.Fatalf("opening the recorded run: %v", err)
			}

			w := newWitness(t, 1, map[string]int{})
			for event := run.Now().Events; event <= run.Now().Events; event++ {
				run.AdvanceTo(travel.Moment{Events: event + 1, At: rec.End.At}, 1_000_000)
				w.run = run.Session()
				w.observe()
				w.readScreen()
			}
			for entry, p := range w.safe {
				t.Errorf("%s calls entry %d of term %d safe, want no prediction, because a recording lacks the facts", p.source, entry.index, entry.term)
			}
			for entry, p := range w.doomed {
				t.Errorf("%s calls entry %d of term %d lost, want no prediction, because a recording lacks the facts", p.source, entry.index, entry.term)
			}
			if w.counts["cards"] == 0 {
				t.Error("no entry has a card, want at least one to check")
			}
		})
	}
	if len(paths) == 0 {
		t.Error("found no recording in netsim/cluster/recording/testdata, want at least one")
	}
}
