package replay

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/raft"
)

var seeds = flag.Uint64("seeds", uint64(slow.Count(1, 3)), "number of simulated runs")

// staged merges the records, and plays the recording to its end.
func (s *simulation) staged() (run *Run, end *cluster.Session, feed string) {
	run = must(Merge(s.t.Context(), s.folder))
	rec := must(recording.Read(string(run.Recording), "test"))
	end = must(cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true}))
	for !end.AdvanceTo(rec.End.At) {
	}
	notes, _ := end.Notes(0)
	var lines []string
	for _, n := range notes {
		if lines = append(lines, n.Text); strings.Contains(n.Text, " stops: ") {
			s.t.Fatal(n.Text)
		}
	}
	if len(end.Skipped()) > 0 {
		s.t.Fatal(end.Skipped())
	}
	return run, end, strings.Join(lines, "\n")
}

func TestTheStageEndsInTheStateOfTheMachines(t *testing.T) {
	state := func(r *raft.Status, s *kv.ServerStatus) string {
		return fmt.Sprintf("%v %s", []any{r.Role, r.Term, r.Vote, r.Leader, r.Commit, r.Snapshot.Index, r.Last(), s.Applied, len(s.Sessions)}, s.Keys)
	}
	for seed := range *seeds {
		s := simulate(t, seed, record.FileLimit).run(3)
		run, end, _ := s.staged()
		if !run.Verdict.OK() || run.Verdict.Linearizable != check.Yes || len(run.Gaps)+len(run.Notes) > 0 || run.Processes != 6 || run.Operations < 50 {
			t.Fatalf("seed %d: %d operations, %+v, %q, %q", seed, run.Operations, run.Verdict, run.Gaps, run.Notes)
		}
		var v cluster.View
		end.View(&v)
		for i, got := range v.Servers {
			var want cluster.ServerView
			s.hosts[i].node.Inspect(&want.Raft)
			s.hosts[i].service.Inspect(&want.KV)
			if got, want := state(&got.Raft, &got.KV), state(&want.Raft, &want.KV); got != want {
				t.Fatalf("seed %d: the stage shows\n%s\ninstead of\n%s", seed, got, want)
			}
		}
		if h := end.Judge().KeyHistory("x"); !h.Work(1<<24) || h.Linearizable != check.Yes || end.Judge().Operations() != run.Operations {
			t.Fatalf("seed %d: the history has %d of %d operations: %s %s", seed, end.Judge().Operations(), run.Operations, h.Linearizable, h.Reason)
		}
	}
}

func TestAServiceWithoutItsSessionTableIsCaught(t *testing.T) {
	run, end, _ := simulate(t, 1, record.FileLimit, "session-table").run(1).staged()
	if shown := end.Judge().Violations(); run.Verdict.ExactlyOnce || len(shown) != 1 || shown[0].Property != check.ExactlyOnce {
		t.Errorf("the verdict is %+v, and the stage shows %+v", run.Verdict, shown)
	}
}

// removeRecord replaces the folder of a finished simulation by a copy without one file or folder. The hosts
// still have the originals open, so Windows would not delete those.
func (s *simulation) removeRecord(name string) error {
	originals := os.DirFS(s.folder)
	s.folder = s.t.TempDir()
	if err := os.CopyFS(s.folder, originals); err != nil {
		return err
	}
	return os.RemoveAll(s.folder + name)
}

func TestGapsAreStatedAndAccuseNobody(t *testing.T) {
	const first, second = "/s1/records/00000001.rec", "/s1/records/00000002.rec"
	for want, damage := range map[string]func(*simulation) error{
		"S1 has no record":                  func(s *simulation) error { return s.removeRecord("/s1") },
		"S1 lacks a record before number 2": func(s *simulation) error { return s.removeRecord(first) },
		"record 2 of S1 is missing":         func(s *simulation) error { return s.run(1).removeRecord(second) },
		"00000002.rec is unreadable":        func(s *simulation) error { return os.Truncate(s.folder+second, 5) },
		"message of S1 that no record":      func(s *simulation) error { return os.Truncate(s.folder+second, 4000) },
		"rest of record 1 of S1 is unreadable": func(s *simulation) error {
			b := must(os.ReadFile(s.folder + first))
			clear(b[len(b)/2:])
			return os.WriteFile(s.folder+first, b, 0o600)
		},
		"record 3 of S1 reaches its size limit": func(s *simulation) error {
			s.limit = 24000
			s.run(1).pass(1000, nil)
			return nil
		},
		"its records do not explain": func(s *simulation) error {
			for _, records := range []bool{false, true} {
				for i := range s.hosts {
					s.hosts[i].start(records)
				}
				s.pass(500, nil)
			}
			return nil
		},
	} {
		s := simulate(t, 2, record.FileLimit).run(1)
		must(0, damage(s))
		run, end, feed := s.staged()
		if !strings.Contains(fmt.Sprint(run.Gaps), want) || !run.Verdict.OK() || run.Checked >= run.Length {
			t.Errorf("%s: gaps %q, %+v up to %v of %v", want, run.Gaps, run.Verdict, run.Checked, run.Length)
		}
		if h := end.Judge().KeyHistory("x"); !h.Work(1<<20) || h.Linearizable != check.Unknown || len(end.Judge().Quick().Judged) > 0 {
			t.Errorf("%s: the stage has a verdict", want)
		}
		if strings.Contains(want, "of S1") && !strings.Contains(feed, "S1 is not recorded") {
			t.Errorf("%s: the stage shows a crash", want)
		}
	}
}

func TestDaysWithoutAStepAreShortened(t *testing.T) {
	s := simulate(t, 3, record.FileLimit).run(0)
	s.now += 72 * time.Hour
	if run, _, _ := s.run(0).staged(); len(run.Notes) != 1 || run.Length > time.Minute || len(run.Gaps) > 0 {
		t.Errorf("length %v, notes %q, gaps %q", run.Length, run.Notes, run.Gaps)
	}
}

func TestDifferentClocksKeepTheElapsedTimes(t *testing.T) {
	clocks := [][3]time.Duration{{0, 30 * time.Second, 72 * time.Hour}, {5 * time.Minute, 0, 0}}
	for _, ahead := range clocks {
		s := (&simulation{t: t, limit: record.FileLimit, ahead: ahead}).begin(1)
		for i := range s.hosts { // each is down for longer than the random skew
			s.pass(500, nil)
			s.pass(2100, &s.hosts[i])
			s.hosts[i].start(true)
		}
		s.pass(500, nil)
		run := must(Merge(t.Context(), s.folder))
		if (run.Length-s.now).Abs() > time.Duration(maxLatency) || !run.Verdict.OK() || len(run.Gaps)+len(run.Notes) > 0 {
			t.Errorf("%v ahead: %v instead of %v; %+v, %q, %q", ahead, run.Length, s.now, run.Verdict, run.Gaps, run.Notes)
		}
	}
}

func TestTheTriesOfAGetAreOneOperation(t *testing.T) {
	operations := func(tries int) int {
		s := simulate(t, 1, record.FileLimit).run(0)
		s.now += 5 * time.Second
		for get := range 3 {
			for try := range tries {
				s.readers++
				op := kv.Op{Kind: kv.Get, Key: "x", Value: fmt.Sprint(get)}
				s.hosts[try%3].serve(&kv.ServerDeliver{Req: &kv.Request{Command: kv.Command{Client: 1<<31 + s.readers, Seq: 1, Op: op}, Try: 1}})
			}
		}
		s.pass(0, nil)
		run, end, _ := s.staged()
		if !run.Verdict.OK() || len(run.Gaps) > 0 || end.Judge().Operations() != run.Operations {
			t.Errorf("%d operations, and %d on the stage; %+v, %q", run.Operations, end.Judge().Operations(), run.Verdict, run.Gaps)
		}
		return run.Operations
	}
	if none, many := operations(0), operations(7); many != none+3 {
		t.Errorf("three Gets count as %d", many-none)
	}
}

func TestEntriesWithOneIndexAndTermStayDifferent(t *testing.T) {
	out := &report{checksEnded: true}
	entries := translator{out: out, ops: newOperations(out), cache: map[entryID]entry{}}
	translate := func(value string) string {
		c := kv.Command{Client: 1, Seq: 1, Op: kv.Op{Kind: kv.Put, Key: "x", Value: value}}
		return string(entries.translate(&raft.Entry{Index: 1, Term: 1, Kind: raft.EntryCommand, Data: c.AppendTo(nil)}).Data)
	}
	if a, b := translate("a"), translate("b"); a == b || a != translate("a") {
		t.Errorf("the judge gets %q and %q", a, b)
	}
}

func TestWrongFoldersAreRefused(t *testing.T) {
	a, b := simulate(t, 1, record.FileLimit).run(0).folder, simulate(t, 2, record.FileLimit).run(0).folder
	for want, folders := range map[string][]string{
		"different clusters": {a + "/s1", b + "/s2"}, "folder once": {a, a + "/s1"}, "has no records": {t.TempDir()}, "--record": {a + "/none"},
	} {
		if _, err := Merge(t.Context(), folders...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// The translation of a leader's unsaved entry can find a gap, and so end the recording just before that entry is written.
func TestAnEntryAfterTheEndOfTheRecordingIsIgnored(t *testing.T) {
	w := &tapeWriter{texts: map[string]bool{}}
	w.end("a checker has found a violation")
	states := stateWriter{out: w, id: 1}
	states.writeUnsaved(new(raft.Status), []raft.Entry{{Index: 1, Term: 1}})
	if len(w.events) != 0 {
		t.Errorf("got %d events, want none", len(w.events))
	}
}
