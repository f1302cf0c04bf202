package story_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

const stormy = "servers 5\nclients 3\nworkload append\nloss 10%\nduplicate 5%\nfaults crash,partition,pause,disk\nfor 8s\n"

func ofKind(lines []story.Line, kind story.Kind) []story.Line {
	return slices.DeleteFunc(slices.Clone(lines), func(l story.Line) bool { return l.Kind != kind })
}

// Full views of a run with random faults are the reference for proposers, commits and winners.
func TestStoriesAgreeWithTheRun(t *testing.T) {
	slow.Test(t, "tells many stories")
	type step struct {
		event  netsim.EventID
		server raft.ID
	}
	steps := func(lines []story.Line, kind story.Kind) (list []step) {
		for _, l := range ofKind(lines, kind) {
			list = append(list, step{l.Event, l.Server})
		}
		return list
	}
	lost := 0
	for seed, more := range []string{"", "snapshot 600\n", "window 3\n"} {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			text := fmt.Sprintf("%s%sseed %d\n", stormy, more, seed+1)
			begun, committed := map[story.Subject][]step{}, map[story.Subject][]step{}
			s := open(t, text)
			var v cluster.View
			var highest raft.Index
			for s.Now() < netsim.Time(s.Config().For) && s.Step() {
				s.View(&v)
				for i := range v.Servers {
					st, now := &v.Servers[i].Raft, []step{{v.Events, v.Servers[i].ID}}
					if about := (story.Subject{Elected: st.Term}); st.Role == raft.Leader && begun[about] == nil {
						begun[about] = now
					}
					if e := st.Entry(st.Last()); e != nil && begun[story.Subject{Index: e.Index, Term: e.Term}] == nil {
						begun[story.Subject{Index: e.Index, Term: e.Term}] = now
					}
					for ; highest < st.Commit; highest++ {
						committed[story.Subject{Index: highest + 1, Term: v.Ledger.CommittedTerm(highest + 1)}] = now
					}
				}
			}
			for about, want := range begun {
				if about.Index%100 != 0 && committed[about] != nil {
					continue
				}
				lines, kind := told(open(t, text), about, s.Events()).Lines(), story.Proposed
				if about.Elected != 0 {
					kind = story.Elected
				} else if committed[about] == nil && about.Index <= highest {
					lost++
				}
				if got := steps(lines, kind); !slices.Equal(got, want) {
					t.Fatalf("the story of %s has the proposal or win at %+v, want %+v as in the run; its lines are %+v", about, got, want, lines)
				}
				if got := steps(lines, story.Committed); !slices.Equal(got, committed[about]) {
					t.Fatalf("the story of %s has the commit at %+v, want %+v as in the run; its lines are %+v", about, got, committed[about], lines)
				}
				if i := slices.IndexFunc(lines, func(l story.Line) bool { return l.Kind == story.Committed }); i >= 0 && len(ofKind(lines[:i], story.Stored)) < 3 {
					t.Errorf("the story of %s commits after %d stored copies, want at least 3 of 5; its lines are %+v", about, len(ofKind(lines[:i], story.Stored)), lines)
				}
			}
		})
	}
	if lost == 0 && !subtests.Filtered() {
		t.Error("no run lost an entry, want at least one, so that lost entries' stories are checked")
	}
}

func TestAStoryFromALaterCheckpointIsTheSame(t *testing.T) {
	slow.Test(t, "tells many stories")
	for _, about := range []story.Subject{{Index: 400}, {Client: 2, Seq: 60}, {Elected: 2}} {
		t.Run(about.String(), func(t *testing.T) {
			const text, until = stormy + "window 3\nseed 3\n", 30_000
			var latest *cluster.Session
			for s := open(t, text); s.Events() < until/2 && s.Step(); {
				if s.Events()%20 == 0 && about.Before(s) {
					latest = s.Clone()
				}
			}
			if latest == nil {
				t.Fatal("Subject.Before accepts no checkpoint, want one that precedes the story")
			}
			got, want := told(latest, about, until).Lines(), told(open(t, text), about, until).Lines()
			if len(want) == 0 {
				t.Fatal("the story told from the start is empty, want lines to compare")
			}
			if !reflect.DeepEqual(got, want) {
				t.Errorf("told from a checkpoint, the story is\n%+v\nwant the same lines, events and details as from the start:\n%+v", got, want)
			}
		})
	}
}

func TestAFinalStoryDoesNotGrow(t *testing.T) {
	for _, about := range []story.Subject{{Index: 2}, {Client: 6, Seq: 1}, {Elected: 4}} {
		whole := told(open(t, figure8), about, 2000)
		if whole.At() >= 2000 {
			t.Errorf("the story of %s isn't final after 2000 events, want it finished", about)
		}
		for until := netsim.EventID(1); until < whole.At()+20; until += 9 {
			if part := told(open(t, figure8), about, until); part.At() < until && !reflect.DeepEqual(part.Lines(), whole.Lines()) {
				t.Errorf("the story of %s counts as final after %d events, but is\n%+v\nwant the whole story\n%+v", about, until, part.Lines(), whole.Lines())
			}
		}
	}
}

func TestAStoryStaysOpenWhileItsServerIsDown(t *testing.T) {
	if told(open(t, "servers 1\nclients 0\nat 1s crash s1\n"), story.Subject{Index: 2}, 2000).At() < 2000 {
		t.Error("with the only server crashed, the story of entry 2 is final; want it open, because a restart would continue it")
	}
}

func TestTheStoryOfAViolationMarksTheMissingRule(t *testing.T) {
	slow.Test(t, "tells a story for each rule")
	for _, rule := range []string{"current-term-commit", "one-vote-per-term", "session-table", "election-restriction"} {
		t.Run("without "+rule, func(t *testing.T) {
			text, ok := rulelesson.For(rule)
			if !ok {
				t.Fatal("rulelesson.For finds no demonstration of the rule, want one")
			}
			teller := told(open(t, text), story.Subject{Violation: 1}, 1<<20)
			lines := teller.Lines()
			marks := ofKind(lines, story.Departed)
			if len(marks) == 0 {
				t.Fatalf("no line is marked as caused by the missing rule, want at least one in %+v", lines)
			}
			last := lines[len(lines)-1]
			expect.Contains(t, "detail of the first marked line", marks[0].Detail, rule)
			expect.Equal(t, fmt.Sprintf("the last line, %q, is the violation", last.Text), last.Kind == story.Violated, true)
			if teller.At() >= last.Event {
				t.Errorf("Teller.At() = event %d, want it before the violation at event %d", teller.At(), last.Event)
			}
			early := told(open(t, text), story.Subject{Violation: 1}, last.Event-1)
			expect.Len(t, "lines of a story that stops just before the violation", early.Lines(), 0)
			if early.At() < last.Event-1 {
				t.Errorf("a story that stops just before the violation is final at event %d, want it still open at event %d", early.At(), last.Event-1)
			}
		})
	}
}

// BenchmarkWork measures one event of stories that do not end, because a server is down.
func BenchmarkWork(b *testing.B) {
	for name, about := range map[string]story.Subject{
		"search": {Index: 1 << 40}, "entry": {Index: 9}, "term": {Elected: 1}, "violation": {Violation: 1},
	} {
		b.Run(name, func(b *testing.B) {
			teller := story.New(open(b, "servers 5\nclients 5\nat 1ms crash s1\n"), about, 1<<50)
			for b.Loop() {
				if teller.Work(1) {
					b.Fatal("the story has ended, want it to stay open while S1 is down")
				}
			}
		})
	}
}
