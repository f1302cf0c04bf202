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

			// The styles differ only in how a new sentence is noticed and replaced, so one long visit is enough.
			if style == "wrap" {
				followTranslatedLesson(r)
				playTranslated(r)
			} else {
				goToTranslatedStop(r)
			}
			expect.Equal(t, "the mirror has a translation", r.isTrue(`document.getElementById('mirror').innerHTML.includes('译')`), false)
			expect.Equal(t, "the page's requests since the translator started", strings.Join(r.Requests()[requests:], " "), "")

			r.js(`standIn.stop()`)
			r.untilEqual("the number of phrases after the translator stops", phraseCount, "1")
		})
	}
}

// goToTranslatedStop goes to the lesson's second stop, whose note appears after the translator has started.
func goToTranslatedStop(r *rig) {
	r.pressByScript("stops/next")
	r.saying("caption/text", "S1 won")
	r.untilTranslated("caption/text")
}

// followTranslatedLesson goes through lesson 1 and solves its task.
func followTranslatedLesson(r *rig) {
	for !r.has("task/title") {
		r.untilTranslated("caption/text")
		if r.has("choice/1") {
			r.untilTranslated("choice/1")
			r.pressByScript("choice/1")
			r.untilTranslated("caption/text")
		}
		r.pressByScript("stops/next")
		r.state("the next stop", func(s State) bool { return !s.Playing })
	}
	for _, move := range []string{"crash-s4", "crash-s5", "c1-appends"} {
		r.untilTranslated("task/title")
		r.pressByScript("move/" + move)
	}
	r.until("the task is solved", func() bool { return strings.HasPrefix(r.node("task/title").Label, "Solved") })
	r.untilTranslated("task/title")
	r.untilTranslated("task/text")
}

// playTranslated runs free play for half a minute of virtual time, with an action every five seconds.
func playTranslated(r *rig) {
	r.pressByScript("stops/free")
	actions := []string{"append c1 x a", "crash s1", "restart all", "partition s1 s2 | s3 s4 s5", "append c1 x b", "heal"}
	for _, action := range actions {
		r.ok(r.Call("do", action))
		r.ok(r.Frames(10))
		r.ok(r.Call("advance", "5s"))
		r.until("the translation of the caption is painted", func() bool {
			for _, id := range []string{"toast", "sentence/text"} {
				if r.has(id) {
					return r.isTrue(fmt.Sprintf(`standIn.isPainted(%q)`, r.node(id).Label))
				}
			}
			return false
		})
	}
}
