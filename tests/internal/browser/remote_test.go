//go:build slow

package browser

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/host/webstart"
	"raftarium/internal/testutil/expect"
	"raftarium/web"
)

// A lecturer presents a file of a custom course with the keys of a remote control.
func TestARemoteControlPresentsACustomCourse(t *testing.T) {
	t.Parallel()
	r := open(t, desk, "")
	built, err := site()
	r.ok(err)
	custom, err := built.WithCourse([]web.Scenario{{Name: "wahl", Text: "# Wahl: ein Satz\nseed 77\nclients 0\nat 1ms note Erstens\nat 2ms note Zweitens\n"}})
	if err != nil {
		t.Fatalf("adding the custom course to the site: %v", err)
	}
	ln, err := webstart.Listen(t.Context(), "127.0.0.1:0")
	r.ok(err)
	served := make(chan error)
	go func() { served <- web.Serve(t.Context(), ln, custom) }()
	t.Cleanup(func() { r.ok(<-served) })
	keepsF5 := func() bool {
		kept, err := Eval[bool](r.Page, `["keydown", "keyup"].map((type) => !document.activeElement.dispatchEvent(
			new KeyboardEvent(type, {key: "F5", code: "F5", shiftKey: true, bubbles: true, cancelable: true})))[0]`)
		r.ok(err)
		return kept
	}
	shows := func(action, text string) {
		t.Helper()
		r.until(action+" shows the note `"+text+"`", func() bool {
			nodes, err := r.Nodes()
			r.ok(err)
			return slices.ContainsFunc(nodes, func(n Node) bool { return strings.Contains(n.Label, text) })
		})
	}
	expect.Equal(t, "the page intercepts F5 outside a presentation", keepsF5(), false)
	r.ok(r.Go("http://" + ln.Addr().String() + "/#open=wahl&step=1&present=1"))
	shows("opening step 1", "Erstens")
	r.js(`document.activeElement.blur()`)
	r.ok(r.Key(kb.PageDown))
	shows("PageDown with nothing focused", "Zweitens")
	expect.Equal(t, "the page intercepts F5 in a presentation", keepsF5(), true)
	r.ok(r.Key(kb.PageUp))
	shows("PageUp", "Erstens")
}
