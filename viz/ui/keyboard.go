package ui

import (
	"slices"
	"strings"
)

// Stroke is one press of a key, with the characters that it types. Either may be missing.
type Stroke struct {
	Keys  []Key
	Runes []rune
}

// Keyboard joins a desktop's keys and characters into strokes, which a browser delivers ready-made. Its zero value is
// ready for use.
//
// A desktop reports the two separately. With an input method such as IBus, a character comes a tick or more after its key,
// and handling each on arrival would run a command twice. So a key that can type waits for its character, and other keys
// wait behind it:
//
//	tick  arrives       strokes
//	1     key C
//	2     key Enter
//	3     character c   C with c, then Enter
type Keyboard struct {
	tick int

	waiting    []waitingKey // in the order of their ticks
	progressAt int          // the last tick with a character, or with no waiting key

	// overdue lists the recent keys that gave up waiting. If the character still comes, it mustn't act again.
	overdue []waitingKey

	// backlogUntil is the tick until which a lagging input method may have more characters. Two taps of a key in one tick
	// count as one, so the waiting keys can run out first, and Enter would cut a text short.
	backlogUntil int

	last typingKey
}

type waitingKey struct {
	Key
	tick        int
	hasRepeated bool // see typingKey
}

// typingKey is the key that typed last. The system repeats its character while it's held, but not the key itself.
type typingKey struct {
	Key
	typed   rune
	typedAt int // the tick of its first character
	downAt  int // the last tick in which it was down
	// hasRepeated means that it was held for long. A busy input method may deliver its characters long after its release.
	hasRepeated bool
}

// characterTimeout is how many ticks a key waits for its character. Only a key that types nothing, such as a dead key,
// waits that long.
const characterTimeout = 15

// backlogDelay is the delay of a character, in ticks, that shows that the input method lags.
const backlogDelay = 6

// overdueTicks is how long after its press an overdue key may still get its character. A later one belongs to another
// key, as "a" does to Q on a French keyboard.
const overdueTicks = 120

// Step takes a tick's input, and returns the strokes that are now complete, in order. keys may be in any order. isDown
// reports whether the named key was down at any time during the tick.
//
// An input method needs a few frames for each key, however long they take. So the caller should skip a frame's later ticks
// if they have no input.
func (b *Keyboard) Step(keys []Key, typed []rune, isDown func(name string) bool) (strokes []Stroke) {
	b.tick++
	if len(b.waiting) == 0 || len(typed) > 0 {
		b.progressAt = b.tick
	}
	if b.last.Name != "" && isDown(b.last.Name) {
		b.last.downAt = b.tick
	}
	b.overdue = slices.DeleteFunc(b.overdue, func(k waitingKey) bool { return b.tick-k.tick > overdueTicks })
	if len(typed) > 0 && b.tick < b.backlogUntil {
		b.backlogUntil = b.tick + characterTimeout
	}
	b.enqueue(keys)

	for i, r := range typed {
		strokes = b.appendCharacter(strokes, r, typed[i+1:])
	}

	for len(b.waiting) > 0 && b.tick >= b.backlogUntil {
		next := b.waiting[0]
		if canType(next.Key) {
			if b.tick-max(next.tick, b.progressAt) < characterTimeout {
				break
			}
			b.overdue = append(b.overdue, next)
		}
		strokes = append(strokes, Stroke{Keys: []Key{next.Key}})
		b.waiting = b.waiting[1:]
	}
	return strokes
}

// enqueue adds a tick's keys. Their order is unknown, so those that type go first, because Enter usually ends a text.
func (b *Keyboard) enqueue(keys []Key) {
	for _, k := range keys {
		if canType(k) && k.Repeat { // such a key repeats through its characters
			b.markRepeated(k.Name)
		} else if canType(k) {
			b.waiting = append(b.waiting, waitingKey{Key: k, tick: b.tick})
		}
	}
	for _, k := range keys {
		if !canType(k) {
			b.waiting = append(b.waiting, waitingKey{Key: k, tick: b.tick})
		}
	}
}

// markRepeated notes that the latest press of the named key has lasted long enough to repeat.
func (b *Keyboard) markRepeated(name string) {
	for i, k := range slices.Backward(b.waiting) {
		if k.Name == name {
			b.waiting[i].hasRepeated = true
			return
		}
	}
	if b.last.Name == name {
		b.last.hasRepeated = true
	}
}

// appendCharacter appends r's stroke, with the key that has most likely typed it. later holds the tick's remaining
// characters.
func (b *Keyboard) appendCharacter(strokes []Stroke, r rune, later []rune) []Stroke {
	name := keyNameOf(r)
	isLastCharacter := r == b.last.typed
	own := slices.IndexFunc(b.waiting, func(k waitingKey) bool {
		return canType(k.Key) && (k.Name == name || (isLastCharacter && k.Name == b.last.Name))
	})
	oldest := slices.IndexFunc(b.waiting, func(k waitingKey) bool {
		typesLater := slices.ContainsFunc(later, func(r rune) bool { return keyNameOf(r) == k.Name })
		return canType(k.Key) && !typesLater
	})
	overdue := slices.IndexFunc(b.overdue, func(k waitingKey) bool { return k.Name == name })
	// The last repeats may arrive after the key's release.
	wasJustHeld := b.last.downAt > b.last.typedAt && b.tick-b.last.downAt < characterTimeout

	var keys []Key
	switch {
	case own >= 0:
		return b.appendPair(strokes, own, r)
	case overdue >= 0:
		b.overdue = slices.Delete(b.overdue, overdue, overdue+1)
		keys = []Key{{Name: name, Repeat: true}}
	case isLastCharacter && (wasJustHeld || b.last.hasRepeated):
		keys = []Key{b.last.Key}
		keys[0].Repeat = true
	case oldest >= 0: // a symbol, or a letter of another layout
		return b.appendPair(strokes, oldest, r)
	}
	return append(strokes, Stroke{Keys: keys, Runes: []rune{r}})
}

// appendPair appends the stroke of r and the waiting key at index i. Earlier keys that can't type go before it.
func (b *Keyboard) appendPair(strokes []Stroke, i int, r rune) []Stroke {
	var stillWaiting []waitingKey
	for _, earlier := range b.waiting[:i] {
		if canType(earlier.Key) {
			stillWaiting = append(stillWaiting, earlier)
		} else {
			strokes = append(strokes, Stroke{Keys: []Key{earlier.Key}})
		}
	}

	k := b.waiting[i]
	if b.tick-k.tick >= backlogDelay {
		b.backlogUntil = b.tick + characterTimeout
	}
	b.waiting = append(stillWaiting, b.waiting[i+1:]...)
	b.last = typingKey{Key: k.Key, typed: r, typedAt: b.tick, hasRepeated: k.hasRepeated}
	return append(strokes, Stroke{Keys: []Key{k.Key}, Runes: []rune{r}})
}

// keyNameOf returns the name of the key that types r on a US keyboard, if r is a letter, a digit or a space.
func keyNameOf(r rune) string {
	if r == ' ' {
		return "Space"
	}
	return strings.ToUpper(string(r))
}

// symbolKeys names the keys that type, apart from letters, digits and the keypad.
var symbolKeys = []string{
	"Space", "Backquote", "Minus", "Equal", "BracketLeft", "BracketRight", "Backslash", "IntlBackslash", "Semicolon", "Quote",
	"Comma", "Period", "Slash",
}

// canType reports whether a character may follow k. It may with Alt, which some layouts need for symbols.
func canType(k Key) bool {
	return !k.Ctrl && (len(k.Name) == 1 || strings.HasPrefix(k.Name, "Numpad") || slices.Contains(symbolKeys, k.Name))
}
