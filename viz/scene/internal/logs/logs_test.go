package logs_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// The notes about a conflict.
const (
	doomed         = "will be overwritten"
	neverCommitted = "can never be committed"
	conflicting    = "conflicts with a commit"
)

// scaled returns a length at the scale of some options.
func scaled(o scene.Options, x float32) float32 { return x * cmp.Or(o.Type, 1) }

var laptopLogs, phoneLogs = draw.Rect{X: 690, Y: 110, W: 660, H: 480}, draw.Rect{Y: 400, W: 390, H: 140}

const firstBurst = "1:no-op 1:x+=D 1:x+=A 1:x+=B 1:x+=C 1:x+=E"

// twoLeaders returns a partition after two bursts. S4 and S3 have F, which cannot commit.
func twoLeaders() *scenetest.Cluster {
	f := scenetest.New(5, 5, 0)
	won, lost := scenetest.Log(firstBurst+" 2:no-op 2:x+=G 2:x+=H 2:x+=I 2:x+=J"), scenetest.Log(firstBurst+" 1:x+=F")
	f.View.Ledger = scenetest.CommittedLog(won[:10])
	f.Log(1, won, 10)
	f.Log(2, won, 8)
	f.Log(3, lost, 6)
	f.Log(4, lost, 6)
	f.Log(5, won, 0)
	f.Lead(4, 1, 3)
	f.Lead(1, 2, 2, 5)
	return f
}

func logsOf(f *scenetest.Cluster, o scene.Options, area draw.Rect) (*scene.Frame, scene.LogGrid) {
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: o}
	return fr, fr.Logs(area, scene.LogScroll{Follow: true})
}

// textsInRow returns the texts in the row of a server, in the order of drawing.
func textsInRow(fr *scene.Frame, id int) (all []string) {
	for _, p := range scenetest.TextsOf(fr.List) {
		if fr.Tree.Find(fmt.Sprint("logs/", id)).Rect.Contains(p.Rect.Center()) {
			all = append(all, p.Text)
		}
	}
	return all
}

func TestCellsAreSolidUpToTheirServersCommitIndex(t *testing.T) {
	f := twoLeaders()
	f.Server(3).Up = false
	fr, _ := logsOf(f, scene.Options{}, laptopLogs)
	for _, s := range f.View.Servers {
		for _, e := range s.Raft.Log {
			cell := fr.Tree.Find(scene.ThingCell(s.ID, e.Index).ID())
			solid := slices.ContainsFunc(fr.List.Cmds, func(c draw.Cmd) bool { return c.Rect == cell.Rect && c.Fill == ui.Dark.Term(e.Term) })
			if solid != (s.Up && e.Index <= s.Raft.Commit) {
				t.Errorf("entry %d of %v (up: %v, commit index %d) is drawn solid: got %v, want %v", e.Index, s.ID, s.Up, s.Raft.Commit, solid, !solid)
			}
		}
	}
	for i := 1; i <= 11; i++ {
		if got := fr.Tree.Find(fmt.Sprint("index/", i)).Value; (got == "committed") != (i <= 10) {
			t.Errorf("the heading of index %d says %q, want exactly indexes 1 to 10 to say committed", i, got)
		}
	}
	for id, want := range map[int][]string{1: {"S1", "10", "DABCEGHI"}, 2: {"S2", "8", "DABCEG"}, 3: {"S3", "–", "–"}, 5: {"S5", "0", `""`}} {
		if got := textsInRow(fr, id)[:3]; !slices.Equal(got, want) {
			t.Errorf("S%d's name, commit index and value read %q, want %q", id, got, want)
		}
	}
}

func TestAnOverwriteIsPredictedOnlyIfItIsCertain(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*scenetest.Cluster)
		want   string
	}{
		"correct Raft":       {func(*scenetest.Cluster) {}, doomed},
		"without pre-vote":   {func(f *scenetest.Cluster) { f.View.Without = []string{"pre-vote"} }, doomed},
		"without a rule":     {func(f *scenetest.Cluster) { f.View.RuleWasOff = true }, conflicting},
		"a lost disk":        {func(f *scenetest.Cluster) { f.View.BrokenAssumptions = true }, conflicting},
		"another Raft":       {func(f *scenetest.Cluster) { f.View.RaftName = "mine" }, conflicting},
		"a seeded bug":       {func(f *scenetest.Cluster) { f.View.Bug = "smelt" }, conflicting},
		"a violation":        {func(f *scenetest.Cluster) { f.View.Verdict.Safety = false }, conflicting},
		"a removed server":   {func(f *scenetest.Cluster) { f.Server(3).Standing = cluster.Outside }, neverCommitted},
		"no commit in place": {func(f *scenetest.Cluster) { f.View.Ledger = scenetest.CommittedLog(scenetest.Log(firstBurst)) }, ""},
	} {
		f := twoLeaders()
		c.change(f)
		fr, _ := logsOf(f, scene.Options{}, laptopLogs)
		for _, note := range []string{doomed, neverCommitted, conflicting} {
			if got := textsInRow(fr, 3); strings.Contains(strings.Join(got, " "), note) != (note == c.want) {
				t.Errorf("%s: S3's row %q has the note %q: got %v, want %v", name, got, note, note != c.want, note == c.want)
			}
		}
	}
}

// Without the consistency check, a follower can store the leader's entries after an entry that conflicts.
func TestTheLeadersEntriesAfterAConflictAreNotMarked(t *testing.T) {
	f := twoLeaders()
	f.View.Verdict.Safety = false
	f.Log(3, scenetest.Log(firstBurst+" 1:x+=F 2:x+=G 2:x+=H 2:x+=I 2:x+=J"), 6)
	f.Log(4, scenetest.Log(firstBurst+" 1:x+=F 1:x+=K 1:x+=L 1:x+=M 1:x+=N"), 6)
	fr, _ := logsOf(f, scene.Options{}, laptopLogs)
	for _, c := range []struct {
		cell string
		want bool
	}{
		{"cell/3/7", true},
		{"cell/3/10", false}, // committed
		{"cell/3/11", false}, // uncommitted, but the leader has it too
		{"cell/4/11", true},
	} {
		expect.Equal(t, c.cell+" conflicts", strings.Contains(fr.Tree.Find(c.cell).Value, conflicting), c.want)
	}
}

func TestAnOpenQuestionHidesConflictsAndClusterWideCommits(t *testing.T) {
	fr, _ := logsOf(twoLeaders(), scene.Options{Asking: true}, laptopLogs)
	for _, c := range fr.List.Cmds {
		if c.Stroke == ui.Dark.Warning || c.Fill == ui.Dark.Warning {
			t.Errorf("a shape has the warning colour, want no warning during a question: %+v", c)
		}
	}
	for id, want := range map[string]string{"cell/5/7": "2, beyond this server's commit index", "cell/3/7": "1, beyond this server's commit index"} {
		if got := fr.Tree.Find(id).Value; !strings.HasSuffix(got, want) {
			t.Errorf("during a question, %s (server/index) says %q, want the suffix %q", id, got, want)
		}
	}
}

func TestAnOpenQuestionMarksOnlyCommitsThatAServerKnowsOf(t *testing.T) {
	ticks := func(f *scenetest.Cluster, asking bool) (n int) {
		fr, _ := logsOf(f, scene.Options{Asking: asking}, laptopLogs)
		for _, node := range fr.Tree.Nodes {
			if node.Value == "committed" {
				n++
			}
		}
		return n
	}
	f := twoLeaders()
	all := ticks(f, false)
	if all <= 2 {
		t.Fatalf("without a question, %d indexes are marked committed, want more than 2", all)
	}
	expect.Equal(t, "indexes marked committed during a question, when S1 knows of all commits", ticks(f, true), all)
	for i := range f.View.Servers { // as after a restart
		f.View.Servers[i].Raft.Commit = 2
	}
	expect.Equal(t, "indexes marked committed during a question, with every commit index at 2", ticks(f, true), 2)
	expect.Equal(t, "indexes marked committed after the question, with every commit index at 2", ticks(f, false), all)
}

func TestLettersFitAPhoneAndALaptop(t *testing.T) {
	burst := scenetest.New(5, 5, 0)
	burst.Log(1, scenetest.Log(firstBurst), 6)
	for _, c := range []struct {
		f       *scenetest.Cluster
		area    draw.Rect
		letters string
	}{{burst, phoneLogs, "DABCE"}, {twoLeaders(), laptopLogs, "DABCEGHIJ"}} {
		fr, g := logsOf(c.f, scene.Options{}, c.area)
		row := textsInRow(fr, 1)
		expect.Equal(t, fmt.Sprintf("the logs are scrolled in %+v", c.area), g.First > 0, false)
		expect.Equal(t, fmt.Sprintf("the number of rows in %+v", c.area), g.Rows, 5)
		expect.Equal(t, fmt.Sprintf("S1's commit index in %+v", c.area), row[1], fmt.Sprint(c.f.Server(1).Raft.Commit))
		for _, letter := range strings.Split(c.letters, "") {
			if !slices.Contains(row, letter) {
				t.Fatalf("in %+v, S1's row has %q, want %s in it", c.area, row, letter)
			}
		}
	}
}

func TestAConflictStaysInView(t *testing.T) {
	for _, c := range []struct {
		more    int
		options scene.Options
		want    string
	}{
		{12, scene.Options{}, "F"},
		{60, scene.Options{}, "F"},
		// A lesson has no folds.
		{12, scene.Options{Lesson: true}, "1"},
		{60, scene.Options{Lesson: true}, "‹ ends at 7, entry 7 " + doomed},
	} {
		more, want := c.more, c.want
		f := twoLeaders()
		long := scenetest.Log(firstBurst + strings.Repeat(" 2:x+=G", more))
		f.View.Ledger = scenetest.CommittedLog(long)
		f.Log(1, long, len(long))
		fr, _ := logsOf(f, c.options, laptopLogs)
		if got := textsInRow(fr, 3); !slices.Contains(got, want) {
			t.Errorf("%d entries later, S3's row has %q, want %q in it", more, got, want)
		}
		expect.Equal(t, fmt.Sprint(more, " entries later, S1's last entry is shown"), fr.Tree.Find(fmt.Sprint("cell/1/", len(long))) != nil, true)
	}
}

func TestMatchAndNextShowOnRequest(t *testing.T) {
	f := twoLeaders()
	f.Server(1).Raft.Peers = []raft.PeerStatus{{ID: 3, Match: 0, Next: 7}}
	f.Server(4).Raft.Peers = []raft.PeerStatus{{ID: 3, Match: 7, Next: 8}}
	for want, o := range map[string]scene.Options{
		"last index 7, x is":        {Selected: scene.ThingServer(2)},
		"matchIndex 0, nextIndex 7": {Progress: true},
		"matchIndex 7, nextIndex 8": {Selected: scene.ThingServer(4)},
	} {
		if fr, _ := logsOf(f, o, laptopLogs); !strings.Contains(fr.Tree.Find("log/3").Value, want) {
			t.Errorf("with Progress = %v and %q selected, S3's row says %q, want %q in it", o.Progress, o.Selected.ID(), fr.Tree.Find("log/3").Value, want)
		}
	}
}

func TestTheLegendHasOnlyTheMarksInUse(t *testing.T) {
	f := twoLeaders()
	for _, hatched := range []bool{false, true} {
		if hatched {
			f.Server(1).Durable--
		}
		fr, _ := logsOf(f, scene.Options{}, laptopLogs)
		said, name := scenetest.JoinedText(fr.List), fmt.Sprintf(" (S1 has an unsaved entry: %v)", hatched)
		expect.Contains(t, "the logs' texts"+name, said, conflicting)
		expect.Equal(t, "the legend says 'not on disk'"+name, strings.Contains(said, "not on disk"), hatched)
		expect.Equal(t, "the legend says 'duplicate'"+name, strings.Contains(said, "duplicate"), false)
	}
}

func TestTheVotersJoinTheValueWhileTheyDiffer(t *testing.T) {
	f := twoLeaders()
	for i := range f.View.Servers {
		f.View.Servers[i].Raft.Config.Voters = []raft.ID{1, 2, 3}
	}
	fr, _ := logsOf(f, scene.Options{}, laptopLogs)
	expect.Equal(t, "S3's third column with equal voters", textsInRow(fr, 3)[2], "DABCE")
	f.Server(1).Raft.Config = raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}, Outgoing: []raft.ID{1, 2, 3}}
	fr, _ = logsOf(f, scene.Options{}, laptopLogs)
	expect.Equal(t, "S1's fourth column with different voters", textsInRow(fr, 1)[3], "1–3 & 1–5")
	expect.Equal(t, "S3's fourth column with different voters", textsInRow(fr, 3)[3], "1–3")
}

func TestLogsUnderLoadShowTheFollowersToo(t *testing.T) {
	f := scenetest.New(9, 40, 0)
	f.View.Load.Workload, f.View.Active = script.Mixed, 40
	all := scenetest.Log(strings.Repeat("1:x+=1.1 ", 500))
	f.Log(1, all, 470)
	f.Log(2, all[:460], 455)
	fr, g := logsOf(f, scene.Options{}, laptopLogs)
	if g.First >= 455 {
		t.Errorf("the visible columns start after index %v, want S2's commit index 455 among them", g.First)
	}
	if row := textsInRow(fr, 2); !slices.Contains(row, "455") {
		t.Errorf("S2's row has the texts %q, want its commit index 455 among them", row)
	}
	if n := len(fr.List.Cmds); n > 200 {
		t.Errorf("logs of 500 entries take %d drawing commands, want at most 200", n)
	}
}

func TestARecordingWithoutCommitIndexesClaimsNone(t *testing.T) {
	f := twoLeaders()
	f.View.Playback = &cluster.Playback{Unread: []string{"commitIndex"}}
	fr, _ := logsOf(f, scene.Options{}, laptopLogs)
	expect.Equal(t, "S5's commit index", textsInRow(fr, 5)[1], "?")
	expect.Equal(t, "the logs have a column 'value of'", strings.Contains(scenetest.JoinedText(fr.List), "value of"), false)
}

func TestFigure7FitsEveryArea(t *testing.T) {
	f := scenetest.EmptyView(7, 0)
	f.Log(7, scenetest.Log(strings.Repeat("3:x=long ", 12)), 0)
	f.Lead(1, 8)
	for _, area := range []draw.Rect{laptopLogs, phoneLogs, {W: 360, H: 125}, {W: 510, H: 390}} {
		fr, g := logsOf(f, scene.Options{Whole: true, Progress: true}, area)
		expect.Equal(t, fmt.Sprintf("the number of rows in %+v", area), g.Rows, 7)
		expect.Equal(t, fmt.Sprintf("S7's first entry is shown in %+v", area), fr.Tree.Find("cell/7/1") != nil, true)
		expect.Equal(t, fmt.Sprintf("S7's last entry is shown in %+v", area), fr.Tree.Find("cell/7/12") != nil, true)
	}
}

func TestLogsAndServiceAreLegible(t *testing.T) {
	views := map[string]*scenetest.Cluster{"two leaders": twoLeaders(), "snapshots": scenetest.FoldedView(), "25 servers": scenetest.EmptyView(25, 100)}
	for _, s := range scenetest.Standard {
		views[s.Name] = s.View()
	}
	for name, f := range views {
		for _, o := range []scene.Options{{}, {Whole: true, Progress: true}, {Type: 1.6, Whole: true}} {
			for _, r := range []draw.Rect{laptopLogs, phoneLogs, {W: 510, H: 390}, {W: 340, H: 125}, {W: 1330, H: 480}, {W: 390, H: 440}} {
				r.W, r.H = scaled(o, r.W), scaled(o, r.H)
				fr, _ := logsOf(f, o, r)
				checkLegible(t, fmt.Sprintf("logs of %s in %+v, Whole = %v", name, r, o.Whole), fr, r)
				if fr.List.Reset(); r.H > scaled(o, 400) && fr.Service(r, 0) == 0 {
					checkLegible(t, fmt.Sprintf("service of %s in %+v, Whole = %v", name, r, o.Whole), fr, r)
				}
			}
		}
	}
}

func checkLegible(t *testing.T, name string, fr *scene.Frame, r draw.Rect) {
	t.Helper()
	for _, c := range fr.List.Cmds {
		if c.Op == draw.OpText && c.Size < scaled(fr.Options, 12)-0.01 {
			t.Errorf("%s: %q has font size %v, want at least %v", name, c.Text, c.Size, scaled(fr.Options, 12))
		}
	}
	all := scenetest.TextsOf(fr.List)
	for i, a := range all {
		if !draw.Inside(a.Rect, r) {
			t.Errorf("%s: %q is at %+v, want it inside the area", name, a.Text, a.Rect)
		}
		for _, b := range all[:i] {
			if over := a.Rect.Intersect(b.Rect); over.W > 0.5 && over.H > 0.5 {
				t.Errorf("%s: %q covers %q, want them apart", name, a.Text, b.Text)
			}
		}
	}
}

func TestALeaderSaysWhyItCannotCommit(t *testing.T) {
	for want, term := range map[string]raft.Term{"entry 2 waits for a majority": 1, "entry 2 needs an entry of term 3 to commit": 3} {
		f := scenetest.New(3, 0, 0)
		f.Log(1, scenetest.Log("1:no-op 1:x+=A"), 1)
		f.Lead(1, term)
		f.Server(1).Quorum = term > 1
		for _, asking := range []bool{false, true} {
			if fr, _ := logsOf(f, scene.Options{Asking: asking}, laptopLogs); slices.Contains(textsInRow(fr, 1), want) == asking {
				t.Errorf("with Asking = %v, the leader's row has %q, want %q exactly when no question is open", asking, textsInRow(fr, 1), want)
			}
		}
	}
}

func TestALeaderThatNeedsNoMajorityIsNotSaidToWaitForOne(t *testing.T) {
	for off, wantNote := range map[string]bool{"majority-to-commit": false, "both-majorities": false, "majority-to-win": true} {
		f := scenetest.New(3, 0, 0)
		f.Log(1, scenetest.Log("1:no-op 1:x+=A"), 1)
		f.Lead(1, 1)
		f.Server(1).Quorum = false
		f.Server(1).Raft.Config = raft.Config{Voters: []raft.ID{1, 2}, Outgoing: []raft.ID{1, 3}}
		f.View.Without = []string{off}

		fr, _ := logsOf(f, scene.Options{}, laptopLogs)
		if row := fr.Tree.Find("log/1").Value; strings.Contains(row, "waits for a majority") != wantNote {
			t.Errorf("without %s, the leader's row says %q, want a note about its wait: %t", off, row, wantNote)
		}
	}
}

func TestTheLegendOfALiveRunStandsStillDuringACommit(t *testing.T) {
	placeOfLastItem := func(commit int) draw.Point {
		f := scenetest.New(1, 1, 0)
		f.Log(1, scenetest.Log("1:x+=a 1:x+=b"), commit)
		fr, _ := logsOf(f, scene.Options{Live: true}, laptopLogs)
		i := slices.IndexFunc(fr.List.Cmds, func(c draw.Cmd) bool { return c.Text == "a leader has committed it" })
		if i < 0 {
			t.Fatalf("at commit index %d, want 'a leader has committed it' in the legend, got:\n%s", commit, scenetest.JoinedText(fr.List))
		}
		return fr.List.Cmds[i].Center
	}
	if before, after := placeOfLastItem(1), placeOfLastItem(2); before != after {
		t.Errorf("the commit moves the legend's last item from %+v to %+v, want it to stay", before, after)
	}
}
