package ui

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// keyTick is the input of a [Keyboard] in one tick.
type keyTick struct {
	keys  []Key
	typed []rune
	down  []string
}

// play returns a word for each stroke, such as "C:c", or "C*:c" for a repeat, and the tick of each.
func play(ticks []keyTick) (strokes []string, at []int) {
	var b Keyboard
	for i, tick := range ticks {
		for _, s := range b.Step(tick.keys, tick.typed, func(name string) bool { return slices.Contains(tick.down, name) }) {
			word := ""
			for _, k := range s.Keys {
				word += k.Name
				if k.Repeat {
					word += "*"
				}
			}
			strokes = append(strokes, word+":"+string(s.Runes))
			at = append(at, i)
		}
	}
	return strokes, at
}

// layouts lists some keys of each layout, with their characters.
var layouts = map[string]string{
	"US":      "C:c C:C A:a 1:1 Slash:/ BracketRight:] Space:_ Enter: Backspace: ArrowLeft:",
	"Russian": "C:с A:ф 1:1 Slash:. BracketRight:ъ Space:_ Enter: Backspace: ArrowLeft:",
	"French":  "C:c Q:a W:z 1:& Semicolon:m Space:_ Enter: Backspace:",
}

func TestEachPressIsOneStrokeWheneverItsCharacterComes(t *testing.T) {
	for name, layout := range layouts {
		presses := strings.Fields(layout)
		for seed := range uint64(200) {
			random := rand.New(rand.NewPCG(seed, 0))
			mostDelay := random.IntN(6) // 0 is a desktop without an input method
			ticks := make([]keyTick, 200)
			var want []string
			var wantAt []int
			pressedAt, typedAt := 0, 0
			for range 20 {
				press := strings.ReplaceAll(presses[random.IntN(len(presses))], "_", " ")
				key, typed, _ := strings.Cut(press, ":")
				pressedAt += 1 + random.IntN(6)
				typedAt = max(typedAt, pressedAt)
				if typed != "" {
					typedAt = max(typedAt, pressedAt+random.IntN(mostDelay+1))
				}
				ticks[pressedAt].keys = []Key{{Name: key}}
				ticks[typedAt].typed = append(ticks[typedAt].typed, []rune(typed)...)
				for i := range 1 + random.IntN(5) {
					ticks[pressedAt+i].down = append(ticks[pressedAt+i].down, key)
				}
				want = append(want, press)
				wantAt = append(wantAt, typedAt)
			}

			got, gotAt := play(ticks)
			when := fmt.Sprintf("%s layout, seed %d", name, seed)
			expect.DeepEqual(t, when+": the strokes", got, want)
			expect.DeepEqual(t, when+": the ticks of the strokes", gotAt, wantAt)
		}
	}
}

func TestAHeldKeysLaterCharactersAreRepeats(t *testing.T) {
	for _, typed := range []string{"c", "с", "]"} {
		for delay := range 4 {
			const heldTicks = 31
			ticks := make([]keyTick, 60)
			ticks[0].keys = []Key{{Name: "C"}}
			ticks[24].keys = []Key{{Name: "C", Repeat: true}}
			for i := range heldTicks {
				ticks[i].down = []string{"C"}
			}
			for _, at := range []int{0, 26, heldTicks - 1} {
				ticks[at+delay].typed = []rune(typed)
			}

			got, _ := play(ticks)
			want := []string{"C:" + typed, "C*:" + typed, "C*:" + typed}
			expect.DeepEqual(t, fmt.Sprintf("the strokes if %q is %d ticks late", typed, delay), got, want)
		}
	}
}

func TestStrokesOfUnusualInput(t *testing.T) {
	press := func(typed string, names ...string) []keyTick {
		tick := keyTick{typed: []rune(typed), down: names}
		for _, name := range names {
			tick.keys = append(tick.keys, Key{Name: name})
		}
		return []keyTick{tick}
	}
	timeout := make([]keyTick, characterTimeout)
	for _, c := range []struct {
		what  string
		ticks []keyTick
		want  string
	}{
		{"several keys in one tick", press("1 1a", "A", "1", "Enter", "Space"), "1:1,Space: ,:1,A:a,Enter:"},
		{"a character without a key", press("s"), ":s"},
		{"a shortcut", []keyTick{{keys: []Key{{Name: "Z", Ctrl: true}}}}, "Z:"},
		{"a key that types nothing", slices.Concat(press("", "Quote"), press("", "Enter"), timeout), "Quote:,Enter:"},
		{"a letter after such a key", slices.Concat(press("", "Quote"), press("c", "C")), "C:c"},
		{"a character after the timeout", slices.Concat(press("", "C"), timeout, press("c")), "C:,C*:c"},
		{
			"a held key's characters, long after its release",
			slices.Concat(press("", "S"), []keyTick{{keys: []Key{{Name: "S", Repeat: true}}}}, press("s"), timeout, press("ss")),
			"S:s,S*:s,S*:s",
		},
		{
			"a double letter and Enter, if the input method lags",
			slices.Concat(press("", "D", "Enter"), make([]keyTick, backlogDelay), press("d"), press("d"), timeout),
			"D:d,:d,Enter:",
		},
		{"a French letter long after a timeout", slices.Concat(press("", "A"), make([]keyTick, overdueTicks), press("a", "Q")), "A:,Q:a"},
	} {
		got, _ := play(c.ticks)
		expect.Equal(t, "the strokes of "+c.what, strings.Join(got, ","), c.want)
	}
}
