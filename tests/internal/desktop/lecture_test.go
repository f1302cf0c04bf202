//go:build slow

package desktop

import "testing"

func TestKeysStepThroughALectureInTheWindow(t *testing.T) {
	t.Parallel()
	canShow(t)
	w := launch(t, build(t, command), "lesson-3")
	w.press("stops/next")
	w.byID("choice/1")
	w.key("1")
	w.saying("caption/lead", "Watch the run")
	w.key("Next") // the name of Page Down in X11
	w.saying("caption/lead", "Not correct")

	w.key("F5")
	w.saying("transport", "Presentation")
	w.key("Prior")
	w.saying("caption/lead", "Predict")
	w.key("Escape")
	w.key("b")
	w.byID("present/blank")
	w.key("period")
	w.byID("caption/text")
	w.key("Next")
	w.byID("choice/3")
	w.until("no link is cut at the lesson's question", func(s state) bool { return len(s.Cuts) == 0 })
}
