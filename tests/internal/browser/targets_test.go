//go:build slow

package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// This file has the parts of TestTheManual in which the reader touches the picture of an experiment.

// placeOfServer returns the middle of a server's name in the visible picture of the experiment.
func (r *rig) placeOfServer(name string) (x, y float64) {
	r.t.Helper()
	place, err := Eval[[]float64](r.Page, `((box) => [box.x + box.width / 2, box.y + box.height / 2])(`+
		visible(experiment+" .figure text")+`.find((text) => text.textContent === '`+name+`').getBoundingClientRect())`)
	if err != nil {
		r.t.Fatalf("finding %s in the experiment's picture: %v", name, err)
	}
	return place[0], place[1]
}

// labelsOf returns an expression for the labels of the experiment that a selector finds, without their results.
func labelsOf(selector string) string {
	return visible(experiment+" "+selector) + `.map((label) => label.childNodes[1].data.trim())`
}

func clickTheRows(t *testing.T, r *rig) {
	r.read("lesson-5.html")
	r.js(element(experiment) + `.scrollIntoView()`)
	for _, server := range []string{"S7", "S3", "S2"} {
		x, y := r.placeOfServer(server)
		_, err := run(r.Page, chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y))
		r.ok(err)
		r.untilEqual("[highlighted choice, number of highlighted rows] with the mouse over "+server, `[`+labelsOf(".pointed")+`, `+visible(".target")+`.length]`, server+",1")

		r.ok(r.Click(x, y))
		r.untilEqual("the chosen server after a click on the row of "+server, labelsOf("label:has(:checked)"), server)
		r.untilEqual("candidates in the picture after choosing "+server, visible(experiment+" .figure text")+`.filter((text) => text.textContent === 'candidate').length`, "1")
	}

	for _, address := range r.Requests() {
		if strings.Contains(address, ".wasm") {
			t.Errorf("the chapter requests %s, want no WebAssembly", address)
		}
	}
}

func tapTheRows(_ *testing.T, r *rig) {
	r.read("lesson-5.html")
	r.js(element(experiment) + `.scrollIntoView()`)
	for _, c := range []struct{ server, label string }{
		{"S7", "S7"},
		{"S2", "S2"},
		{"S1", "S2"}, // it has crashed, and is no choice
	} {
		r.ok(r.Tap(r.placeOfServer(c.server)))
		r.untilEqual("the chosen server (never the crashed S1) after a tap on the row of "+c.server, labelsOf("label:has(:checked)"), c.label)
		r.untilFigure(experiment, ".option *")
	}
}
