package library

import (
	"math/rand/v2"
	"strconv"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/viz/internal/widget/widgettest"
)

func TestABookmarkIsTheFurthestStopOfAnyTab(t *testing.T) {
	l := New(nil, "")
	stops := make([]lecture.Stop, 12)
	for i := range stops {
		stops[i].Text = strconv.Itoa(i)
	}
	for seed := range uint64(50) {
		random := rand.New(rand.NewPCG(seed, 0))
		store := widgettest.Store{}
		tabs := []Progress{l.LoadProgress(store), l.LoadProgress(store), l.LoadProgress(store)}
		furthest := map[string]int{}
		for range 20 {
			lesson := l.Lessons[random.IntN(2)].Name
			stop := random.IntN(len(stops))
			l.SaveProgress(store, &tabs[random.IntN(len(tabs))], lesson, stops, stop, true, 0)

			furthest[lesson] = max(furthest[lesson], stop)
			if got := l.LoadProgress(store).Lessons[lesson].Resume(stops); got != furthest[lesson] {
				t.Fatalf("seed %d: after a tab saved stop %d, %s resumes at %d, want %d", seed, stop, lesson, got, furthest[lesson])
			}
		}
	}
}
