//go:build slow

package browser

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// embedPage has an embed at its top, and room to scroll below it.
const embedPage = `<!doctype html><meta name="viewport" content="width=device-width, initial-scale=1">
<body style="margin:0;height:3000px"><iframe src="/#s=servers%205&at=1s&embed=1" style="border:0;width:100%;height:560px"></iframe>`

// openEmbed opens a page with a paused embed. Both have one origin, so that scripts can read the embed.
func (r *rig) openEmbed() {
	r.t.Helper()
	r.read("notes")
	r.isTrue(`frames[0].raftarium.ready.then(() => true)`)
	r.isTrue(`!JSON.parse(frames[0].raftarium.state()).playing || frames[0].raftarium.press("button/play")`)
}

// inEmbed returns the middle of a node of the embed.
func (r *rig) inEmbed(id string) [2]float64 {
	r.t.Helper()
	at, err := Eval[[2]float64](r.Page, fmt.Sprintf(`(() => {
		const box = frames[0].document.querySelector('[data-id=%q]').getBoundingClientRect();
		return [box.x + box.width / 2, box.y + box.height / 2];
	})()`, id))
	r.ok(err)
	return at
}

// swipeUp moves a finger up by a distance.
func (r *rig) swipeUp(x, y, distance float64) {
	r.t.Helper()
	const steps = 6
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchStart, x, y))
	for i := 1.0; i <= steps; i++ {
		r.ok(r.Touch(input.DispatchTouchEventTypeTouchMove, x, y-distance*i/steps))
	}
	r.ok(r.Touch(input.DispatchTouchEventTypeTouchEnd))
}

func TestASwipeInAnEmbedDragsAServerOrScrollsThePage(t *testing.T) {
	t.Parallel()
	const hasIslands = `(frames[0].raftarium.mirror(), !!frames[0].document.querySelector('[data-id^="stage/side/"]'))`
	r := openTab(t, phone)
	r.openEmbed()

	top, left, right := r.inEmbed("server/1"), r.inEmbed("server/4"), r.inEmbed("server/3")
	r.swipeUp((left[0]+right[0])/2, left[1], 100)
	r.until("a 100-pixel swipe between two servers scrolls the page", func() bool { return r.isTrue(`scrollY > 0`) })
	if r.isTrue(hasIslands) {
		t.Error("a swipe on empty ground has partitioned the cluster, want it only to scroll")
	}

	r.until("the page rests at its top", func() bool {
		r.isTrue(`scrollTo(0, 0), true`)
		r.ok(r.Frames(10))
		return r.isTrue(`scrollY === 0`)
	})
	r.swipeUp(top[0], top[1], 90)
	r.until("dragging S1 up by 90 pixels isolates it", func() bool { return r.isTrue(hasIslands) })
	if y := r.number(`scrollY`); y > 0 {
		t.Errorf("dragging S1 scrolled the page by %v pixels, want 0", y)
	}
}

// changedPixels counts the pixels whose brightness differs clearly. Edges differ slightly from frame to frame.
func changedPixels(a, b image.Image) (n int) {
	const clearly = 40
	gray := func(of image.Image, x, y int) int { return int(color.GrayModel.Convert(of.At(x, y)).(color.Gray).Y) }
	for y := range a.Bounds().Dy() {
		for x := range a.Bounds().Dx() {
			if d := gray(a, x, y) - gray(b, x, y); max(d, -d) > clearly {
				n++
			}
		}
	}
	return n
}

func TestATooltipEndsWhenTheMouseLeavesTheEmbed(t *testing.T) {
	t.Parallel()
	const tooltipPixels = 80 // fewer than those of its text
	view := wide
	view.Script = skipOfflineCopy
	r := openRealTab(t, view)
	r.openEmbed()
	picture := func() image.Image {
		shot, err := r.Shot()
		r.ok(err)
		decoded, err := png.Decode(bytes.NewReader(shot))
		r.ok(err)
		return decoded
	}
	r.ok(r.Frames(10))
	before := picture()

	play := r.inEmbed("button/play")
	r.send(chromedp.MouseEvent("mouseMoved", play[0], play[1]))
	r.until(fmt.Sprintf("hovering over Play shows a tooltip (over %d pixels change)", tooltipPixels), func() bool { return changedPixels(before, picture()) > tooltipPixels })
	r.send(chromedp.MouseEvent("mouseMoved", play[0], 600)) // below the embed
	r.until(fmt.Sprintf("leaving the embed hides the tooltip (under %d pixels stay changed)", tooltipPixels/2), func() bool { return changedPixels(before, picture()) < tooltipPixels/2 })
}
