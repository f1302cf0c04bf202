package logs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

// cellOf returns the rectangle of a server's entry, or an empty one.
func cellOf(fr *scene.Frame, id int, i raft.Index) draw.Rect {
	if n := fr.Tree.Find(fmt.Sprintf("cell/%d/%d", id, i)); n != nil {
		return n.Rect
	}
	return draw.Rect{}
}

// equalLogs returns three servers with the same entries.
func equalLogs(entries string) *scenetest.Cluster {
	f := scenetest.New(3, 1, 0)
	for id := 1; id <= 3; id++ {
		f.Log(id, scenetest.Log(entries), 0)
	}
	return f
}

func TestALessonHasAtMostTwoEmptyColumns(t *testing.T) {
	for entries := 2; entries <= 9; entries++ {
		f := equalLogs(strings.Repeat("1:x+=a ", entries))
		if _, grid := logsOf(f, scene.Options{Lesson: true, Whole: true}, laptopLogs); int(grid.Columns) > entries+2 || int(grid.Columns) < entries {
			t.Errorf("a lesson with %d entries shows %v columns, want %d to %d", entries, grid.Columns, entries, entries+2)
		}
	}
}

func TestARefusalShowsItsComparison(t *testing.T) {
	f := equalLogs("1:x+=a 1:x+=b 3:x+=c")
	f.Lead(1, 4, 2, 3)
	lesson := scene.Options{Lesson: true, LogsFirst: true}
	_, calm := logsOf(f, lesson, laptopLogs)
	row := func(o scene.Options, id int) string {
		fr, grid := logsOf(f, o, laptopLogs)
		if o.Lesson && !o.Narrow && grid != calm {
			t.Errorf("a refusal moves the cells from %+v to %+v, want them to stay", calm, grid)
		}
		return strings.ReplaceAll(strings.Join(textsInRow(fr, id), " "), "\u00a0", " ")
	}
	f.Server(3).Refusal = cluster.Refusal{From: 1, Term: 4, PrevIndex: 3, PrevTerm: 3, OwnTerm: 2}
	expect.Contains(t, "the rows of S1 and S3 after S3's refusal", row(lesson, 1)+" "+row(lesson, 3), "Sent to S3 prevLogIndex 3, prevLogTerm 3", "Its entry 3 has term 2, not 3")
	for name, o := range map[string]scene.Options{"outside a lesson": {}, "during a question": {Lesson: true, LogsFirst: true, Asking: true}, "on a phone": {Lesson: true, Narrow: true}} {
		if got := row(o, 3); strings.Contains(got, "Refused") {
			t.Errorf("%s, S3's row says %q, want no 'Refused'", name, got)
		}
	}
	f.Server(2).Refusal = cluster.Refusal{From: 1, Term: 4, PrevIndex: 10, PrevTerm: 3}
	got := row(lesson, 1) + " " + row(lesson, 2)
	expect.Contains(t, "the rows of S1 and S2 after S2 has refused too", got, "It has no entry 10")
	if strings.Contains(got, "Sent") {
		t.Errorf("with two refusals, the rows of S1 and S2 say %q, want no 'Sent'", got)
	}
}

func TestARefusedVoteNamesTheOwnerOfTheLaterLog(t *testing.T) {
	for _, c := range []struct {
		lastIndex raft.Index // the candidate's; the voter's log ends with entry 2 of term 3
		lastTerm  raft.Term
		without   []string
		want      string
	}{
		{lastIndex: 1, lastTerm: 1, want: "S2's log ends in a later term (3 > 1)"},
		{lastIndex: 4, lastTerm: 1, want: "S2's log ends in a later term (3 > 1)"},
		{lastIndex: 1, lastTerm: 3, want: "Same last term, but S2's log is longer (2 > 1)"},
		{lastIndex: 1, lastTerm: 1, without: []string{"compare-last-terms"}, want: "S2's log is longer (2 > 1)"},
		{want: "S3's log is empty"},
	} {
		f := equalLogs("1:x+=a 3:x+=b")
		f.View.Without = c.without
		f.Server(2).Refusal = cluster.Refusal{From: 3, LastIndex: c.lastIndex, LastTerm: c.lastTerm, OwnLastIndex: 2, OwnLastTerm: 3}
		fr, _ := logsOf(f, scene.Options{Lesson: true, LogsFirst: true}, laptopLogs)
		if row := strings.Join(textsInRow(fr, 2), " "); !strings.Contains(row, "No vote for S3 "+c.want) {
			t.Errorf("for a candidate whose log ends at index %d in term %d (rules off: %q), S2's row says %q, want the reason %q", c.lastIndex, c.lastTerm, c.without, row, c.want)
		}
	}
}

func TestNextIndexIsATriangleBelowItsCell(t *testing.T) {
	for next := raft.Index(1); next <= 4; next++ {
		f := equalLogs("1:x+=a 1:x+=b 3:x+=c 3:x+=d")
		f.Lead(1, 4, 2, 3)
		f.Server(1).Raft.Peers = []raft.PeerStatus{{ID: 2, Match: 2, Next: next}}
		fr, _ := logsOf(f, scene.Options{Progress: true}, laptopLogs)
		below := func(i raft.Index) draw.Rect {
			r := cellOf(fr, 2, i)
			return draw.Rect{X: r.X, Y: r.Y + r.H, W: r.W, H: cellOf(fr, 3, i).Y - r.Y - r.H}
		}
		var triangle, dot bool
		for i := range fr.List.Cmds {
			c := &fr.List.Cmds[i]
			triangle = triangle || c.Op == draw.OpPolygon && below(next).Contains(fr.List.Points(c)[0])
			dot = dot || c.Op == draw.OpCircle && below(2).Contains(c.Center)
		}
		row := textsInRow(fr, 2)
		expect.Equal(t, fmt.Sprint("a triangle is below nextIndex ", next), triangle, true)
		expect.Equal(t, fmt.Sprint("a dot is below matchIndex 2, with nextIndex ", next), dot, true)
		for _, want := range []string{"match 2", fmt.Sprint("next ", next)} {
			if !slices.Contains(row, want) {
				t.Errorf("S2's row has the texts %q, want %q among them", row, want)
			}
		}
	}
}

func TestANarrowCellKeepsTheFirstLetterOfItsValue(t *testing.T) {
	for _, area := range []draw.Rect{laptopLogs, phoneLogs} {
		f := equalLogs("1:no-op 1:name=Zoe" + strings.Repeat(" 1:x+=A", 10))
		fr, _ := logsOf(f, scene.Options{}, area)
		if cellOf(fr, 1, 2).Empty() {
			fr = &scene.Frame{View: fr.View, List: new(draw.List), Tree: fr.Tree}
			fr.Tree.Reset()
			fr.Logs(area, scene.LogScroll{})
		}
		if row := textsInRow(fr, 1); !slices.ContainsFunc(row, func(s string) bool { return strings.Contains(s, "Z") }) {
			t.Errorf("in %+v, the row has %q, want the Z of name=Zoe", area, row)
		}
	}
}

// A column without width would send the search for the heading's step into an endless loop.
func TestExamColumnsHaveAPositiveWidthInAnyArea(t *testing.T) {
	f := equalLogs(strings.Repeat("1:x+=a ", 40))
	refusal := cluster.Vote{Server: 2, Reason: "its log ends in a later term (4 > 2)", Brief: "last term 4 > 2"}
	answer := &cluster.Answer{Candidate: 1, Votes: []cluster.Vote{refusal}}
	for _, scale := range []float32{1, 1.3, 1.8} {
		for width := float32(40); width <= 400; width += 5 {
			o := scene.Options{Type: scale, Answer: answer}
			o.Subject.Index = 1
			if _, grid := logsOf(f, o, draw.Rect{W: width, H: 300}); grid.Pitch <= 0 {
				t.Errorf("at a width of %v and a scale of %v, the column pitch is %v points, want a positive one", width, scale, grid.Pitch)
			}
		}
	}
}
