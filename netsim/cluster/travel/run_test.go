package travel

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func lines(r *Run) string {
	var list []string
	for _, st := range r.Scenario().Steps {
		list = append(list, st.Action.String())
	}
	return strings.Join(list, ", ")
}

func TestAnActionInThePastStartsAFutureThatCanBeComparedRenamedAndDeleted(t *testing.T) {
	r := play(open(t, "at 3s heal"), 2*second)
	act(t, r, "crash s3")
	old, digest := r.Current(), goTo(r, 4*second)
	goTo(r, second)
	equal(t, "steps saved with the playhead in the past", lines(r), "crash s3, heal")
	if text := written(t, r.Scenario()); !strings.HasPrefix(text, "servers") {
		t.Fatalf("a run with one future needs no format line: want its file to start with \"servers\", got:\n%s", text)
	}
	fork := r.Now()
	act(t, r, "pause s1 s2")
	next := r.Current()
	equal(t, "the new future's steps", lines(r), "pause s1 s2, heal")
	equal(t, "fork point", r.ForkPoint(old, next), fork)
	equal(t, "the old future's name", r.Name(old), "what if S1 and S2 had not paused at 1s, and S3 had crashed at 2s")
	goTo(r, 5*second)
	c, err := r.Compare(old, next)
	must(t, "comparing the old and the new future", err)
	equal(t, "first difference between the old and the new future", c.First.What, fmt.Sprint("event ", fork.Events+1))
	if !slices.ContainsFunc(c.Differences, func(d Difference) bool { return d.What == "state of S3" && d.A == "crashed" }) {
		t.Errorf("the futures differ in %+v, want \"state of S3\" with A (the old future) crashed", c.Differences)
	}
	r.Switch(old)
	r.head.finishSeek()
	equal(t, "the old future's digest after switching back, compared with before the fork", r.Session().Digest(), digest)
	equal(t, "the new future's name", r.Name(next), "what if S1 and S2 had paused at 1s, and S3 had not crashed at 2s")
	must(t, "renaming the new future", r.Rename(next, " slow "))
	equal(t, `name after Rename(" slow "), which trims spaces`, r.Name(next), "slow")
	if r.Rename(old, "slow") == nil {
		t.Error("Rename accepts another future's name, want an error")
	}
	if r.Rename(old, "a\nb") == nil {
		t.Error("Rename accepts a name with a newline, want an error")
	}
	must(t, "deleting the old future", r.Delete(old))
	equal(t, "the new future is current after deleting the old one", r.Current() == next, true)
	equal(t, "error from deleting the old future again", r.Delete(old), errUnknownFuture)
}

func TestRandomDrawsAreTheSameInANewFuture(t *testing.T) {
	r := play(open(t, "loss 10%\nduplicate 5%\nfaults crash"), 5*second)
	want := r.Session().Stats()
	want.Events++
	goTo(r, second)
	act(t, r, "note nothing")
	equal(t, "statistics of a future that adds only a note", play(r, 5*second).Session().Stats(), want)
}

func TestUndoMovesActionsToAnotherFuture(t *testing.T) {
	r := play(open(t, "faults partition"), second)
	before := r.Now()
	act(t, r, "crash s3")
	act(t, r, "crash s4")
	play(r, 5*second)
	equal(t, "Undo of `crash s4` succeeds", r.Undo(), true)
	equal(t, "Undo of `crash s3` succeeds", r.Undo(), true)
	equal(t, "Undo with no action left succeeds", r.Undo(), false)
	equal(t, "playhead after undoing both actions", r.Now(), before)
	equal(t, "number of futures (one with the actions, one without)", len(r.tree.futures), 2)
	equal(t, "name of the future with the undone actions", r.Name(r.tree.futures[0]), "what if S3 had crashed at 1s, and S4 had crashed at 1s")
	equal(t, "digest at 5s, compared with a run without the actions", goTo(r, 5*second), straight(t, parse(t, "faults partition"), 5*second))
}

func TestUndoKeepsThePositionOfASimultaneousStep(t *testing.T) {
	r := open(t, "for 0")
	r.SeekEvent(50)
	r.head.finishSeek()
	r = open(t, fmt.Sprintf("at %v event 50 crash s1\nat %[1]v crash s2", r.Now().At))
	r.SeekEvent(51)
	r.head.finishSeek()
	equal(t, "Undo of `crash s1` succeeds", r.Undo(), true)
	equal(t, "steps after Undo", lines(r), "crash s2")
	equal(t, "digest at 1s, compared with an uninterrupted run's", goTo(r, second), straight(t, r.Scenario(), second))
	equal(t, "event number of the remaining step", r.Scenario().Steps[0].Event, 50)
	equal(t, "Trouble() after Undo", r.Trouble(), "")
}

func TestNotableEventsAreTheSameInBothDirections(t *testing.T) {
	r := open(t, "workload none\nat 1s put c1 x 1\nat 2s crash leader")
	var events []netsim.EventID
	for r.Now().At < 30*second {
		events = append(events, r.Now().Events)
		r.SeekNotable(true)
		r.head.finishSeek()
	}
	if len(events) < 7 {
		t.Fatalf("seeking forward stopped at the events %v, want at least 7: the start, two elections, three commits and the crash", events)
	}
	for _, want := range slices.Backward(events) {
		r.SeekNotable(false)
		r.head.finishSeek()
		equal(t, fmt.Sprint("event reached by seeking back through ", events), r.Now().Events, want)
	}
}

func TestASeekShowsProgressAndCanBeCancelled(t *testing.T) {
	r := open(t, "for 0")
	r.SeekEvent(1001)
	r.Work(250)
	permille, seeking := r.Seeking()
	equal(t, "still seeking after 250 of 1000 events", seeking, true)
	equal(t, "progress in permille after 250 of 1000 events", permille, 250)
	r.Cancel()
	r.head.finishSeek()
	r.Extend(2 * second)
	r.Survey(unlimited)
	equal(t, "the playhead's event after Cancel", r.Now().Events, 251)
	equal(t, "the run's end after Extend", r.End().At, 2*second)
}

func TestCopyReplaysTheCurrentFuture(t *testing.T) {
	r := play(open(t, "at 4s restart s1\nat 5s fire 1"), 4*second)
	act(t, r, "crash s1")
	want := goTo(r, 7*second)
	s := r.Copy(func(s *cluster.Session) bool { return s.Now() < 4*second })
	equal(t, "event at which the copy starts (the last checkpoint before 4s)", s.Events(), lastingEvery)
	s.AdvanceTo(7 * second)
	equal(t, "the copy's digest at 7s, compared with the run's", s.Digest(), want)
}

func TestFuturesNestUpToTheLimit(t *testing.T) {
	slow.Test(t, "makes 256 futures")
	r := open(t, "clients 1")
	for i := range netsim.Time(script.MaxFutures - 1) {
		goTo(r, (i+2)*20*ms)
		goTo(r, (i+1)*20*ms)
		act(t, r, "fire 1")
	}
	want := goTo(r, 6*second)
	r = open(t, written(t, r.Scenario()))
	equal(t, "digest at 6s after saving and reopening, compared with the original's", goTo(r, 6*second), want)
	equal(t, "an uninterrupted run's digest at 6s, compared with the deepest future's", straight(t, r.Scenario(), 6*second), want)
	equal(t, "nesting depth of the current future", r.Current().depth(), script.MaxFutures)
	goTo(r, second)
	_, err := r.Act(script.Heal{})
	equal(t, "error from starting one future too many", fmt.Sprint(err), "a run has at most 256 futures: delete one first")
}

func TestAMillionActionsAreRefused(t *testing.T) {
	_, err := Open(ours(), &script.Scenario{Steps: make([]script.Step, 1e6)}, Options{})
	equal(t, "Open's error", fmt.Sprint(err), "this run has 1000000 actions, but the limit is 200000 in all futures together")
}

func TestASavedRunHasTheSameEvents(t *testing.T) {
	for _, text := range []string{"for 0", "for 0\nloss 5%\nfaults crash", "for 5s\nloss 5%\nfaults crash", "faults pause", "at 4s put c5 x 1"} {
		t.Run(strings.ReplaceAll(text, "\n", "; "), func(t *testing.T) {
			r := play(open(t, text), 3*second) // a run of 5 s is healed now
			act(t, r, "heal")
			act(t, r, "clients 2")
			want := goTo(r, 9*second)
			goTo(r, second)
			sc := parse(t, written(t, r.Saved()))
			if netsim.Time(sc.Config.For) < 9*second {
				t.Fatalf("the saved run lasts %v, want at least the 9s that were played", sc.Config.For)
			}
			equal(t, "the saved run's digest at 9s, compared with the original's", straight(t, sc, 9*second), want)
		})
	}
}

func TestARecordingCannotChange(t *testing.T) {
	end := play(open(t, "for 0"), 4*second).Now()
	r := openWith(t, ours(), "for 0", Options{Recording: end})
	equal(t, "position after playing past the recording's end", play(r, 9*second).Now(), end)
	equal(t, "Step succeeds after the end", r.Step(), false)
	equal(t, "digest at 1s, compared with an uninterrupted run's", goTo(r, second), straight(t, r.Scenario(), second))
	_, err := r.Act(script.Heal{})
	equal(t, "error from acting in a recording", err, ErrRecording)
}

func TestPlayStopsAtAViolationEachTime(t *testing.T) {
	text, err := os.ReadFile("../../../docs/scenarios/figure8-futures.txt")
	must(t, "reading the scenario", err)
	r := open(t, string(text))
	equal(t, "the second future's name", r.Name(r.tree.futures[1]), "what if S3 had not crashed at 1.77s, and S3 had not restarted at 2.02s")
	equal(t, "the third future's name", r.Name(r.tree.futures[2]), "what if S1 had crashed at 1.761s, S3 had not crashed at 1.77s, S3 had not restarted at 2.02s, "+
		"the network had healed at 2.2s, and 2 more actions had differed")
	r.Switch(r.tree.futures[3])
	for i := range 2 {
		goTo(r, 0)
		equal(t, fmt.Sprintf("play %d: Advance went past the violation", i+1), r.Advance(3*second, unlimited), false)
		if len(r.Session().Judge().Violations()) == 0 {
			t.Fatalf("play %d stopped at %v without a violation, want Figure 8's", i+1, r.Now().At)
		}
		equal(t, fmt.Sprintf("play %d: the playhead's event, compared with the violation's", i+1), r.Now().Events, r.Session().Judge().Violations()[0].Event)
	}
}

// The files in testdata stand for those that users have saved. Do not change them.
func TestSavedFilesKeepOpening(t *testing.T) {
	for _, name := range []string{"format2-free-play.txt", "format2-faults.txt"} {
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile("testdata/" + name)
			must(t, "reading the saved file", err)
			r := open(t, string(text))
			equal(t, "text after opening and saving again", written(t, r.Scenario()), string(text))
			r.Survey(unlimited)
			// Event numbers and digests change with the machines. Times do not.
			sc := parse(t, string(text))
			for i, f := range r.Futures() {
				saved := sc.Futures[i]
				equal(t, fmt.Sprint("end of future ", i+1), f.End().At, saved.Until)
				r.Switch(f)
				equal(t, fmt.Sprintf("future %d's digest, compared with an uninterrupted run's", i+1), goTo(r, saved.Until), straight(t, &script.Scenario{Config: sc.Config, Steps: saved.Steps}, saved.Until))
				for _, st := range saved.Steps {
					equal(t, fmt.Sprintf("future %d performed %q by its end at %v", i+1, st, saved.Until), st.In(r.Session().Scenario().Steps), st.At <= saved.Until)
				}
			}
		})
	}
}

func TestCheckpointsStayWithinTheirMemoryBudget(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	r := open(t, benchRun)
	r.checkpoints.budget = 2 << 20
	play(r, 90*second)
	r.SeekEvent(r.Now().Events - 1)
	equal(t, fmt.Sprintf("the first step back replays at most %d events", lastingEvery), r.Work(lastingEvery), true)
	r.SeekEvent(r.Now().Events - 1)
	equal(t, fmt.Sprintf("the second step back replays at most %d events", nearEvery), r.Work(nearEvery), true)
	if held := release(r); held > r.checkpoints.budget*5/4 {
		t.Errorf("checkpoints hold %d bytes, want at most a quarter more than the budget of %d", held, r.checkpoints.budget)
	}
}

func TestShowLeavesTheRunUnchangedIfItRefusesTheTitle(t *testing.T) {
	for name, title := range map[string]string{"in use": "taken", "in use once trimmed": " taken ", "too long": strings.Repeat("x", script.MaxName+1)} {
		t.Run(name, func(t *testing.T) {
			r := play(open(t, "for 0"), second)
			must(t, "naming the first future", r.Rename(r.Current(), "taken"))
			before := r.Now()
			steps := []script.Step{{At: second, Action: script.Heal{}}, {At: 2 * second, Action: script.Heal{}}}
			if err := r.Show(&cluster.Demo{Title: title, Steps: steps}); err == nil {
				t.Errorf("Show accepts the title %q, want an error", title)
			}
			equal(t, "number of futures after the refusal", len(r.Futures()), 1)
			equal(t, "playhead after the refusal", r.Now(), before)
		})
	}
}
