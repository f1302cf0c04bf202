//go:build slow

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// control presses a letter with the Control key.
func (r *rig) control(letter string) {
	r.t.Helper()
	r.ok(r.do(chromedp.KeyEvent(letter, chromedp.KeyModifiers(chromedp.ModifierCtrl))))
}

// completes lets time pass until a client has so many results.
func (r *rig) completes(client, results int) {
	r.t.Helper()
	r.state(fmt.Sprintf("C%d is busy with operation %d", client, results), func(s State) bool { return s.Clients[client-1].Busy })
	r.ok(r.Call("advance", "1s"))
	r.state(fmt.Sprintf("C%d has completed operation %d", client, results), func(s State) bool { return s.Clients[client-1].Completed == results })
}

func TestAClientCardPutsAndGetsATypedKeyAndCtrlZUndoes(t *testing.T) {
	t.Parallel()
	r := open(t, wide, start(quiet))
	r.leader()
	r.click("client/2")
	r.click("card/key")
	r.ok(r.Key("c", "i", "t", "y", kb.Tab, "n", "o"))
	r.control("a")
	r.ok(r.Key("a", " ", "|", " ", "b"))
	r.click("card/put")
	r.completes(2, 1)
	r.click("client/2")
	r.click("card/get")
	r.completes(2, 2)
	r.click("client/2")
	r.labelled("status", `Last result: Get city → "a | b"`)
	if r.has("inspector") {
		t.Error("the Details panel is open after using C2's card, want it to stay closed")
	}

	r.ok(r.Key(kb.Escape))
	r.control("z")
	r.state("Ctrl+Z has undone the Get, so C2 has 1 completed operation", func(s State) bool { return s.Clients[1].Completed == 1 })
}

func TestKeysAndAClickOfOneFrameActInTheirOrder(t *testing.T) {
	t.Parallel()
	r := open(t, wide, start(quiet))
	r.leader()
	r.click("client/1")
	x, y := r.node("card/key").center()
	// No frame can run during a script.
	_, err := Eval[bool](r.Page, fmt.Sprintf(`(() => {
		const canvas = document.querySelector('canvas');
		const type = (text) => [...text].forEach((key) => ['keydown', 'keyup'].forEach((name) =>
			canvas.dispatchEvent(new KeyboardEvent(name, {key, code: 'Key' + key.toUpperCase(), bubbles: true}))));
		type('hello');
		for (const name of ['mousemove', 'mousedown', 'mouseup']) {
			canvas.dispatchEvent(new MouseEvent(name, {clientX: %v, clientY: %v, bubbles: true}));
		}
		type('name');
		return true;
	})()`, x, y))
	r.ok(err)
	r.ok(r.Frames(3))
	r.click("card/put")
	r.completes(1, 1)
	r.click("client/1")
	r.labelled("status", `Last result: Put name "hello" → ok`)
}

func TestAPhonesKeyboardTypesIntoBothFieldsOfACard(t *testing.T) {
	t.Parallel()
	r := open(t, phone, start(quiet))
	r.leader()
	_, err := Eval[bool](r.Page, watchFocus)
	r.ok(err)
	r.tap("client/3")
	r.node("card/key")
	expect.Equal(t, "the text input has the focus before a tap on a field", r.typed().Active, false)
	r.tap("card/key")
	r.until("a tap on the key field focuses the text input, with the label key and the value x", func() bool { v := r.typed(); return v.Active && v.Label == "key" && v.Value == "x" })
	r.ok(r.Key("k"))
	r.tap("card/value")
	r.until("a tap on the value field focuses the text input, with the label value", func() bool { v := r.typed(); return v.Active && v.Label == "value" })
	r.ok(r.Key("h", "i"))
	r.tap("card/put")
	r.state("C3 sends put k hi", func(s State) bool { return s.Clients[2].Op == "put k hi" })
	r.until("the text input is hidden after Put, which closes the keyboard", func() bool { return r.typed().Hidden })
}
