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
			expect.Equal(t, when+": the editor's text", slow.editor.Field.Text, fast.editor.Field.Text)
			expect.Equal(t, when+": the open dialog", nameOf(slow.screen.Dialog()), nameOf(fast.screen.Dialog()))
			expect.Equal(t, when+": the focus", slow.focus, fast.focus)
			expect.DeepEqual(t, when+": the actions", slow.lines(), fast.lines())
		})
	}
}

// pressOnDesktop presses each key for one tick. Its character follows the given number of ticks later.
func (r *rig) pressOnDesktop(delay int, keys []string, typed []rune) {
	var keyboard ui.Keyboard
	for tick := range len(keys) + delay {
		var pressed []ui.Key
		var runes []rune
		if tick < len(keys) {
			pressed = []ui.Key{{Name: keys[tick]}}
		}
		if tick >= delay && typed[tick-delay] != 0 {
			runes = []rune{typed[tick-delay]}
		}
		for _, s := range keyboard.Step(pressed, runes, func(string) bool { return false }) {
			r.Stroke(s.Keys, s.Runes)
		}
	}
}

func TestLateCharactersRunEachCommandOnce(t *testing.T) {
	const enter = "\x00" // it types nothing
	for _, c := range []struct{ what, keys, typed, want string }{
		{"a letter", "2 C", "2c", "crash s2"},
		{"a Russian layout", "2 C", "2с", "crash s2"},
		{"a French layout", "Q", "a", "fire 5 x from A"},
		{"a typed action", "Slash C R A S H Space S 3 Enter H", "/crash s3" + enter + "h", "crash s3; heal"},
	} {
		for _, delay := range []int{0, 1, 4} {
			r := open(t, laptop).lead()
			r.pressOnDesktop(delay, strings.Fields(c.keys), []rune(c.typed))
			expect.Equal(t, fmt.Sprintf("%s, %d ticks late: the actions", c.what, delay), strings.Join(r.lines(), "; "), c.want)
		}
	}
}
