package window

import (
	"fmt"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
)

var sizes = []draw.Point{
	{X: 3840, Y: 2160}, {X: 1920, Y: 1080}, {X: 1280, Y: 720}, {X: 1024, Y: 768}, {X: 900, Y: 1200}, {X: 390, Y: 844}, {X: 320, Y: 480},
}

// Large type leaves the layout enough room at every window size.
func TestLargeTypeFitsTheWindow(t *testing.T) {
	const rounding = 1e-9
	for _, size := range sizes {
		w, h := float64(size.X), float64(size.Y)
		zoom := Zoom(w, h)
		if zoom < 1 || zoom > maxZoom {
			t.Errorf("Zoom(%v, %v) = %v, want 1 to %v", w, h, zoom, maxZoom)
		}
		leastW, leastH := float64(zoomWidth), float64(zoomHeight)
		if Narrow(size) {
			leastW, leastH = zoomNarrow, 0
		}
		if zoom > 1 && w/zoom < leastW-rounding {
			t.Errorf("Zoom(%v, %v) = %v leaves a width of %v points, want at least %v", w, h, zoom, w/zoom, leastW)
		}
		if zoom > 1 && h/zoom < leastH-rounding {
			t.Errorf("Zoom(%v, %v) = %v leaves a height of %v points, want at least %v", w, h, zoom, h/zoom, leastH)
		}
	}
}

func TestTheNeededAreasAreVisibleAndDoNotOverlap(t *testing.T) {
	const rounding = 0.01
	card := &headline.In{Screen: headline.Screen{Scale: 1}, Card: headline.Card{ID: headline.PlainCaptionID, Caption: widget.Caption{Text: "S1 is the leader."}}}
	c := widgettest.New(t, nil, func(*widgettest.Screen) {}).Surface
	for _, size := range append(sizes, draw.Point{X: 740, Y: 340}) {
		for name, n := range map[string]Needs{
			"default": {}, "More panel": {More: true}, "details": {Details: true}, "presenting": {Presenting: true}, "logs first": {LogsFirst: true},
			"inspector":   {Details: true, HasInspectorSubject: true},
			"explanation": {Details: true, HasInspectorSubject: true, ShowsExplanation: true},
		} {
			t.Run(fmt.Sprintf("%vx%v, %s", size.X, size.Y, name), func(t *testing.T) {
				n.Size = size
				n.Servers = 5
				n.Cluster = true
				n.Timeline = 100
				n.Card = card
				a := Divide(c, &n)
				isPhone := a.Narrow && size.X < size.Y && size.Y < tabletHeight
				mayHideStage := (isPhone && n.Details && !n.HasInspectorSubject) || (a.Narrow && n.ShowsExplanation)
				if a.Stage.Empty() && !mayHideStage {
					t.Errorf("the stage's area %+v is empty, want it visible", a.Stage)
				}
				if a.More.Empty() == n.More {
					t.Errorf("the More panel's area is %+v; visible: got %t, want %t", a.More, !n.More, n.More)
				}
				parts := []draw.Rect{a.Top, a.Bar, a.Headline, a.Stage, a.Logs, a.More, a.Inspector, a.EventLog, a.Timeline}
				names := []string{"Top", "Bar", "Headline", "Stage", "Logs", "More", "Inspector", "EventLog", "Timeline"}
				for i, r := range parts {
					for k, other := range parts[:i] {
						if common := r.Intersect(other); min(common.W, common.H) > rounding {
							t.Errorf("%s at %+v overlaps %s at %+v, want them apart", names[i], r, names[k], other)
						}
					}
				}
			})
		}
	}
}
