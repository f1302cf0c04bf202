//go:build slow

package browser

import (
	"math"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// watchFocus records the event during which the page's input received the focus, because a phone
// shows its keyboard only during a gesture.
const watchFocus = `(() => {
	window.focusedDuring = [];
	const focus = HTMLElement.prototype.focus;
	HTMLInputElement.prototype.focus = function (...a) {
		const event = window.event;
		focus.apply(this, a);
		window.focusedDuring.push(event ? event.type : 'no event');
	};
	return true;
})()`

// typed is the state of the page's input.
type typed struct {
	Active, Hidden bool
	Value, Mode    string
	Label          string
	Y, H           float64
	During         string // the event during which it last received the focus
	Canvas         bool   // the canvas has the focus
}

func (r *rig) typed() (v typed) {
	r.t.Helper()
	v, err := Eval[typed](r.Page, `(() => {
		const e = document.getElementById('typed');
		const box = e.getBoundingClientRect();
		return {Active: document.activeElement === e, Hidden: e.hidden, Value: e.value, Mode: e.inputMode,
			Label: e.getAttribute('aria-label') || '', Y: box.y, H: box.height,
			During: window.focusedDuring.at(-1) || '', Canvas: document.activeElement.tagName === 'CANVAS'};
	})()`)
	r.ok(err)
	return v
}

// phoneKeyboard checks that a phone shows its keyboard for a text field.
func phoneKeyboard(t *testing.T, r *rig) {
	r.ok(r.Call("do", "heal"))
	leader := r.leader()
	_, err := Eval[bool](r.Page, watchFocus)
	r.ok(err)
	follower := leader%5 + 1
	before, err := r.State()
	r.ok(err)
	if !before.Servers[follower-1].Up { // an earlier part has crashed one server
		follower = follower%5 + 1
	}
	gone := func(after string) {
		t.Helper()
		r.until("the input is gone and the canvas has the focus after "+after, func() bool {
			// Reading the nodes keeps the page awake. With very slow frames, it could sleep before it hides the input.
			_, err := r.Nodes()
			r.ok(err)
			v := r.typed()
			return v.Hidden && v.Canvas
		})
	}

	r.more("faults")
	idle := r.typed()
	expect.Equal(t, "the input has the focus without an open field", idle.Active, false)
	expect.Equal(t, "the input is hidden without an open field", idle.Hidden, true)
	r.tap("button/command")
	tapped := r.typed()
	if !tapped.Active {
		t.Fatalf("the input lacks the focus after a tap on button/command, want it focused: %+v", tapped)
	}
	expect.Equal(t, "the event that focused the input (a phone opens its keyboard only during a gesture)", tapped.During, "touchend")
	expect.Equal(t, "the input's mode", tapped.Mode, "text")
	field := r.node("field")
	placed := r.typed()
	expect.Equal(t, "the input's label", placed.Label, "Type an action")
	if math.Abs(placed.Y-field.Y) > 2 {
		t.Errorf("the input's top is at %v, want the field's %v, within 2 pixels", placed.Y, field.Y)
	}
	if placed.H < field.H-2 {
		t.Errorf("the input's height is %v pixels, want at least %v to cover the field", placed.H, field.H-2)
	}
	r.ok(r.Key("x", kb.Backspace, "c", "r", "a", "s", "h", " ", "s", "6"))
	r.until("the field shows the typed text, crash s6", func() bool {
		text, err := Eval[string](r.Page, `document.querySelector('[data-id="field"]').getAttribute('aria-label')`)
		r.ok(err)
		return text == "Type an action, crash s6"
	})
	// After an error, the keyboard stays open. A tap moves the caret.
	r.ok(r.Key("\r"))
	r.labelled("status", "")
	if v := r.typed(); !v.Active {
		t.Fatal(`the input lost the focus after the invalid action "crash s6", want the keyboard to stay open`)
	} else if v.Value != "crash s6" {
		t.Fatalf(`the input holds %q after an invalid action, want "crash s6" kept for correction`, v.Value)
	}
	r.ok(r.Key(kb.ArrowLeft, string(rune('0'+follower)), kb.Delete, "\r"))
	r.state("the typed action crashes the follower", func(s State) bool { return !s.Servers[follower-1].Up })
	gone("Enter")
	// The canvas receives the keys again.
	r.ok(r.Key("r"))
	r.state("the key R restarts the follower", func(s State) bool { return s.Servers[follower-1].Up })

	r.more("run")
	r.tap("button/seed")
	r.until("an active numeric input holds the seed 7", func() bool { v := r.typed(); return v.Active && v.Value == "7" && v.Mode == "numeric" })
	// If the user closes the keyboard, a tap on the field opens it again.
	_, err = Eval[bool](r.Page, `document.getElementById('typed').blur(), true`)
	r.ok(err)
	gone("closing the keyboard")
	r.tap("field")
	reopened := r.typed()
	expect.Equal(t, "the input has the focus again after a tap on the seed field", reopened.Active, true)
	expect.Equal(t, "the input's value after a tap on the seed field", reopened.Value, "7")
	r.ok(r.Key("3"))
	r.tap("dialog/ok")
	r.state("a run with the typed seed 3", func(s State) bool { return s.Seed == 3 })
	gone("a tap on OK")

	r.more("run") // a phone closes More after each choice
	r.tap("button/seed")
	r.until("the input has the focus", func() bool { return r.typed().Active })
	r.ok(r.Key("9", kb.Escape))
	gone("Escape")
	if s, err := r.State(); err != nil || s.Seed != 3 {
		t.Errorf("after typing 9 and Escape, the seed is %d (error %v), want 3 as before", s.Seed, err)
	}
	// A moving finger and a long press do not open the keyboard.
	r.more("run")
	x, y := r.node("button/seed").center()
	r.ok(r.Touch("touchStart", x, y))
	r.ok(r.Frames(90))
	r.ok(r.Touch("touchEnd"))
	gone("a long press")
	r.ok(r.Touch("touchStart", x, y))
	r.ok(r.Touch("touchMove", x, y-40))
	r.ok(r.Touch("touchEnd"))
	expect.Equal(t, "the input has the focus after a drag from the seed button", r.typed().Active, false)
}

// deskKeyboard checks that the page's input has the focus only while a field is open.
func deskKeyboard(t *testing.T, r *rig) {
	r.leader()
	_, err := Eval[bool](r.Page, watchFocus)
	r.ok(err)
	r.ok(r.Key("/"))
	r.node("field")
	expect.Equal(t, "the input has the focus after the key /", r.typed().Active, true)
	r.ok(r.Key("h", "e", "a", "l", "\x1b"))
	r.until("Escape closes the field", func() bool {
		v, err := Eval[bool](r.Page, `!document.querySelector('[data-id="field"]')`)
		r.ok(err)
		return v
	})
	closed := r.typed()
	expect.Equal(t, "the input is hidden after Escape", closed.Hidden, true)
	expect.Equal(t, "the canvas has the focus after Escape", closed.Canvas, true)
	r.ok(r.Key("e"))
	x, y := r.node("field").center()
	r.ok(r.Click(x, y))
	expect.Equal(t, "the input has the focus after a click on the seed field", r.typed().Active, true)
	r.ok(r.Key("3", "\r"))
	r.state("a run with the typed seed 3", func(s State) bool { return s.Seed == 3 })
}
