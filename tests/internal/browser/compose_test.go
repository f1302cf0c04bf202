//go:build slow

package browser

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// draft shows the unfinished text of an input method or of a dead key.
func (r *rig) draft(text string) {
	r.t.Helper()
	ctx, stop := r.stepContext()
	defer stop()
	end := int64(len(utf16.Encode([]rune(text))))
	_, err := chromedp.Call(ctx, input.ImeSetComposition, input.ImeSetCompositionParams{Text: text, SelectionStart: end, SelectionEnd: end})
	r.ok(err)
	r.ok(r.Frames(settleFrames))
}

// compose shows the drafts one after another, and finishes the last one.
func (r *rig) compose(drafts ...string) {
	r.t.Helper()
	last := len(drafts) - 1
	for _, text := range drafts[:last] {
		r.draft(text)
	}
	ctx, stop := r.stepContext()
	defer stop()
	_, err := chromedp.Call(ctx, input.InsertText, input.InsertTextParams{Text: drafts[last]})
	r.ok(err)
	r.ok(r.Frames(settleFrames))
}

// holds waits until a field of the canvas has a text.
func (r *rig) holds(id, text string) {
	r.t.Helper()
	r.until(fmt.Sprintf("the field %s holds %q", id, text), func() bool {
		return strings.HasSuffix(r.node(id).Label, ", "+text)
	})
}

func TestFieldsTakeComposedText(t *testing.T) {
	t.Parallel()
	r := open(t, wide, start(quiet))
	r.leader()
	r.part("the card of a client", func(t *testing.T, r *rig) {
		r.click("client/1")
		r.click("card/key")
		r.ok(r.Key("c", "l"))
		r.compose("´", "é")
		r.ok(r.Key(kb.Tab))
		r.draft("とう")
		r.holds("card/value", "とう") // it replaces the proposed letter
		r.compose("とうきょう", "東京")
		r.ok(r.Key(kb.ArrowLeft))
		r.compose("😀") // from a palette, without a draft
		r.ok(r.Key(kb.Enter))
		r.state("C1 sends append clé 東😀京", func(s State) bool { return s.Clients[0].Op == "append clé 東😀京" })
	})
	r.part("a cancelled draft, and one that a click ends", func(t *testing.T, r *rig) {
		r.click("client/2")
		r.ok(r.Key("a"))
		r.draft("か")
		r.draft("")
		r.draft("な")
		r.click("card/key")
		r.compose("¨", "ü")
		r.click("card/put")
		r.state("C2 sends put ü aな", func(s State) bool { return s.Clients[1].Op == "put ü aな" })
	})
	r.part("the action box", func(t *testing.T, r *rig) {
		r.ok(r.Key("/", "put c3 f"))
		r.compose("^", "ê")
		r.ok(r.Key("te "))
		r.compose("に", "日本")
		r.ok(r.Key(kb.Enter))
		r.state("C3 sends put fête 日本", func(s State) bool { return s.Clients[2].Op == "put fête 日本" })
	})
	r.part("a selected part of the text", func(t *testing.T, r *rig) {
		r.ok(r.Key("/", "put c4 k é1"))
		for range 2 {
			r.ok(r.do(chromedp.KeyEvent(kb.ArrowLeft, chromedp.KeyModifiers(chromedp.ModifierShift))))
		}
		r.ok(r.Key("v2"))
		r.holds("field", "put c4 k v2")
		r.ok(r.Key(kb.Tab, kb.Tab, kb.Enter)) // Close
		r.until("Tab, Tab and Enter close the action box", func() bool { return !r.has("field") })
	})
	r.part("the question editor", func(t *testing.T, r *rig) {
		r.ok(r.Key("@"))
		r.compose("１", "１、１、２", "１、１、２")
		r.ok(r.Key(kb.Enter, "1"))
		r.click("dialog/ok")
		r.state("the logs １、１、２ (full-width) and 1 give two servers, with 3 entries and 1", func(s State) bool { return len(s.Servers) == 2 && s.Servers[0].Last == 3 && s.Servers[1].Last == 1 })
	})
}
