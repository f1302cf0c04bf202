//go:build platforms

package desktop

import (
	"testing"
	"time"
)

func TestTheWindowShowsALostReplyWithAndWithoutSessions(t *testing.T) {
	canShow(t)
	w := launch(t, build(t, command))
	start := time.Now()
	w.key("minus")
	w.saying("tip", "The next reply will be lost")
	w.press("button/fire")
	w.saying("tip", "was applied only once")
	w.press(w.saying("tip/next", "without the table"))
	w.saying("tip", "was applied again")
	w.saying("verdict", "exactly once")
	t.Logf("both futures after %v", time.Since(start))
	w.press("tip/next")
	w.byID("pair/B/cell/1/7")
}
