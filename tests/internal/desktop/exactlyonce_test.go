//go:build platforms

package desktop

import (
	"testing"
	"time"
)

func TestALostReplyInTheWindow(t *testing.T) {
	canShow(t)
	w := launch(t, build(t, command))
	start := time.Now()
	w.key("minus")
	w.saying("tip", "The next reply will be lost")
	w.press("button/fire")
	w.saying("tip", "The retry did no harm")
	w.press(w.saying("tip/next", "without the table"))
	w.saying("tip", "The retry took effect again")
	w.saying("verdict", "exactly once")
	t.Logf("both futures after %v", time.Since(start))
	w.press("tip/next")
	w.byID("pair/B/cell/1/7")
}
