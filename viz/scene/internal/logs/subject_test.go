package logs_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// isFramed reports whether a frame of the subject encloses a point.
func isFramed(fr *scene.Frame, p draw.Point) bool {
	return slices.ContainsFunc(fr.List.Cmds, func(c draw.Cmd) bool {
		return c.Op == draw.OpRect && c.Width > 0 && c.Stroke == ui.Dark.Accent && c.Rect.Contains(p)
	})
}

func TestAFrameEnclosesNoOtherEntryThanItsSubject(t *testing.T) {
	const servers, index, term = 5, 2, raft.Term(2)
	logs := []string{"1:x+=A 2:x+=F", "1:x+=A 3:x+=G", "1:x+=A"}
	for seed := range uint64(100) {
		rng := rand.New(rand.NewPCG(seed, 1))
		f := scenetest.New(servers, 1, 0)
		f.Log(1, scenetest.Log(logs[0]), 1)
		hasRival := false
		for id := 2; id <= servers; id++ {
			kind := rng.IntN(len(logs))
			f.Log(id, scenetest.Log(logs[kind]), 1)
			hasRival = hasRival || kind == 1
		}

		o := scene.Options{Subject: scene.Subject{Index: index, Term: term}}
		area := laptopLogs
		if rng.IntN(2) == 0 {
			area = phoneLogs
			o.Narrow = true
		}
		fr, _ := logsOf(f, o, area)

		heading := fr.Tree.Find(fmt.Sprint(scene.LogsIndexID, index))
		if got := isFramed(fr, heading.Rect.Center()); got == hasRival {
			t.Errorf("seed %d: the index is in the frame: got %v, want %v", seed, got, !hasRival)
		}
		for id := 1; id <= servers; id++ {
			e := f.Server(id).Raft.Entry(index)
			if e == nil {
				continue
			}
			if got := isFramed(fr, cellOf(fr, id, index).Center()); got != (e.Term == term) {
				t.Errorf("seed %d: S%d's entry of term %d is in a frame: %v", seed, id, e.Term, got)
			}
		}
	}
}
