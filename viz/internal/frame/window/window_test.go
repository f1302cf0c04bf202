package window

import (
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
			t.Errorf("%v: got the zoom %v, want 1 to %v", size, zoom, maxZoom)
		}
		fits := w/zoom >= zoomWidth-rounding && h/zoom >= zoomHeight-rounding
		if Narrow(size) {
			fits = w/zoom >= zoomNarrow-rounding
		}
		if zoom > 1 && !fits {
			t.Errorf("%v: the zoom %v leaves only %v x %v points, want %v x %v, or a width of %v in a narrow window", size, zoom, w/zoom, h/zoom, zoomWidth, zoomHeight, zoomNarrow)
		}
	}
}

func TestNoTwoAreasOverlap(t *testing.T) {
	const rounding = 0.01
	card := &headline.In{Screen: headline.Screen{Scale: 1}, Card: headline.Card{ID: headline.PlainCaptionID, Caption: widget.Caption{Text: "S1 is the leader."}}}
	c := widgettest.New(t, nil, func(*widgettest.Screen) {}).Surface
	for _, size := range append(sizes, draw.Point{X: 740, Y: 340}) {
		for _, n := range []Needs{{}, {More: true}, {Details: true}, {Details: true, HasInspectorSubject: true}, {Presenting: true}, {LogsFirst: true},
			{Details: true, HasInspectorSubject: true, ShowsExplanation: true}} {
			n.Size = size
			n.Servers = 5
			n.Cluster = true
			n.Timeline = 100
			n.Card = card
			a := Divide(c, &n)
			isPhone := a.Narrow && size.X < size.Y && size.Y < tabletHeight
			mayHideStage := (isPhone && n.Details && !n.HasInspectorSubject) || (a.Narrow && n.ShowsExplanation)
			if a.Stage.Empty() && !mayHideStage {
				t.Errorf("%+v: the stage's area %v is empty, want it visible", n, a.Stage)
			}
			if a.More.Empty() == n.More {
				t.Errorf("%+v: the More panel's area is %v, want visible = %v", n, a.More, n.More)
			}
			parts := []draw.Rect{a.Top, a.Bar, a.Headline, a.Stage, a.Logs, a.More, a.Inspector, a.EventLog, a.Timeline}
			names := []string{"Top", "Bar", "Headline", "Stage", "Logs", "More", "Inspector", "EventLog", "Timeline"}
			for i, r := range parts {
				for k, other := range parts[:i] {
					if common := r.Intersect(other); min(common.W, common.H) > rounding {
						t.Errorf("%+v: %s at %v overlaps %s at %v, want them apart", n, names[i], r, names[k], other)
					}
				}
			}
		}
	}
}
