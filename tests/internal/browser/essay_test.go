//go:build slow

package browser

import (
	"bytes"
	"encoding/base64"
	"encoding/xml"
	"image/png"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// This file has the parts of TestTheManual that are about the header of a chapter, and about saving a figure.

func openTheHeader(_ *testing.T, r *rig) {
	openLists := visible("#contents .list") + `.length`
	r.untilEqual("open lists of contents at the start", openLists, "0")
	r.tapElement("#contents summary")
	r.untilEqual("open lists after a click on the contents", openLists, "2")
	r.tapElement(`#outline a[href="#the-rule"]`)
	r.untilEqual("[address, open lists] after a click on a section", `[location.hash, `+openLists+`]`, "#the-rule,0")

	r.tapElement("#search input")
	r.compose("exit status")
	r.untilEqual("a search for “exit status” shows results", visible("#results a")+`.length > 0`, "true")
	r.ok(r.Key(kb.Escape))
	r.untilEqual("the header's link to the next chapter", element("header .onward")+`.getAttribute('href')`, "lesson-7.html")
}

// savedFile presses a button of the menu Save, and returns the file that the page offers.
func (r *rig) savedFile(figure, format string) (name string, data []byte) {
	r.t.Helper()
	r.js(`(() => {
		window.saved = '';
		let file;
		URL.createObjectURL = (blob) => { file = blob; return 'about:blank'; };
		HTMLAnchorElement.prototype.click = function () {
			const reader = new FileReader();
			reader.onload = () => { saved = this.download + ' ' + reader.result; };
			reader.readAsDataURL(file);
		};
	})()`)
	r.tapElement(figure + " .save summary")
	r.tapElement(figure + " .save [value=" + format + "]")
	r.untilEqual("Save offers a file in the format "+format, `saved !== ''`, "true")

	name, address, _ := strings.Cut(r.js(`saved`), " ")
	_, encoded, _ := strings.Cut(address, ",")
	data, err := base64.StdEncoding.DecodeString(encoded)
	r.ok(err)
	return name, data
}

func saveAPicture(t *testing.T, r *rig) {
	r.tapElement(firstFilm + " .next")
	r.untilBeat(firstFilm, 1)
	// The slider is now between the second and the third beat, below the sentence of the second.
	r.js(`((slider) => { slider.value = 750; slider.dispatchEvent(new Event('input')); })(` + element(firstFilm+" input") + `)`)
	r.untilEqual("the film is between two beats after the slider moved", element(firstFilm+" .now")+`.ariaBusy`, "true")

	name, data := r.savedFile(firstFilm, "svg")
	r.untilBeat(firstFilm, 2)
	var svg struct {
		XMLName xml.Name `xml:"http://www.w3.org/2000/svg svg"`
		Width   float64  `xml:"width,attr"`
		Title   string   `xml:"title"`
		Texts   []string `xml:"text"`
		Rects   []struct {
			Fill string `xml:"fill,attr"`
		} `xml:"rect"`
	}
	r.ok(xml.Unmarshal(data, &svg))
	if want := "lesson-8-figure-1-step-2.svg"; name != want {
		t.Errorf("the saved SVG is called %s, want %s", name, want)
	}
	if want := r.js(element(firstFilm+" .beat:nth-child(2)") + `.textContent`); svg.Title != want {
		t.Errorf("the saved SVG's title is %q, want beat 2's sentence, %q", svg.Title, want)
	}
	if got, want := strings.Join(svg.Texts, ""), r.js(element(firstFilm+" .moving > svg")+`.textContent`); got != want {
		t.Errorf("the saved SVG has the texts %q, want those on the screen, %q", got, want)
	} else if got == "" {
		t.Error("neither the saved SVG nor the figure has any text, want labels")
	}
	if len(svg.Rects) == 0 || svg.Rects[0].Fill != "#ffffff" {
		t.Errorf("the saved SVG's rectangles have the fills %v, want #ffffff first, as a background", svg.Rects)
	}

	_, data = r.savedFile(firstFilm, "png")
	picture, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatalf("decoding the saved PNG: %v", err)
	}
	_, _, _, alpha := picture.At(1, 1).RGBA()
	expect.Equal(t, "the PNG's width in pixels (3 times the SVG's)", float64(picture.Bounds().Dx()), 3*svg.Width)
	expect.Equal(t, "the alpha of the PNG's corner (65535 is opaque)", alpha, 0xffff)
}
