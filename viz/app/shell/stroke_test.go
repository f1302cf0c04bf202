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
		when := fmt.Sprintf("%q in one frame", pressed)
		expect.Equal(t, fmt.Sprintf("seed %v, %s: the draft", seed, when), slow.editor.String(), fast.editor.String())
		expect.Equal(t, fmt.Sprintf("seed %v, %s: the open dialog", seed, when), nameOf(slow.screen.Dialog()), nameOf(fast.screen.Dialog()))
		expect.Equal(t, fmt.Sprintf("seed %v, %s: the focus", seed, when), slow.focus, fast.focus)
		expect.DeepEqual(t, fmt.Sprintf("seed %v, %s: the actions", seed, when), slow.lines(), fast.lines())
	}
}
