//go:build slow

package desktop

import (
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
)

func TestTheWindowSwitchesPansAndSavesViews(t *testing.T) {
	t.Parallel()
	slow.Test(t, "opens one more window")
	canShow(t)
	home := t.TempDir()
	figure, found := scenarios.Find("figure-8")
	if !found {
		t.Fatal("the library has no scenario figure-8")
	}
	if err := os.WriteFile(filepath.Join(home, "run.raft"), []byte(figure.Text), 0o600); err != nil {
		t.Fatalf("writing the scenario: %v", err)
	}
	w := launchIn(t, home, home, nil, build(t, command), "run.raft", "--at", "2s")
	w.until("Figure 8 opens paused at 2 s", func(s state) bool { return !s.Playing && s.Time == 2 })
	w.press("stops/leave")
	w.key("semicolon")
	w.press(w.saying("menu/", "Two futures"))
	w.saying("pair/A/fact/", "S5, term 5")
	w.press("pair/B/cell/2/2")
	w.saying("story", "Explanation of entry 2")

	w.xdotool("type", "#")
	w.press(w.saying("space/event/", "from S5 to S1 (down): vote for me in term 5"))
	w.saying("story/", "This event: lost")
	x, y := w.byID("plot").center()
	for i, gesture := range []func(){func() { w.click(x, y, "4", 1) }, func() { w.drag(x, y, x+100, y) }, func() { w.key("0") }} {
		before := w.byID("plot").Value
		gesture()
		w.node("a plot that "+[]string{"the wheel", "a drag", "the key 0"}[i]+" has moved away from "+before, func(n node) bool { return n.ID == "plot" && n.Value != before })
	}

	w.xdotool("type", "$")
	w.saying("history/operation/", "no result, number 2 in the order")
	w.key("semicolon")
	w.press(w.saying("menu/", "as PNG"))
	w.saying("toast", "Saved as")
	file, err := os.Open(filepath.Join(home, "raftarium-histories.png"))
	w.ok("opening the view that was saved as PNG", err)
	defer file.Close()
	_, err = png.Decode(file)
	w.ok("decoding raftarium-histories.png", err)
}
