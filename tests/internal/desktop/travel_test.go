//go:build slow

package desktop

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheWindowMovesThroughTimeAndFutures(t *testing.T) {
	t.Parallel()
	canShow(t)
	// This xclip writes the clipboard to a file.
	home := t.TempDir()
	if err := os.WriteFile(filepath.Join(home, "xclip"), []byte("#!/bin/sh\ncat >clipboard\n"), 0o700); err != nil {
		t.Fatalf("writing a fake xclip: %v", err)
	}
	w := launchIn(t, home, home, []string{"PATH=" + home + ":" + os.Getenv("PATH")}, build(t, command), "partition.txt", "--at", "1.8s")
	cut := w.until("the run opens paused at 1.8 s", func(s state) bool { return !s.Playing && s.Time == 1.8 })
	w.saying("button/library", "A partition")
	w.press("stops/leave")
	w.press("button/details")
	w.saying("note/", "C1 tries again")

	w.xdotool("key", "Left")
	w.until("Left goes one event back", func(s state) bool { return s.Events == cut.Events-1 })
	w.key("shift+Left")
	w.until("Shift+Left goes further back", func(s state) bool { return s.Events < cut.Events-1 })
	w.key("Home")
	w.until("Home goes to time 0", func(s state) bool { return s.Time == 0 })
	x, y := w.byID("timeline").center()
	w.drag(x-20, y, x, y)
	w.until("a drag on the timeline goes past 2 s", func(s state) bool { return s.Time > 2 })

	w.press("cell/2/2")
	line := w.saying("story/0", "")
	w.until("opening the explanation keeps the time past 2 s", func(s state) bool { return s.Time > 2 })
	w.press(line)
	stored := w.until("a click on the explanation's first line goes back before 1 s", func(s state) bool { return s.Time < 1 })
	w.xdotool("key", "Left")
	w.until("Left goes back from the event of the explanation's first line", func(s state) bool { return s.Events < stored.Events })
	w.press(w.saying("story/", "from now"))
	w.until("a click on the explanation's 'from now' line returns to its event", func(s state) bool { return s.Events == stored.Events })

	w.key("colon")
	w.byID("field")
	w.xdotool("type", "1.8\r")
	w.until("typing the time 1.8 returns to the opening state, with digest "+cut.Digest, func(s state) bool { return s.Digest == cut.Digest })
	w.press("button/heal")
	healed := w.until("Heal removes all cuts", func(s state) bool { return len(s.Cuts) == 0 })
	w.press("button/link")
	w.saying("toast", "Copied")
	address, err := os.ReadFile(filepath.Join(home, "clipboard"))
	w.ok("reading the copied link from the fake clipboard", err)

	w.press("button/library")
	w.byID("library/search")
	w.xdotool("type", "election-restriction\r")
	w.byID("stops/leave")
	w.until("election-restriction pauses at its first stop", func(s state) bool { return !s.Playing })
	w.press("stops/leave")
	w.key("space")
	for range 4 {
		w.key("bracketright")
	}
	w.press("violation/why")
	w.saying("story/", "S5")

	w = launch(t, build(t, command), string(address))
	w.until("the copied link opens the healed run, paused at digest "+healed.Digest, func(s state) bool { return !s.Playing && s.Digest == healed.Digest })
	w.key("Up")
	w.until("Up switches to the future with the partition, with digest "+cut.Digest, func(s state) bool { return s.Digest == cut.Digest })
}
