package figures

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"strings"
	"testing"

	"raftarium"
	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/manual"
	"raftarium/docs/scenarios"
	"raftarium/internal/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

func parse(t *testing.T, s scenarios.Scenario) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(s.Text), s.File())
	if err != nil {
		t.Fatal(err)
	}
	return sc
}

func TestServersKeepTheirPlacesThroughALesson(t *testing.T) {
	for _, s := range scenarios.Library() {
		if !s.Lesson() {
			continue
		}
		walk := func(visit func(*sheet.Moment)) {
			if err := sheet.Walk(t.Context(), builtin.Code(), parse(t, s), visit); err != nil {
				t.Fatal(err)
			}
		}
		var all cast
		walk(func(m *sheet.Moment) { all.add(m.View) })

		first := map[string]draw.Point{}
		walk(func(m *sheet.Moment) {
			f := figure{Moment: m, places: placesFor(all.clusters...), clientRoom: all.hasClients}
			frame := scene.Frame{View: m.View, List: new(draw.List), Tree: new(ui.Tree), Options: f.options(&ui.Light, false)}
			geometry := frame.Stage(draw.Rect{W: f.clusterWidth(), H: f.clusterHeight()})
			for _, id := range serversOf(m.View) {
				got, _ := geometry.ServerPos(id)
				key := fmt.Sprint(id, m.View.Hidden) // the introduction has another layout for each set of hidden parts
				if want, seen := first[key]; seen && got != want {
					t.Errorf("%s: at %q, %v is at %v, want %v", s.Name, m.Text, id, got, want)
				}
				first[key] = got
			}
		})
	}
}

func TestOnlyServersThatNeverMeetShareAPlace(t *testing.T) {
	got := placesFor([]raft.ID{1, 2, 3}, []raft.ID{1, 3, 4}, []raft.ID{1, 3, 4, 5})
	if want := map[raft.ID]int{1: 0, 2: 1, 3: 2, 4: 1, 5: 3}; !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAFigureShowsOnlyItsParts(t *testing.T) {
	lesson, _ := scenarios.Find("lesson-8")
	for _, view := range []article.View{{Cluster: true}, {Logs: true}, {Service: true}, {Cluster: true, Logs: true, Service: true}} {
		stops, err := Stops(t.Context(), builtin.Code(), parse(t, lesson), article.Selection{Step: 2, View: view})
		if err != nil {
			t.Fatal(err)
		}
		for _, svg := range []string{stops[1].Figure.Wide.Light, stops[1].Figure.Narrow.Dark} {
			has := func(text string) bool { return strings.Contains(svg, ">"+text+"</text>") }
			if got := (article.View{Cluster: has("follower"), Logs: has("Logs"), Service: has("applied")}); got != view {
				t.Errorf("the figure shows %+v, want %+v", got, view)
			}
		}
	}
}

func TestEachStopOfTheBookIsDrawn(t *testing.T) {
	slow.Test(t, "draws the whole book")
	files, err := manual.Files(raftarium.Source, manual.Options{
		Article: func(s scenarios.Scenario, selection article.Selection) ([]article.Stop, error) {
			return Stops(t.Context(), builtin.Code(), parse(t, s), selection)
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	page, err := files["whole-book.html"]()
	if err != nil {
		t.Fatal(err)
	}

	chapters, _ := fs.Glob(raftarium.Source, "docs/book/*.md")
	stopLink := regexp.MustCompile(`^\[[^\]]*\]\([^)]*#step=[^)]*\)\s*$`)
	var figures, questions int
	for _, chapter := range chapters {
		text, _ := fs.ReadFile(raftarium.Source, chapter)
		for paragraph := range strings.SplitSeq(string(text), "\n\n") {
			asks := strings.HasPrefix(paragraph, "[Question]")
			if asks {
				questions++
			}
			if stopLink.MatchString(paragraph) && (!asks || strings.Contains(paragraph, "view=")) {
				figures++
			}
		}
	}
	for element, want := range map[string]int{"<figure": figures, `<div class="question"`: questions} {
		if got := strings.Count(string(page), element); got != want || got == 0 {
			t.Errorf("the book has %s %d times, want %d", element, got, want)
		}
	}

	const maxSize = 3 << 20
	if len(page) > maxSize {
		t.Errorf("the whole book has %d bytes, want at most %d", len(page), maxSize)
	}
}
