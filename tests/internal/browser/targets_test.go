//go:build slow

package browser

import (
	"slices"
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
	r.ok(err)
	return place[0], place[1]
}

// labelsOf returns an expression for the labels of the experiment that a selector finds, without their results.
func labelsOf(selector string) string {
	return visible(experiment+" "+selector) + `.map((label) => label.childNodes[1].data.trim())`
}

func clickTheCluster(t *testing.T, r *rig) {
	const loop = ".opening .moving > svg"
	r.read("intro.html")
	r.untilIs(element(loop)+`?.textContent.includes('heartbeat')`, "true")
	r.untilIs(element(loop)+`.textContent.includes('heartbeat')`, "false")

	r.js(`scrollTo(0, document.body.scrollHeight)`)
	r.untilIs(element(loop)+` === null`, "true")
	r.js(`scrollTo(0, 0)`)
	r.untilIs(element(loop)+` === null`, "false")
	r.emulateMedia("prefers-reduced-motion", "reduce")
	r.untilIs(element(loop)+` === null`, "true")

	for _, server := range []string{"S1", "S3", "S2"} {
		x, y := r.placeOfServer(server)
		_, err := run(r.Page, chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, x, y))
		r.ok(err)
		r.untilIs(`[`+labelsOf(".pointed")+`, `+visible(".target")+`.length]`, server+",1")

		r.ok(r.Click(x, y))
		r.untilIs(labelsOf("label:has(:checked)"), server)
		r.untilIs(visible(experiment+" .figure text")+`.filter((text) => text.textContent === 'crashed').length`, "1")
	}

	if slices.ContainsFunc(r.Requests(), func(address string) bool { return strings.Contains(address, ".wasm") }) {
		t.Errorf("the introduction requests %q, want no WebAssembly", r.Requests())
	}
}

func tapTheRows(_ *testing.T, r *rig) {
	for _, c := range []struct{ page, server, label string }{
		{"lesson-5.html", "S7", "S7"},
		{"", "S2", "S2"},
		{"", "S1", "S2"}, // it has crashed, and is no choice
		{"lesson-6.html", "S3", "S2 and S3"},
	} {
		if c.page != "" {
			r.read(c.page)
			r.js(element(experiment) + `.scrollIntoView()`)
		}
		r.ok(r.Tap(r.placeOfServer(c.server)))
		r.untilIs(labelsOf("label:has(:checked)"), c.label)
		r.untilFigure(experiment, ".option *")
	}
}
