package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/ui"
)

// nameSizes returns the font size of each name on the stage.
func (r *rig) nameSizes() map[string]float32 {
	out := map[string]float32{}
	for i := range r.list.Cmds {
		if c := &r.list.Cmds[i]; c.Op == draw.OpText && c.Font == draw.SansBold && r.areas.Stage.Contains(c.Center) && len(c.Text) <= 3 {
			out[c.Text] = c.Size
		}
	}
	return out
}

// The names of servers and clients are legible on the smallest phones.
func TestNamesAreLegibleOnAPhone(t *testing.T) {
	for _, size := range phones[:slow.Count(1, len(phones))] {
		for _, c := range []struct {
			n     int
			least float32
		}{{3, 12}, {5, 12}, {7, 11}, {9, 11}} {
			for _, s := range situations[:7] {
				if s.name == "the Service view" || strings.HasPrefix(s.name, "modified") {
					continue
				}
				t.Run(fmt.Sprintf("size %v, %d servers, %s", size, c.n, s.name), func(t *testing.T) {
					r := open(t, size)
					r.Apply(SetServers{c.n})
					r.lead()
					s.make(r)
					r.tick(2)
					sizes := r.nameSizes()
					for i := range c.n {
						if name := fmt.Sprint("S", i+1); sizes[name] < c.least {
							t.Errorf("%s's name has the font size %v (0 if not drawn), want at least %v", name, sizes[name], c.least)
						}
					}
					if sizes["C1"] < 11 {
						t.Errorf("C1's name has the font size %v (0 if not drawn), want at least 11", sizes["C1"])
					}
				})
			}
		}
	}
}

// large selects large type and lays out the window as the program does.
func (r *rig) large(window draw.Point) {
	r.Apply(setLarge{true})
	z := float32(r.Zoom(float64(window.X), float64(window.Y)))
	r.size = draw.Point{X: window.X / z, Y: window.Y / z}
	r.tick(4)
}

// controls returns the rectangles of the visible controls, by ID.
func (r *rig) controls() map[string]draw.Rect {
	out := map[string]draw.Rect{}
	for i := range r.tree.Nodes {
		switch n := &r.tree.Nodes[i]; n.Role {
		case ui.RoleButton, ui.RoleSlider, ui.RoleSwitch, ui.RoleTab:
			if !n.Rect.Empty() && !isContent(n.ID) {
				out[n.ID] = n.Rect
			}
		}
	}
	return out
}

// Large type enlarges every window and hides no control.
func TestLargeTypeKeepsAllControls(t *testing.T) {
	before := code
	defer func() { code = before }()
	code.Bugs = []cluster.Bug{aBug}
	for _, c := range []struct {
		window draw.Point
		least  float64 // the minimum magnification
	}{{wide, 1.4}, {draw.Point{X: 1280, Y: 800}, 1.2}, {draw.Point{X: 1366, Y: 768}, 1.2}, {draw.Point{X: 1920, Y: 1080}, 1.6}, {draw.Point{X: 1280, Y: 720}, 1.1}, {phone, 1.25}, {draw.Point{X: 360, Y: 640}, 1.15}, {draw.Point{X: 412, Y: 915}, 1.25}, {draw.Point{X: 768, Y: 1024}, 1.5}, {draw.Point{X: 844, Y: 390}, 1.1}} {
		for _, without := range []bool{false, true} {
			for d := onscreen.NoDrawer; d <= onscreen.DrawerMore; d++ {
				t.Run(fmt.Sprintf("size %v, %s, session-table on=%v", c.window, nameOf(d), !without), func(t *testing.T) {
					r := open(t, c.window).lead()
					if without {
						r.perform("without session-table")
					}
					if d != onscreen.NoDrawer {
						if !r.areas.Narrow {
							return
						}
						r.Apply(toggleDrawer{d})
					}
					r.tick(4)
					usual, drawer, name := r.controls(), r.areas.More, r.nameSizes()["S1"]
					r.large(c.window)
					if z := r.Zoom(float64(c.window.X), float64(c.window.Y)); z < c.least {
						t.Errorf("large type enlarges by a factor of %v, want at least %v", z, c.least)
					}
					if after := r.nameSizes()["S1"] * float32(r.Zoom(float64(c.window.X), float64(c.window.Y))); d == onscreen.NoDrawer && after < 0.8*name {
						t.Errorf("with large type, S1's name has the font size %v, want at least 80%% of the usual %v", after, name)
					}
					now := r.controls()
					for id, was := range usual {
						if r.areas.Narrow && drawer.Contains(was.Center()) {
							continue // it can be scrolled into view
						}
						if now[id].H < 16 && id != "button/lose" { // a short bar has it under More
							t.Errorf("with large type, %s is %v points high, want at least 16", id, now[id].H)
						}
					}
					checkLayout(t, r)
				})
			}
		}
	}
}

func TestAPhoneShowsUndoBesideEachRulesLink(t *testing.T) {
	for _, large := range []bool{false, true} {
		r := open(t, handset)
		if large {
			r.large(handset)
		}
		for _, rule := range r.ruleSwitches().Rules {
			if slices.Contains(r.view.Without, rule.Name) {
				continue
			}
			r.perform("without " + rule.Name)
			if _, isPreset := r.ruleSwitches().Name(); !isPreset { // a preset has a note instead of the link
				controls := r.controls()
				for _, id := range []string{"rules/on", undoID} {
					if controls[id].Empty() {
						t.Errorf("large type %v, without %s: %s is hidden, want it on screen", large, rule.Name, id)
					}
				}
			}
			r.perform("with " + rule.Name)
		}
	}
}

func TestLargeTypeWarnsIfTheWindowIsTooSmall(t *testing.T) {
	for size, cramped := range map[draw.Point]bool{laptop: true, wide: false, handset: false} {
		r := open(t, size)
		r.key("W")
		expect.Equal(t, fmt.Sprintf("size %v: choosing large type shows a warning toast (%q)", size, r.screen.Toast().Text), r.screen.ShowsToastText(), cramped)
	}
}
