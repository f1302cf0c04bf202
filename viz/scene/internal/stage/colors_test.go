package stage

import (
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

func TestAQuietLetterIsReadable(t *testing.T) {
	for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
		beads := []bead{{fill: th.Text, ink: th.Background}}
		for term := range raft.Term(8) {
			beads = append(beads, bead{fill: th.Term(term + 1), ink: th.OnTerm})
		}
		for _, b := range beads {
			usual := b.fill
			(&stage{Canvas: &canvas.Canvas{Theme: th}}).emphasize(&b, letterQuiet)
			// Readable changes a colour that has too little contrast, except the colour of text.
			if b.fill == usual || th.Readable(b.ink, b.fill) != b.ink || th.Readable(b.fill, b.ink) != b.fill {
				t.Errorf("%s: %08x becomes %08x, with the letter in %08x", th.Name, usual, b.fill, b.ink)
			}
		}
	}
}

func TestARetryHasNoColourOfATerm(t *testing.T) {
	st := stage{Canvas: &canvas.Canvas{Theme: &ui.Dark}}
	try := func(n uint32) draw.Color {
		return st.messageColor(&cluster.MessageView{Payload: &kv.Request{Try: n}})
	}
	if try(2) != try(1) {
		t.Error("a retry has a colour of its own, which says term to whoever reads colours")
	}
}
