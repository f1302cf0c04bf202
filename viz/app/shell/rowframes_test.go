package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/scene"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// This file checks that whatever describes a server agrees with the cells of its row, in every frame. It reads the
// drawn shapes, and uses the tree only to find them.

// cellLook is how a server's entry is drawn.
type cellLook int

const (
	missingCell cellLook = iota // not drawn yet, or still fading in
	dashedCell
	solidCell // or hollow, which also means that the server has applied it
)

// drawnRow is what a frame shows in a server's row. A side column that isn't drawn has the text "".
type drawnRow struct {
	cells                 map[raft.Index]cellLook // the entries in view
	commit, value, voters string
	note                  string
}

func (row *drawnRow) lacksCells() bool {
	for _, look := range row.cells {
		if look == missingCell {
			return true
		}
	}
	return false
}

// noteWords matches the notes beside the logs, but no cell's text.
var noteWords = regexp.MustCompile(`overwritten|conflict|learner|entry |ends at|duplicate`)

// readRow reads s's row from the shapes. ok is false if the row isn't in view.
func (r *rig) readRow(s *cluster.ServerView) (row drawnRow, ok bool) {
	node := r.tree.Find(fmt.Sprintf("logs/%d", s.ID))
	if node == nil {
		return drawnRow{}, false
	}
	grid := r.logs.Grid()
	band := node.Rect
	band.H = grid.CellHeight

	row.cells = map[raft.Index]cellLook{}
	for _, n := range r.tree.Nodes {
		if cell := r.scratch.Thing(n.ID); strings.HasPrefix(n.ID, "cell/") && cell.Server == s.ID {
			row.cells[cell.Index] = r.lookOf(n.Rect, s.Raft.Entry(cell.Index).Term)
		}
	}

	textBelow := func(heading draw.Rect) string {
		return strings.Join(r.textsIn(draw.Rect{X: heading.X - 1, Y: band.Y, W: heading.W + 1, H: band.H}), "")
	}
	if heading := r.tree.Find(scene.LogsCommitID); heading != nil {
		row.commit = textBelow(heading.Rect)
	}
	if heading := r.tree.Find(scene.LogsValueID); heading != nil {
		row.value = textBelow(heading.Rect)
	}
	isVotersHeading := func(c draw.Cmd) bool { return c.Text == "voters" && c.Center.X > grid.Cells.X+grid.Cells.W }
	if i := slices.IndexFunc(r.list.Cmds, isVotersHeading); i >= 0 {
		row.voters = textBelow(draw.Rect{X: r.list.Cmds[i].Center.X, W: 1})
	}
	row.note = noteWords.FindString(textBelow(grid.Cells))
	return row, true
}

// lookOf returns how the entry of the given term is drawn in its cell.
func (r *rig) lookOf(cell draw.Rect, term raft.Term) cellLook {
	const opaque = 0xff
	theme := r.ctx.Theme
	look := missingCell
	for _, c := range r.list.Cmds {
		if c.Op != draw.OpRect || c.Rect.Intersect(cell.Inset(-0.1)).W < c.Rect.W-0.1 || !cell.Contains(c.Rect.Center()) {
			continue
		}
		switch {
		case c.Dash > 0 && c.Stroke&opaque == opaque:
			return dashedCell // a new entry's disc fades out on top of it
		case c.Fill == theme.Term(term), c.Fill == theme.Panel, c.Fill == theme.Danger:
			look = solidCell
		}
	}
	return look
}

// frameChecker checks the frames of one run, in order.
type frameChecker struct {
	*rig
	values     map[string][]appliedValue // all that any server has had, by key
	lastVoters map[raft.ID]string        // as drawn in the previous frame
	seen       *sightings
}

// sightings counts the rows in the states that these tests are about.
type sightings struct{ movingRows, learners int }

func (s *sightings) wantSome(t *testing.T) {
	t.Helper()
	if !t.Failed() && (s.movingRows == 0 || s.learners == 0) {
		t.Errorf("the frames have %d moving rows and %d learners, want some of each", s.movingRows, s.learners)
	}
}

// appliedValue is a key's value after an index has been applied.
type appliedValue struct {
	applied raft.Index
	value   string
}

func newFrameChecker(r *rig, seen *sightings) *frameChecker {
	return &frameChecker{rig: r, seen: seen, values: map[string][]appliedValue{}, lastVoters: map[raft.ID]string{}}
}

// check lays out a frame, and fails the test if its parts disagree.
func (c *frameChecker) check() {
	c.t.Helper()
	c.Layout()
	if c.hiddenParts().Has(script.PartRoles) { // it has no commit indexes or learners
		return
	}
	for i := range c.view.Servers {
		s := &c.view.Servers[i]
		for _, pair := range s.KV.Keys {
			if v := (appliedValue{s.KV.Applied, string(pair.Value)}); !slices.Contains(c.values[pair.Key], v) {
				c.values[pair.Key] = append(c.values[pair.Key], v)
			}
		}

		row, ok := c.readRow(s)
		if !ok || !s.Up {
			continue
		}
		for _, problem := range []string{c.commitProblem(s, &row), c.waitingProblem(s, &row), c.roleProblem(s, &row)} {
			if problem != "" {
				c.t.Fatalf("%s: S%d %s", c.where(), s.ID, problem)
			}
		}
		c.lastVoters[s.ID] = row.voters
	}
}

// commitProblem compares the commit index with the cells and the value.
func (c *frameChecker) commitProblem(s *cluster.ServerView, row *drawnRow) string {
	number, err := strconv.Atoi(row.commit)
	if err != nil { // the column is hidden
		return ""
	}
	commit := raft.Index(number)
	for i := s.Raft.FirstIndex(); i <= s.Raft.Last(); i++ {
		look, inView := row.cells[i]
		if inView && (look == solidCell) != (i <= commit) {
			return fmt.Sprintf("shows commit index %d, but its cell %d is %s", commit, i, [...]string{"missing", "dashed", "solid"}[look])
		}
	}

	value := strings.Trim(row.value, `"`+text.Ellipsis)
	isCommitted := func(v appliedValue) bool { return v.applied <= commit && strings.Contains(v.value, value) }
	isMarked := strings.Contains(value, "≠")
	if value != "" && !isMarked && !slices.ContainsFunc(c.values[c.logs.Grid().Key], isCommitted) {
		return fmt.Sprintf("shows commit index %d, but the value %q of a later index", commit, value)
	}

	spoken := c.node(fmt.Sprintf("log/%d", s.ID)).Value
	if want := fmt.Sprintf("commit index %d,", s.Raft.Commit); !strings.Contains(spoken, want) {
		return fmt.Sprintf("tells screen readers %q, want the present %q", spoken, want)
	}
	return ""
}

// waitingProblem checks that the voters and the note wait for missing cells.
func (c *frameChecker) waitingProblem(s *cluster.ServerView, row *drawnRow) string {
	if !row.lacksCells() {
		return ""
	}
	c.seen.movingRows++
	if last := c.lastVoters[s.ID]; last != "" && row.voters != "" && row.voters != last {
		return fmt.Sprintf("changes its voters from %q to %q before its cells have arrived", last, row.voters)
	}
	if row.note != "" {
		return fmt.Sprintf("has a note with %q before its cells have arrived", row.note)
	}
	return ""
}

// roleProblem compares the role in s's disc with the last configuration in its row.
func (c *frameChecker) roleProblem(s *cluster.ServerView, row *drawnRow) string {
	disc := c.tree.Find(fmt.Sprintf("server/%d", s.ID))
	if disc == nil || s.Raft.Role != raft.Follower {
		return ""
	}
	glidesAcross := func(n ui.Node) bool {
		return strings.HasPrefix(n.ID, "server/") && n.ID != disc.ID && !n.Rect.Intersect(disc.Rect).Empty()
	}
	if slices.ContainsFunc(c.tree.Nodes, glidesAcross) { // the two discs' words can't be told apart
		return ""
	}

	words := c.textsIn(disc.Rect)
	for i := facts.LastShownIndex(s); i >= s.Raft.FirstIndex(); i-- {
		e := s.Raft.Entry(i)
		if look, inView := row.cells[i]; row.lacksCells() && (e == nil || (inView && look == missingCell)) {
			e = facts.Overwritten(s, i)
		}
		if e == nil || e.Kind != raft.EntryConfig {
			continue
		}

		config, err := raft.DecodeConfig(e.Data)
		c.must(err)
		isLearner := slices.Contains(config.Learners, s.ID)
		if isLearner {
			c.seen.learners++
		}
		switch {
		case isLearner && slices.Contains(words, "follower"):
			return fmt.Sprintf("is drawn as a follower, but its entry %d makes it a learner", i)
		case config.IsVoter(s.ID) && slices.Contains(words, "learner"):
			return fmt.Sprintf("is drawn as a learner, but its entry %d makes it a voter", i)
		}
		return ""
	}
	return ""
}

// play checks a frame after each few milliseconds of d.
func (c *frameChecker) play(d time.Duration) {
	c.t.Helper()
	const perFrame = 4 * time.Millisecond
	for range d / perFrame {
		c.must(c.Pass(perFrame))
		c.Elapse()
		c.check()
	}
}

// try performs an action if the cluster's state allows it.
func (c *frameChecker) try(format string, args ...any) { _ = c.Do(fmt.Sprintf(format, args...)) }

// playPartition lets both sides of a partition get entries, perhaps changes the members, and heals it.
func (c *frameChecker) playPartition(random *rand.Rand) {
	c.t.Helper()
	anyServer := func() raft.ID { return c.view.Servers[random.IntN(len(c.view.Servers))].ID }
	c.Apply(partition(c.model))
	c.Apply(fire(c.model))
	c.play(600 * time.Millisecond)

	switch learners := c.view.Config.Learners; {
	case len(learners) > 0:
		c.try("promote s%d", learners[0])
	case random.IntN(2) == 0:
		c.try("demote s%d", anyServer())
	default:
		c.try("add s%d", c.view.Servers[len(c.view.Servers)-1].ID+1)
	}
	c.play(200 * time.Millisecond)

	c.try("heal")
	c.play(time.Duration(random.IntN(200)) * time.Millisecond)
	if id := anyServer(); random.IntN(2) == 0 {
		c.try("crash s%d", id)
		c.play(20 * time.Millisecond)
		c.try("restart s%d", id)
	}
	c.play(400 * time.Millisecond)
}

func TestEachFrameOfFreePlayShowsOneMoment(t *testing.T) {
	var seen sightings
	for seed := range uint64(slow.Count(2, 4)) {
		t.Run(fmt.Sprint("seed ", seed+1), func(t *testing.T) {
			scenario := setup.FreePlay(code.Rules())
			scenario.Config.Seed = seed + 1
			c := newFrameChecker(openWith(t, laptopAndPhone[seed%2], Options{Scenario: scenario}).lead(), &seen)

			random := rand.New(rand.NewPCG(seed, 0))
			c.Apply(fire(c.model))
			c.play(200 * time.Millisecond)
			for range slow.Count(2, 3) {
				c.playPartition(random)
			}
		})
	}
	seen.wantSome(t)
}

func TestEachFrameOfALessonShowsOneMoment(t *testing.T) {
	names := []string{"lesson-3", "lesson-10"}
	if slow.On() {
		names = []string{"intro"}
		for lesson := 1; lesson <= 14; lesson++ {
			names = append(names, fmt.Sprint("lesson-", lesson))
		}
	}
	var seen sightings
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			c := newFrameChecker(lessonStop(t, laptop, name, 1), &seen)
			c.followLesson(c.check, c.check)
		})
	}
	seen.wantSome(t)
}

func TestTheServiceTableWaitsForTheLogBesideIt(t *testing.T) {
	r := beforeOverwrite(t, laptop)
	r.Apply(showTab{onscreen.TabService})
	appliedIndex := func() string {
		texts := r.textsIn(r.node("server/4").Rect)
		return texts[len(texts)-1]
	}
	r.stepToOverwrite()
	r.perform("50ms")
	present := fmt.Sprint(r.server(4).KV.Applied)

	if got := appliedIndex(); got != "6" || present == "6" {
		t.Errorf("while F is struck through, S4 has applied %s entries and shows %s, want it to show the earlier 6", present, got)
	}
	r.wantValues("server/4", "applied "+present)
	r.endGlide()
	if got := appliedIndex(); got != present {
		t.Errorf("after the animation, S4 shows the applied index %s, want %s", got, present)
	}
}

func TestTheEntriesOfAWipedDiskFallAway(t *testing.T) {
	r := open(t, laptop).lead()
	r.perform("append c1 x A", "100ms")
	r.endGlide()
	cell := r.node("cell/2/2").Rect
	reach := draw.Rect{X: cell.X, Y: cell.Y, W: cell.W, H: r.node("cell/3/2").Rect.Center().Y - cell.Y - 1}
	r.perform("wipe s2")

	var heights []float32
	for r.logMotion.Tick() {
		r.Layout()
		isFalling := func(c draw.Cmd) bool {
			return c.Op == draw.OpRect && c.Stroke>>8 == r.ctx.Theme.Danger>>8 && reach.Contains(c.Rect.Center())
		}
		if i := slices.IndexFunc(r.list.Cmds, isFalling); i >= 0 {
			heights = append(heights, r.list.Cmds[i].Rect.Y)
		}
	}
	if len(heights) < TicksPerSecond || !slices.IsSorted(heights) || heights[len(heights)-1] < cell.Center().Y {
		t.Errorf("S2's entry 2 begins at y = %v and is drawn at %v, want it to fall for about a second", cell.Y, heights)
	}
	if texts := r.textsIn(cell); len(texts) > 0 {
		t.Errorf("afterwards, S2's cell 2 reads %q, want it empty", texts)
	}
}

func TestLesson5ShowsBothMajoritiesBeforeTheRepair(t *testing.T) {
	for _, size := range laptopAndPhone {
		r := lessonStop(t, size, "lesson-5", 5)
		r.Apply(navigation.Next{})
		for r.tick(1); !strings.Contains(r.guide.Caption().Text, "two majorities") && r.guide.PlaysToStop(); {
			r.Elapse()
		}
		r.Layout()

		if got := strings.Join(r.textsIn(r.node("logs/2").Rect), " "); !strings.Contains(got, "in both") {
			t.Errorf("%s: S2's row reads %q, want it to say that S2 is in both majorities", r.where(), got)
		}
		var circled []raft.ID
		for _, s := range r.view.Servers {
			isRing := func(c draw.Cmd) bool {
				return c.Op == draw.OpCircle && c.Stroke == r.ctx.Theme.Accent && c.Center == r.position(int(s.ID))
			}
			if slices.ContainsFunc(r.list.Cmds, isRing) {
				circled = append(circled, s.ID)
			}
		}
		if want := []raft.ID{2, 3, 6, 7}; !slices.Equal(circled, want) {
			t.Errorf("%s: the servers %v are circled, want S2's voters %v", r.where(), circled, want)
		}
	}
}

func TestTheVotersOfLesson14DoNotLookLikeARange(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-14", 6)
	r.Apply(navigation.Next{})
	for r.tick(1); r.server(4) == nil && r.guide.PlaysToStop(); {
		r.Elapse()
	}
	r.Layout()
	row, _ := r.readRow(r.server(1))
	expect.Equal(t, "S1's voters after S2's removal", row.voters, "1, 3")
}

func TestLesson6CountsTheCopiesOfItsDecisiveCommit(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-6", 7)
	r.Apply(navigation.Predict(0))
	for r.tick(1); r.server(1).Raft.Commit < 3 && r.guide.PlaysToStop(); {
		r.Elapse()
	}
	r.Layout()
	r.wantValues("logs/copies", "on 3 of 5")
}
