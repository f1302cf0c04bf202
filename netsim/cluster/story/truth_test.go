package story_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lesson"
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
			if !slices.Equal(steps(lines, kind), want) || !slices.Equal(steps(lines, story.Committed), committed[about]) {
				t.Fatalf("seed %d: want %s to begin at %v and commit at %v, got the lines %+v", seed+1, about, want, committed[about], lines)
			}
			if i := slices.IndexFunc(lines, func(l story.Line) bool { return l.Kind == story.Committed }); i >= 0 && len(ofKind(lines[:i], story.Stored)) < 3 {
				t.Errorf("seed %d: %s commits too early, want 3 stored copies first; the lines are %+v", seed+1, about, lines)
			}
		}
	}
	if lost == 0 {
		t.Error("no run lost an entry, want at least one")
	}
}

func TestAStoryFromALaterCheckpointIsTheSame(t *testing.T) {
	slow.Test(t, "tells many stories")
	for _, about := range []story.Subject{{Index: 400}, {Client: 2, Seq: 60}, {Elected: 2}} {
		const text, until = stormy + "window 3\nseed 3\n", 30_000
		var latest *cluster.Session
		for s := open(t, text); s.Events() < until/2 && s.Step(); {
			if s.Events()%20 == 0 && about.Before(s) {
				latest = s.Clone()
			}
		}
		if latest == nil {
			t.Fatalf("%s: Before accepted no checkpoint, want at least one", about)
		}
		got, want := told(latest, about, until).Lines(), told(open(t, text), about, until).Lines()
		if len(want) == 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: from a checkpoint, the story is\n%+v\nwant\n%+v", about, got, want)
		}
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
				t.Errorf("the story of %s counts as final after %d events, but is\n%+v\nwant\n%+v", about, until, part.Lines(), whole.Lines())
			}
		}
	}
	if told(open(t, "servers 1\nclients 0\nat 1s crash s1\n"), story.Subject{Index: 2}, 2000).At() < 2000 {
		t.Error("with the only server crashed, the story of entry 2 is final; want it open, because a restart would continue it")
	}
}

func TestTheStoryOfAViolationMarksTheMissingRule(t *testing.T) {
	slow.Test(t, "tells a story for each rule")
	for _, rule := range []string{"current-term-commit", "one-vote-per-term", "session-table", "election-restriction"} {
		text, ok := lesson.For(rule)
		if !ok {
			t.Fatalf("the rule %s has no demonstration, want one", rule)
		}
		teller := told(open(t, text), story.Subject{Violation: 1}, 1<<20)
		lines := teller.Lines()
		marks := ofKind(lines, story.Departed)
		if len(marks) == 0 {
			t.Fatalf("without %s: got no marked lines, want some", rule)
		}
		last := lines[len(lines)-1]
		expect.Contains(t, fmt.Sprintf("without %s: the first mark", rule), marks[0].Detail, rule)
		expect.Equal(t, fmt.Sprintf("without %s: the last line, %q, is the violation", rule, last.Text), last.Kind == story.Violated, true)
		if teller.At() >= last.Event {
			t.Errorf("without %s: the teller stopped at event %v, want it before the violation at event %v", rule, teller.At(), last.Event)
		}
		if early := told(open(t, text), story.Subject{Violation: 1}, last.Event-1); len(early.Lines()) > 0 || early.At() < last.Event-1 {
			t.Errorf("without %s, before the violation: got the lines %+v at event %d, want none at event %d", rule, early.Lines(), early.At(), last.Event-1)
		}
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
					b.Fatal("the story has ended")
				}
			}
		})
	}
}
