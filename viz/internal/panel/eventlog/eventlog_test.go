package eventlog

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

func TestANoteMustMatchEveryPartOfAFilter(t *testing.T) {
	n := cluster.Note{Kind: cluster.NoteClient, Says: cluster.SaysRedirect, Server: 12, Peer: 3, Client: 2}
	for f, want := range map[Filter]bool{
		{}: true, {server: 12}: true, {server: 3, client: 2}: true, {server: 1}: false, {server: 3, client: 1}: false, {kind: 1, client: 2}: false,
	} {
		if f.passes(&n) != want {
			t.Errorf("the filter %+v passes S12's redirect of C2 to S3: got %v, want %v", f, !want, want)
		}
	}
}

// partitioned returns the notes and the view after 5 s in which C4 has retried in a minority.
func partitioned(t *testing.T) (In, *cluster.View) {
	const text = "seed 42\nworkload none\nlatency 8ms..16ms\nat 1s partition s4 s5 c4\nat 1s fire 5\n"
	run, v := widgettest.Run(t, builtin.Code(), text, 6*time.Second)
	notes, _ := run.Session().Notes(0)
	return In{Past: notes}, v
}

// The retries and pre-votes of a long partition stay below the election that the partition causes.
func TestRetriesDoNotBuryAnElection(t *testing.T) {
	in, v := partitioned(t)
	var texts []string
	for _, l := range slices.Backward(new(Panel).lines(in)) {
		texts = append(texts, l.Text)
		if l.Kind == cluster.NoteLeader {
			break
		}
		if len(texts) > 1 && (l.Attempt > 0 || l.Kind == cluster.NoteOther) {
			t.Errorf("%q is above the election, want retries and minor notes below it", l.Text)
		}
	}
	if got := v.Client(4).Try; got < 20 {
		t.Errorf("the cut-off C4 has made %d tries, want at least 20, enough to bury the election", got)
	}
	if len(texts) > 16 {
		t.Errorf("the event log has %d lines down to the election, want at most 16: %q", len(texts), texts)
	}
}

func TestAPressVisitsALineOrOpensAFoldedOne(t *testing.T) {
	in, v := partitioned(t)
	var p Panel
	s := widgettest.New(t, v, func(s *widgettest.Screen) { p.Draw(s.Surface, s.Frame, s.Area, in) })
	lines := slices.DeleteFunc(slices.Clone(s.Frame.Tree.Nodes), func(n ui.Node) bool { return !strings.HasPrefix(n.ID, "note/") })
	if len(lines) == 0 {
		t.Fatalf("the event log has no lines to press, want some; it shows:\n%s", s.Text())
	}
	intent := s.Press(lines[0].ID)
	if visit, ok := intent.(*Visit); ok {
		expect.Equal(t, "the event visited by pressing the first (newest) line", visit.Note.ID, in.Past[len(in.Past)-1].ID)
	} else {
		t.Errorf("pressing the first line gives a %T, want a *Visit", intent)
	}
	folded := len(p.lines(in))
	if !slices.ContainsFunc(lines[1:], func(n ui.Node) bool { return s.Press(n.ID) == nil }) {
		t.Fatalf("no line opens when pressed, want a folded one among:\n%s", s.Text())
	}
	if opened := len(p.lines(in)); opened < folded+minFolded {
		t.Errorf("opening a folded line turns %d lines into %d, want at least %d", folded, opened, folded+minFolded)
	}
}

// A line that counts later events must state their time. So each line stays as it is if the run ends at its time.
func TestNoLineIncludesEventsLaterThanItsTimestamp(t *testing.T) {
	const text = "seed %d\nworkload none\nloss 10%%\nat 0.1s fire 5\nat 0.6s partition s4 s5 c4\nat 0.6s fire 5\nat 1.2s heal\n"
	for seed := range 6 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			run, _ := widgettest.Run(t, builtin.Code(), fmt.Sprintf(text, seed), 2*time.Second)
			notes, _ := run.Session().Notes(0)
			for _, filter := range []Filter{{}, {server: 4}, {client: 4}} {
				for _, line := range (&Panel{filter: filter}).lines(In{Past: notes}) {
					end := max(line.At, line.Until)
					known := slices.DeleteFunc(slices.Clone(notes), func(n cluster.Note) bool { return n.At > end })
					isSame := func(l scene.EventLogLine) bool {
						return l.ID == line.ID && l.Text == line.Text && l.Attempt == line.Attempt && l.Folds == line.Folds
					}
					if !slices.ContainsFunc((&Panel{filter: filter}).lines(In{Past: known}), isSame) {
						t.Fatalf("filter %+v: the line %q with %d folded notes changes or vanishes if the run ends at its timestamp %v, want it unchanged", filter, line.Text, line.Folds, end)
					}
				}
			}
		})
	}
}
