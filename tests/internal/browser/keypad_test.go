//go:build slow

package browser

import (
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

func TestTheKeypadsArrowsStepWithNumLockOff(t *testing.T) {
	t.Parallel()
	r := open(t, View{Width: 640, Height: 480, Settings: Visited}, start(quiet))
	press := func(code, key string) {
		for _, kind := range []input.DispatchKeyEventType{input.DispatchKeyEventTypeRawKeyDown, input.DispatchKeyEventTypeKeyUp} {
			ctx, stop := r.stepContext()
			_, err := chromedp.Call(ctx, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: kind, Key: key, Code: code})
			stop()
			r.ok(err)
		}
		r.ok(r.Frames(settleFrames))
	}

	press("ArrowRight", "ArrowRight")
	before := r.state("a step has paused the run", func(s State) bool { return !s.Playing })
	press("Numpad6", "ArrowRight")
	r.state("the keypad has stepped forward", func(s State) bool { return s.Events == before.Events+1 })
	press("Numpad4", "ArrowLeft")
	r.state("the keypad has stepped back", func(s State) bool { return s.Events == before.Events })
}
