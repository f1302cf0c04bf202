package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/player/settings"
)

// overwrittenNodes returns the IDs of the overwritten entries that the logs show.
func (r *rig) overwrittenNodes() (ids []string) {
	for _, n := range r.tree.Nodes {
		if strings.HasPrefix(n.ID, "overwritten/") {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// afterOverwrite returns the first visit long after Heal, with a number of bursts during its partition.
func afterOverwrite(t *testing.T, size draw.Point, bursts int) *rig {
	r, _ := afterPartition(t, size)
	for range bursts - 1 {
		r.perform("1s", "fire 5 x")
	}
	r.perform("1s", "heal", "5s")
	r.endGlide()
	return r
}

func TestTheLatestOverwriteStaysWhileThereIsRoom(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 900, Y: 640}} {
		for _, bursts := range []int{1, 3, 8} {
			t.Run(fmt.Sprint("size ", size, ", ", bursts, " bursts of Appends"), func(t *testing.T) {
				r := afterOverwrite(t, size, bursts)
				r.player.Playing = true
				r.tick(TicksPerSecond / 2)
				if !r.player.Playing {
					t.Error("the overwrite pauses the run, want it to play on")
				}
				if got := r.textsIn(r.node("overwritten/4/7").Rect); !slices.Contains(got, "F") {
					t.Errorf("the overwritten entry shows %q, want F", got)
				}
				r.checkText("after the overwrite")

				places := r.places()
				r.tapOn("overwritten/4/7")
				r.wantCard("F was overwritten at index 7, retried, and applied once at index ")
				r.checkEntryCard("overwritten/4/7", places)

				r.Apply(cards.Close{}) // a selected cell keeps its column
				r.perform("fire 5 x", "1s", "fire 5 x", "1s")
				r.node(fmt.Sprint("cell/4/", r.view.Leader().Raft.Last()))
				const roomBesideABurst = 8 // columns: the newest six, a fold and the overwrite
				hasRoom := r.logs.Grid().Columns >= roomBesideABurst
				expect.Equal(t, "after further actions, the logs show the overwritten entry", r.overwrittenNodes() != nil, hasRoom)
			})
		}
	}
}

// The texts of lessons and puzzles speak of the overwrites, so a phone must not omit any.
func TestALessonShowsTheSameOverwritesOnAPhone(t *testing.T) {
	for _, file := range scenarios.All() {
		isSample := file.Name == "lesson-4" || file.Name == "lesson-5"
		isGuided := strings.HasPrefix(file.Name, "lesson-") || strings.HasPrefix(file.Name, "puzzle-")
		if !isGuided || (!isSample && !slow.On()) {
			continue
		}
		large, small := lessonStop(t, laptop, file.Name, 1), lessonStop(t, handset, file.Name, 1)
		compareAfter := func(step string, act func(*rig)) {
			for _, r := range []*rig{large, small} {
				act(r)
				r.settle()
			}
			isScrolledAway := func(id string) bool {
				cell := strings.Replace(id, "overwritten", "cell", 1)
				return small.tree.Find(id) == nil && small.tree.Find(cell) == nil
			}
			want := slices.DeleteFunc(large.overwrittenNodes(), isScrolledAway)
			if got := small.overwrittenNodes(); !slices.Equal(got, want) {
				t.Errorf("%s, %s: a phone shows the overwritten entries %q, want %q as on a laptop", file.Name, step, got, want)
			}
		}
		for i := range large.guide.Stops() {
			compareAfter(fmt.Sprint("step ", i+1), func(r *rig) { r.Apply(navigation.GoToStop(i)) })
		}
		if large.inTurnBasedTask() {
			compareAfter("solved", func(r *rig) { r.playMoves(r.guide.Turns.Attempt().Task.Solution...) })
			small.endGlide()
			for _, id := range small.overwrittenNodes() {
				if cells := small.logs.Grid().Cells; small.node(id).Rect.Y < cells.Y+cells.H {
					t.Errorf("%s, solved: a phone draws %s among the logs, want it in a row below them", file.Name, id)
				}
			}
		}
	}
}

// An entry that a server has replaced may show only while its successor exists.
func TestALostDiskBringsBackNoOverwrittenEntry(t *testing.T) {
	for seed := range uint64(slow.Count(6, 40)) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := afterOverwrite(t, wide, 1)
		loss := "wipe s4"
		if seed > 0 {
			loss = fmt.Sprint("forget s4 ", 1+random.IntN(int(r.server(4).Raft.Last())))
		}
		for _, line := range []string{loss, "restart s4", "20ms"} {
			r.perform(line)
			if r.tree.Find("overwritten/4/7") != nil && r.server(4).Raft.Last() < 7 {
				t.Errorf("seed %v: after %q and %q, S4 shows an overwritten entry beyond its last index %d, want none", seed, loss, line, r.server(4).Raft.Last())
			}
		}
	}
}

func TestAnOverwrittenEntryIsDrawnAtFullSizeBelowTheRepairedLogs(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 900, Y: 640}, {X: 1920, Y: 1080}} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			check := func(r *rig, place, equal, label string, want ...string) {
				t.Helper()
				old, cell, other := r.node("overwritten/"+place).Rect, r.node("cell/"+place).Rect, r.node("cell/"+equal).Rect
				got := r.textsIn(old)
				for i := range got {
					got[i] = strings.TrimPrefix(got[i], "term ")
				}
				slices.Sort(got)
				if !slices.Equal(got, want) {
					t.Errorf("the overwritten entry %s (server/index) shows %q, want its term and command %q", place, got, want)
				}
				when := fmt.Sprintf("the overwritten entry %s (server/index), compared with its replacement", place)
				expect.Equal(t, when+": its left edge", old.X, cell.X)
				expect.Equal(t, when+": its width", old.W, cell.W)
				expect.Equal(t, when+": its height", old.H, cell.H)
				if old.Y <= r.node("log/5").Rect.Y {
					t.Errorf("the overwritten entry %s (server/index) is at y=%v, want it below the last log at y=%v", place, old.Y, r.node("log/5").Rect.Y)
				}
				if got, want := r.textsIn(cell), r.textsIn(other); !slices.Equal(got, want) {
					t.Errorf("the repaired cell %s (server/index) shows %q, want %q like the cell %s", place, got, want, equal)
				}

				written := strings.Join(r.textsIn(r.areas.Logs), "|")
				if !regexp.MustCompile(label).MatchString(written) {
					t.Errorf("the logs say %q, want a label for the overwritten entry that matches `%s`", written, label)
				}
				expect.Contains(t, "the logs' texts, including the legend", written, "removed here")
			}
			const labelOfF = `S4 and S5 had|S4, S5\|[^|]*C1 retried` // only the retry may shorten it
			check(afterOverwrite(t, size, 1), "4/7", "1/7", labelOfF, "1", "F")
			check(afterOverwrite(t, size, 3), "5/7", "1/7", labelOfF, "1", "F")
			check(lessonStop(t, size, "lesson-6", 5), "2/2", "5/2", "S2 and S3 had", "2", "v=a")
		})
	}
}

// beforeOverwrite returns the first visit directly after Heal, while S4 still has F.
func beforeOverwrite(t *testing.T, size draw.Point) *rig {
	r, _ := afterPartition(t, size)
	r.perform("1s", "disk s4 2ms", "heal")
	r.endGlide()
	return r
}

// stepToOverwrite lets time pass in small steps until S4 has replaced F in its memory.
func (r *rig) stepToOverwrite() {
	for r.server(4).Raft.Entry(7).Term == 1 {
		r.perform("250us")
	}
}

func TestAnOverwrittenEntryIsStruckSlidesDownAndIsThenReplaced(t *testing.T) {
	r := beforeOverwrite(t, laptop)
	place := r.node("cell/4/7").Rect
	r.stepToOverwrite()
	if len(r.server(4).Overwriting) != 1 {
		t.Fatalf("S4 is overwriting %+v, want one entry, F", r.server(4).Overwriting)
	}
	row := r.node("overwritten/4/7").Rect

	var steps []string
	for r.logMotion.Tick() {
		r.perform("100us") // the write ends meanwhile, which must not start the animation again
		if got := r.node("cell/4/7").Rect; got != place {
			t.Fatalf("S4's cell 7 has moved from %+v to %+v, want it to stay in place", place, got)
		}
		inPlace := r.textsIn(place)
		step := "on its way"
		switch {
		case slices.Contains(inPlace, "F"):
			step = "in its place"
		case len(inPlace) > 0 && slices.Contains(r.textsIn(row), "F"):
			step = "replaced"
		}
		steps = append(steps, step)
	}
	if got, want := slices.Compact(steps), []string{"in its place", "on its way", "replaced"}; !slices.Equal(got, want) {
		t.Errorf("F's animation has the phases %q, want %q", got, want)
	}
}

func TestAJumpAndReducedMotionShowAnOverwriteAtOnce(t *testing.T) {
	jumped := beforeOverwrite(t, laptop)
	jumped.perform("1s")

	reduced := beforeOverwrite(t, laptop)
	reduced.settings.Motion = settings.Reduced
	reduced.stepToOverwrite()

	for name, r := range map[string]*rig{"a jump": jumped, "reduced motion": reduced} {
		expect.Equal(t, "with "+name+": the logs are moving", r.logMotion.Tick(), false)
		expect.Equal(t, "with "+name+": F is in the row of overwritten entries", slices.Contains(r.textsIn(r.node("overwritten/4/7").Rect), "F"), true)
	}
}

func TestTheRowsOfAPhoneShrinkSmoothlyForAnOverwrite(t *testing.T) {
	r := beforeOverwrite(t, handset)
	first := r.logs.Grid().CellHeight
	r.stepToOverwrite()
	last := first
	for r.logMotion.Tick() {
		r.Layout()
		height := r.logs.Grid().CellHeight
		if height > last || height < last-1 {
			t.Fatalf("the height of the cells jumps from %v to %v, want it to shrink by 0 to 1 point per tick", last, height)
		}
		last = height
	}
	if last == first {
		t.Errorf("the cells keep their height of %v points, want them to shrink to make room for the overwritten entry's row", first)
	}
}

func TestALessonReservesTheRowsThatItsOverwritesNeed(t *testing.T) {
	for _, file := range scenarios.All() {
		isLesson := strings.HasPrefix(file.Name, "lesson-") || file.Name == scenarios.Intro
		if !isLesson || (file.Name != "lesson-4" && !slow.On()) {
			continue
		}
		r := lessonStop(t, laptop, file.Name, 1)
		reserved, needed := r.guide.Picture.OverwriteRows(), 0
		countRows := func() {
			rows := map[float32]bool{}
			for _, id := range r.overwrittenNodes() {
				rows[r.node(id).Rect.Y] = true
			}
			if !r.inTurnBasedTask() { // it has a layout of its own
				needed = max(needed, len(rows))
			}
		}
		r.followLesson(func() {}, countRows)
		if reserved != needed {
			t.Errorf("%s reserves %d rows for overwritten entries, want %d, the most that it shows at once", file.Name, reserved, needed)
		}
	}
}

func TestTheCardOfACellLinksToAnOverwrittenEntryWithoutARow(t *testing.T) {
	r := open(t, laptop)
	r.Apply(Open{"two groups.txt", `servers 5
workload none
election 1h..2h
without leader-noop pre-vote leader-stickiness check-quorum
log s1 1 4 4
log s2 1 2
log s3 1 3 3
log s4 1
log s5 1
at 10ms timeout s1
`})
	r.goTo(500e6)
	r.endGlide()
	isInRow := func(id string) bool { return r.node(id).Rect.Y > r.node("cell/5/2").Rect.Y+r.logs.Grid().CellHeight }
	if isInRow("overwritten/2/2") == isInRow("overwritten/3/2") {
		t.Fatalf("the overwritten entries at index 2 are in the row below the logs: S2's %v, S3's %v; want exactly one there", isInRow("overwritten/2/2"), isInRow("overwritten/3/2"))
	}

	places := r.places()
	for _, place := range []string{"2/2", "3/2"} {
		r.click("cell/" + place)
		if isInRow("overwritten/" + place) {
			if r.tree.Find(cards.OverwrittenID) != nil {
				t.Errorf("the card of cell/%s links to the overwritten entry, want no link when a row shows it", place)
			}
			continue
		}
		r.click(cards.OverwrittenID)
		when := "after following the link on the card of cell/" + place
		if _, overwritten := r.card.entry.Find(r.view); !overwritten {
			t.Errorf("%s: the card shows %+v, want the overwritten entry", when, r.card.entry)
		}
		expect.Equal(t, when+": the overwritten entry is in the row below the logs", isInRow("overwritten/"+place), true)
		expect.Equal(t, when+": the overwritten entry has a frame", r.isFramed("overwritten/"+place), true)
		expect.Equal(t, when+": its successor has a frame", r.isFramed("cell/"+place), false)
		r.checkEntryCard("overwritten/"+place, places)
	}
}

func TestTwoFuturesShowTheEntryThatWillBeOverwritten(t *testing.T) {
	r, _ := afterPartition(t, laptop)
	r.perform("1s")
	fork := r.view.Now
	r.perform("200ms", "heal", "1s")
	r.goTo(fork)
	r.perform("fire 5 x", "1s")
	r.Apply(showTab{onscreen.TabFutures})
	r.settle()
	for _, id := range []string{"pair/A/overwritten/4/7", "pair/B/cell/4/7"} {
		if got := r.textsIn(r.node(id).Rect); !slices.Contains(got, "F") {
			t.Errorf("%s shows %q, want F", id, got)
		}
	}
	a, b := r.node("pair/A/cell/5/7").Rect, r.node("pair/B/cell/5/7").Rect
	expect.Equal(t, "the y of S5's row in future B, which should match future A", b.Y, a.Y)
	expect.Equal(t, "the height of S5's row in future B, which should match future A", b.H, a.H)
}

func TestTheRowNamesTheRetryAsSoonAsItIsCommitted(t *testing.T) {
	outcome := regexp.MustCompile(`(C\d retried: )?now entry \d+`)
	for seed := range uint64(slow.Count(3, 18)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r, _ := afterPartition(t, []draw.Point{laptop, handset, {X: 360, Y: 640}}[seed%3])
			lost := facts.CommandOf(r.server(4).Raft.Entry(7))
			r.perform(fmt.Sprint(1000+random.IntN(2000), "ms"), "heal")

			var want string
			for range 40 {
				r.perform("25ms")
				r.endGlide()
				for _, e := range r.view.Leader().Raft.Log {
					isRetry := facts.CommandOf(&e).Op == lost.Op && r.view.Ledger.CommittedTerm(e.Index) == e.Term
					if isRetry && want == "" && r.overwrittenNodes() != nil {
						want = fmt.Sprint("C1 retried: now entry ", e.Index)
					}
				}
				if got := outcome.FindString(strings.Join(r.textsIn(r.areas.Logs), "\n")); got != want {
					t.Fatalf("at %v: the overwritten entry's note about the retry is %q, want %q", r.view.Now, got, want)
				}
			}
			if want == "" {
				t.Error("a second after Heal, want the retry committed and the overwritten entry shown, but that never happens")
			}
			r.checkText("after the retry")
		})
	}
}

func TestACardSaysRemovedIfNoEntryFillsThePlace(t *testing.T) {
	r := lessonStop(t, laptop, "lesson-4", 8)
	r.click("overwritten/5/11")
	r.find(cards.TextID, "was overwritten at index 11")
	r.click("overwritten/5/12")
	r.find(cards.TextID, "was removed at index 12")
}
