//go:build slow

package browser

import (
	_ "embed"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

//go:embed testdata/translator.js
var standInTranslator string

// phraseCount is the number of sentences behind the canvas, including the probe.
const phraseCount = `document.getElementById('phrases').children.length`

// untilTranslated waits until the program has painted the translation of a node's text.
func (r *rig) untilTranslated(id string) {
	r.t.Helper()
	r.until("the translation of "+id+" is painted", func() bool {
		return r.isTrue(fmt.Sprintf(`standIn.isPainted(%q)`, r.node(id).Label))
	})
}

func (r *rig) pressByScript(id string) {
	r.t.Helper()
	r.until("a press on "+id, func() bool { return r.isTrue(fmt.Sprintf(`raftarium.press(%q)`, id)) })
}

// The tests in viz/app/shell translate whole lessons and free play.
func TestABrowsersTranslatorTranslatesTheCanvas(t *testing.T) {
	t.Parallel()
	for _, style := range []string{"wrap", "edit", "blocks"} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			view := wide
			view.ReducedMotion = true
			r := open(t, view, "#lesson-1")
			r.isTrue(frameCounter)
			r.js(`(() => {` + standInTranslator + `})()`)
			r.fallAsleep()
			expect.Equal(t, "the number of phrases without a translator", r.js(phraseCount), "1")
			state, requests := r.js(`raftarium.state()`), len(r.Requests())

			r.js(`standIn.start('` + style + `')`)
			r.untilTranslated("caption/text")
			r.fallAsleep()
			expect.Equal(t, "the state after translating", r.js(`raftarium.state()`), state)
			expect.Equal(t, "the translator has seen a later note", r.isTrue(`standIn.hasSeen('S1 won')`), false)

			// After a long visit, each new sentence replaces an old one.
			r.js(`Array.from({length: 300}, (_, i) => raftariumHost.translate('Sentence ' + i)).length`)
			r.pressByScript("stops/next")
			r.saying("caption/text", "S1 won")
			r.untilTranslated("caption/text")
			expect.Equal(t, "the number of phrases after a long visit", r.js(phraseCount), "201")
			expect.Equal(t, "the mirror has a translation", r.isTrue(`document.getElementById('mirror').innerHTML.includes('译')`), false)
			expect.Equal(t, "the page's requests since the translator started", strings.Join(r.Requests()[requests:], " "), "")

			r.js(`standIn.stop()`)
			r.untilEqual("the number of phrases after the translator stops", phraseCount, "1")
		})
	}
}
