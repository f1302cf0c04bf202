package turns

import (
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget/widgettest"
)

// An embed leaves a swipe on the list to the page around it only if the list fits.
func TestAnEmptiedListFits(t *testing.T) {
	var p Panel
	var l list
	in := In{Scale: 1}
	for i := range 20 {
		l.entries = append(l.entries, moveEntry(i, "Crash S1", "S1 is down.", 0))
	}
	s := widgettest.New(t, nil, func(s *widgettest.Screen) {
		p.drawList(in.canvas(s.Surface), draw.Rect{W: 400, H: 100}, &l)
	})
	if p.Fits() {
		t.Fatal("Fits() = true for 20 moves in a list 100 points high, want false")
	}

	l.entries = nil
	s.Layout()
	if !p.Fits() {
		t.Error("Fits() = false after all 20 moves were removed, want true, so that a swipe scrolls the embedding page")
	}
}
