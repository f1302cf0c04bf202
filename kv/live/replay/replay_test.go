package replay

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
func (s *simulation) staged() (run *Run, end *cluster.Session, eventLog string) {
	run, err := Merge(s.t.Context(), s.folder)
	if err != nil {
		s.t.Fatalf("merging the records: %v", err)
	}
	rec, err := recording.Read(string(run.Recording), "test")
	if err != nil {
		s.t.Fatalf("reading the merged recording: %v", err)
	}
	end, err = cluster.Open(rec.Code, rec.Scenario, cluster.Options{Narrate: true})
	if err != nil {
		s.t.Fatalf("opening the recording in the simulator: %v", err)
	}
	for !end.AdvanceTo(rec.End.At) {
	}
	notes, _ := end.Notes(0)
	var lines []string
	for _, n := range notes {
		if lines = append(lines, n.Text); strings.Contains(n.Text, " stops: ") {
			s.t.Fatalf("playing the recording: %q, want no server to stop", n.Text)
		}
	}
	if len(end.Skipped()) > 0 {
		s.t.Fatalf("playing the recording skipped %v, want nothing skipped", end.Skipped())
	}
	return run, end, strings.Join(lines, "\n")
}

// expectCleanRun checks that a replay has no violation and no gap.
func expectCleanRun(t *testing.T, where string, run *Run) {
	t.Helper()
	if !run.Verdict.OK() {
		t.Errorf("%sthe verdict is %+v, want no violation", where, run.Verdict)
	}
	expect.DeepEqual(t, where+"gaps in the replay", run.Gaps, nil)
}

func TestPlaybackEndsInTheServersFinalState(t *testing.T) {
	state := func(r *raft.Status, s *kv.ServerStatus) string {
		return fmt.Sprintf("%v, term %d, vote %v, leader %v, commit %d, snapshot %d, last index %d, applied %d, %d sessions, keys %s",
			r.Role, r.Term, r.Vote, r.Leader, r.Commit, r.Snapshot.Index, r.Last(), s.Applied, len(s.Sessions), s.Keys)
	}
	for seed := range *seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := simulate(t, seed, record.FileLimit).run(3)
			run, end, _ := s.staged()
			expectCleanRun(t, "", run)
			expect.Equal(t, "linearizable", run.Verdict.Linearizable, check.Yes)
			expect.DeepEqual(t, "notes", run.Notes, nil)
			expect.Equal(t, "processes (three starts and three restarts)", run.Processes, 6)
			if run.Operations < 50 {
				t.Fatalf("got %d operations, want at least 50", run.Operations)
			}
			var v cluster.View
			end.View(&v)
			expect.Equal(t, "servers in the playback", len(v.Servers), len(s.hosts))
			for i, got := range v.Servers {
				var want cluster.ServerView
				s.hosts[i].node.Inspect(&want.Raft)
				s.hosts[i].service.Inspect(&want.KV)
				if got, want := state(&got.Raft, &got.KV), state(&want.Raft, &want.KV); got != want {
					t.Fatalf("s%v's state after the playback:\n got %v\nwant %v", i+1, got, want)
				}
			}
			h := end.Judge().KeyHistory("x")
			expect.Equal(t, "the check of x finished", h.Work(1<<24), true)
			expect.Equal(t, fmt.Sprintf("x is linearizable (reason %q)", h.Reason), h.Linearizable, check.Yes)
			expect.Equal(t, "operations in the playback", end.Judge().Operations(), run.Operations)
		})
	}
}

func TestAServiceWithoutItsSessionTableIsCaught(t *testing.T) {
	run, end, _ := simulate(t, 1, record.FileLimit, "session-table").run(1).staged()
	shown := end.Judge().Violations()
	expect.Equal(t, "the verdict says that each write took effect only once", run.Verdict.ExactlyOnce, false)
	if len(shown) != 1 {
		t.Fatalf("violations in the playback: got %+v, want exactly 1", shown)
	}
	expect.Equal(t, "violated property", shown[0].Property, check.ExactlyOnce)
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

func TestGapsAreReportedWithoutAViolation(t *testing.T) {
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
		t.Run(want, func(t *testing.T) {
			s := simulate(t, 2, record.FileLimit).run(1)
			if err := damage(s); err != nil {
				t.Fatalf("damaging the records: %v", err)
			}
			run, end, eventLog := s.staged()
			expect.Contains(t, "gaps reported for the damaged records", fmt.Sprint(run.Gaps), want)
			if !run.Verdict.OK() {
				t.Errorf("the verdict is %+v, want no violation", run.Verdict)
			}
			if run.Checked >= run.Length {
				t.Errorf("checked %v of the run's %v, want the checks to end earlier, at the gap", run.Checked, run.Length)
			}
			h := end.Judge().KeyHistory("x")
			expect.Equal(t, "the check of x finished", h.Work(1<<20), true)
			expect.Equal(t, "x is linearizable", h.Linearizable, check.Unknown)
			expect.Len(t, "properties judged in the playback", end.Judge().Quick().Judged, 0)
			if strings.Contains(want, "of S1") && !strings.Contains(eventLog, "S1 is not recorded") {
				t.Error("the event log lacks \"S1 is not recorded\", so the gap looks like a crash")
			}
		})
	}
}

func TestDaysWithoutAStepAreShortened(t *testing.T) {
	s := simulate(t, 3, record.FileLimit).run(0)
	s.now += 72 * time.Hour
	run, _, _ := s.run(0).staged()
	if len(run.Notes) != 1 {
		t.Fatalf("got the notes %+v, want one about the shortened idle time", run.Notes)
	}
	if run.Length > time.Minute {
		t.Errorf("the replay of a run with 72 idle hours lasts %v, want at most a minute", run.Length)
	}
	if len(run.Gaps) > 0 {
		t.Errorf("got the gaps %q, want none", run.Gaps)
	}
}

func TestDifferentClocksKeepTheElapsedTimes(t *testing.T) {
	clocks := [][3]time.Duration{{0, 30 * time.Second, 72 * time.Hour}, {5 * time.Minute, 0, 0}}
	for _, ahead := range clocks {
		t.Run(fmt.Sprint("clocks ahead by ", ahead), func(t *testing.T) {
			s := (&simulation{t: t, limit: record.FileLimit, ahead: ahead}).begin(1)
			for i := range s.hosts { // each is down for longer than the random skew
				s.pass(500, nil)
				s.pass(2100, &s.hosts[i])
				s.hosts[i].start(true)
			}
			s.pass(500, nil)
			run := must(Merge(t.Context(), s.folder))
			if (run.Length - s.now).Abs() > time.Duration(maxLatency) {
				t.Errorf("the replay lasts %v, want %v ± %v", run.Length, s.now, time.Duration(maxLatency))
			}
			expectCleanRun(t, "", run)
			expect.DeepEqual(t, "notes", run.Notes, nil)
		})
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
		where := fmt.Sprintf("%d tries: ", tries)
		expectCleanRun(t, where, run)
		expect.Equal(t, where+"operations in the playback", end.Judge().Operations(), run.Operations)
		return run.Operations
	}
	if none, many := operations(0), operations(7); many != none+3 {
		t.Errorf("three Gets of seven tries each count as %v operations, want 3", many-none)
	}
}

func TestEntriesWithOneIndexAndTermStayDifferent(t *testing.T) {
	out := &report{checksEnded: true}
	entries := translator{out: out, ops: newOperations(out), cache: map[entryID]entry{}}
	translate := func(value string) string {
		c := kv.Command{Client: 1, Seq: 1, Op: kv.Op{Kind: kv.Put, Key: "x", Value: value}}
		return string(entries.translate(&raft.Entry{Index: 1, Term: 1, Kind: raft.EntryCommand, Data: c.AppendTo(nil)}).Data)
	}
	a, b := translate("a"), translate("b")
	if a == b {
		t.Errorf("two different entries are both translated to %q, want different data", a)
	}
	expect.Equal(t, "first entry, translated twice", translate("a"), a)
}

func TestWrongFoldersAreRefused(t *testing.T) {
	a, b := simulate(t, 1, record.FileLimit).run(0).folder, simulate(t, 2, record.FileLimit).run(0).folder
	for want, folders := range map[string][]string{
		"different clusters": {a + "/s1", b + "/s2"}, "folder once": {a, a + "/s1"}, "has no records": {t.TempDir()}, "--record": {a + "/none"},
	} {
		if _, err := Merge(t.Context(), folders...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Merge(%q) returned %v, want an error with %q", folders, err, want)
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
		t.Errorf("after the end, the recording got the events %+v, want none", w.events)
	}
}
