//go:build slow

package desktop

import (
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
)

// hold keeps a key down until done holds. Meanwhile, the X server repeats it.
func (w *window) hold(key, what string, done func(now, before state) bool) {
	w.t.Helper()
	before := w.until("the state is readable", func(state) bool { return true })
	w.xdotool("keydown", key)
	w.until(what, func(s state) bool { return done(s, before) })
	w.xdotool("keyup", key)
	w.seen()
}

func TestAHeldKeyRepeatsStepsAndTypingButNotSave(t *testing.T) {
	t.Parallel()
	canShow(t)
	folder := t.TempDir()
	w := launchIn(t, folder, t.TempDir(), nil, build(t, command))
	w.key("space")
	w.until("the run is paused", func(s state) bool { return !s.Playing })

	w.hold("s", "1.5 seconds have passed", func(now, before state) bool { return now.Tick > before.Tick+90 })
	saved, err := filepath.Glob(filepath.Join(folder, "*.txt"))
	w.ok("listing the folder", err)
	expect.Len(t, "the files saved by holding S", saved, 1)

	w.hold("Right", "the run has taken five steps", func(now, before state) bool { return now.Events >= before.Events+5 })

	w.key("slash")
	w.xdotool("keydown", "c")
	w.saying("", "ccccc")
	w.xdotool("keyup", "c")
}
