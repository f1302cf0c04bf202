package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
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

func TestTheLatestOverwriteStaysUntilTheNextAction(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 900, Y: 640}} {
		for _, bursts := range []int{1, 3, 8} {
			t.Run(fmt.Sprint(size, bursts), func(t *testing.T) {
				r := afterOverwrite(t, size, bursts)
				r.player.Playing = true
				r.tick(TicksPerSecond / 2)
				if !r.player.Playing {
					t.Error("the overwrite pauses the run")
				}
				if got := r.textsIn(r.node("overwritten/4/7").Rect); !slices.Contains(got, "F") {
					t.Errorf("the overwritten entry shows %q, want F", got)
				}
				r.checkText("after the overwrite")

				places := r.places()
				r.tapOn("overwritten/4/7")
				r.wantCard("F was overwritten at index 7, retried, and applied once at index ")
				r.checkEntryCard("overwritten/4/7", places)

				r.perform("fire 5 x", "1s", "fire 5 x", "1s")
				r.node(fmt.Sprint("cell/4/", r.view.Leader().Raft.Last()))
				if got := r.overwrittenNodes(); got != nil {
					t.Errorf("after further actions, the logs still show %q", got)
				}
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
				t.Errorf("%s, %s: a phone shows %q, want %q", file.Name, step, got, want)
			}
		}
		for i := range large.guide.Stops() {
			compareAfter(fmt.Sprint("step ", i+1), func(r *rig) { r.Apply(headline.GoToStop(i)) })
		}
		if large.inTurnBasedTask() {
			compareAfter("solved", func(r *rig) { r.playMoves(r.guide.Turns().Task.Solution...) })
		}
	}
}

// An entry that a server has replaced may stand only beside its successor.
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
				t.Errorf("after %q and %q, S4 shows an overwritten entry beyond its last index %d", loss, line, r.server(4).Raft.Last())
			}
		}
	}
}

func TestAnOverwriteShowsBothEntriesWhole(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 900, Y: 640}, {X: 1920, Y: 1080}} {
		check := func(r *rig, cell string, want ...string) {
			got := r.textsIn(r.node(cell).Rect)
			for i := range got {
				got[i] = strings.NewReplacer("term ", "", "no-op", "·").Replace(got[i])
			}
			slices.Sort(got)
			if !slices.Equal(got, want) {
				t.Errorf("%v: %s shows %q, want %q", size, cell, got, want)
			}
		}
		check(afterOverwrite(t, size, 1), "cell/4/7", "1", "3", "F", "·")
		check(afterOverwrite(t, size, 3), "cell/5/7", "1", "3", "F", "·")
		check(lessonStop(t, size, "lesson-6", 5), "cell/2/2", "2", "3", "v=a", "v=b")
	}
}
