package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/ui"
)

// stroke presses a key without a tick: a character, or a name.
func (r *rig) stroke(name string) {
	var typed []rune
	if len(name) == 1 {
		typed = []rune(strings.ToLower(name))
	}
	r.Stroke([]ui.Key{{Name: name}}, typed)
}

func TestKeysPressedInOneFrameActAsInSeparateFrames(t *testing.T) {
	keys := strings.Fields("1 1 2 3 Enter Enter Backspace ArrowLeft ArrowUp ArrowDown Tab Escape @ C")
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			slow, fast := open(t, laptop), open(t, laptop)
			pressed := []string{"@"}
			for range 14 {
				pressed = append(pressed, keys[random.IntN(len(keys))])
			}
			for _, key := range pressed {
				slow.stroke(key)
				fast.stroke(key)
				fast.tick(1)
			}
			slow.tick(1)
			when := fmt.Sprintf("the keys %q in one frame, compared with one per frame", pressed)
			expect.Equal(t, when+": the editor's text", slow.editor.String(), fast.editor.String())
			expect.Equal(t, when+": the open dialog", nameOf(slow.screen.Dialog()), nameOf(fast.screen.Dialog()))
			expect.Equal(t, when+": the focus", slow.focus, fast.focus)
			expect.DeepEqual(t, when+": the actions", slow.lines(), fast.lines())
		})
	}
}
