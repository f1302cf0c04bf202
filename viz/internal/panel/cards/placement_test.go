package cards_test

import (
	"math/rand/v2"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/cards"
)

// A stage that is more than twice as high as the card has room above or below any subject.
func TestACardStaysOnTheStageBesideItsSubject(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	stage := draw.Rect{X: 10, Y: 100, W: 370, H: 500}
	for range 1000 {
		subject := draw.Rect{X: stage.X + float32(random.IntN(310)), Y: stage.Y + float32(random.IntN(440)), W: 60, H: 60}
		room := cards.Placement{Subject: subject, Stage: stage, Widest: draw.Rect{W: 390, H: 700}}
		r := room.Place(float32(100+random.IntN(270)), 200)
		if r.Intersect(stage) != r {
			t.Fatalf("the card for the subject at %+v is at %+v, want it inside the stage %+v", subject, r, stage)
		}
		if !r.Intersect(subject).Empty() {
			t.Fatalf("the card is at %+v, want it clear of its subject %+v", r, subject)
		}
	}
}
