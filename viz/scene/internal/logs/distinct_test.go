package logs_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// These tests check that terms and letters stay distinct in a long run.

func TestATermAfterOneOfTheSameColourHasATab(t *testing.T) {
	for _, load := range []script.Workload{script.NoWorkload, script.Mixed} {
		f := scenetest.New(3, 0, 0)
		f.View.Load.Workload, f.View.Active = load, 9
		f.Log(1, scenetest.Log("1:x+=A 9:x+=B 9:x+=C 10:x+=D 26:x+=E"), 0)
		d := drawLogs(&f.View, scene.Options{}, laptopLogs, nil)

		var tabs []string
		for _, c := range d.List.Cmds {
			// The cells are dashed, so only a tab has the ink of a filled shape.
			if c.Op == draw.OpText && c.Fill == ui.Dark.OnTerm && d.grid.Cells.Contains(c.Center) {
				tabs = append(tabs, d.Tree.At(c.Center).ID+" "+c.Text)
			}
		}
		expect.DeepEqual(t, fmt.Sprintf("the tabs with workload %q", load), tabs, []string{"cell/1/2 9", "cell/1/5 26"})
		checkLegible(t, fmt.Sprintf("workload %q", load), d.Frame, laptopLogs)
	}
}

func TestAValueWithLongLettersHasGapsNarrowerThanASpace(t *testing.T) {
	for value, want := range map[string]string{
		"XYZ":                      "XYZ",
		"ZAaAb":                    "Z Aa Ab",
		"HelloWorld":               "HelloWorld",
		"aBc":                      "aBc",
		"12WXYZAaAbAcAdAeAfAgAhAi": "…Ae Af Ag Ah Ai",
		"Aa1.2":                    "Aa1.2",
		"WXYZAaAbAcAdAeAfAgAhAi":   "…Ae Af Ag Ah Ai",
	} {
		f := scenetest.New(1, 0, 0)
		f.Log(1, scenetest.Log("1:x+="+value), 1)
		d := drawLogs(&f.View, scene.Options{}, laptopLogs, nil)
		column := d.Tree.Find(scene.LogsValueID).Rect

		var parts []string
		var end float32
		for _, c := range d.List.Cmds {
			if c.Op != draw.OpText || c.Center.X < column.X || !d.Tree.Find("logs/1").Rect.Contains(c.Center) {
				continue
			}
			if gap, space := c.Center.X-end, text.Width(c.Font, c.Size, " "); parts != nil && (gap < 1 || gap >= space) {
				t.Errorf("%s: the gap before %q is %v, want at least 1 and less than a space of %v", value, c.Text, gap, space)
			}
			parts = append(parts, c.Text)
			end = c.Center.X + text.Width(c.Font, c.Size, c.Text)
		}
		expect.Equal(t, "the parts of "+value, strings.Join(parts, " "), want)
		if end > column.X+column.W {
			t.Errorf("%s ends at x=%v, want it inside its column %+v", value, end, column)
		}
		expect.Contains(t, "the row for screen readers", d.Tree.Find("log/1").Value, "x is "+strings.ReplaceAll(want, " ", ""))
	}
}

// appendEntry draws a log before and after it gets entry 2, and returns that second image.
func appendEntry(f *scenetest.Cluster, o scene.Options, motion *scene.LogMotion, elapsed netsim.Time) drawnLogs {
	log := scenetest.Log("1:x+=A 1:x+=B")
	f.View.Events = 1
	f.Log(1, log[:1], 1)
	drawLogs(&f.View, o, laptopLogs, motion)
	f.Log(1, log, 1)
	f.View.Now += elapsed
	return drawLogs(&f.View, o, laptopLogs, motion)
}

// filledShape returns the box in the term's own colour at entry 2, or the zero value.
func (d drawnLogs) filledShape() draw.Cmd {
	cell := d.Tree.Find("cell/1/2").Rect
	i := slices.IndexFunc(d.List.Cmds, func(c draw.Cmd) bool { return c.Fill == ui.Dark.Term(1) && cell.Contains(c.Rect.Center()) })
	if i < 0 {
		return draw.Cmd{}
	}
	return d.List.Cmds[i]
}

func TestANewEntryOpensFromADiscWithinAQuarterOfASecond(t *testing.T) {
	f, motion := scenetest.New(3, 0, 0), new(scene.LogMotion)
	d := appendEntry(f, scene.Options{}, motion, scenetest.Ms)
	if disc := d.filledShape(); disc.Rect.Empty() || disc.Rect.W != disc.Rect.H || disc.Radius != disc.Rect.W/2 {
		t.Errorf("the new entry appears as %+v, want a disc", disc)
	}

	ticks := 0
	for ; motion.Tick(); ticks++ {
		d = drawLogs(&f.View, scene.Options{}, laptopLogs, motion)
		expect.Equal(t, fmt.Sprint("the number of Bs after tick ", ticks), scenetest.Count(d.Frame, "B"), 1)
	}
	if ticks < 5 || ticks > 15 {
		t.Errorf("the entry opens in %d ticks, want 5 to 15", ticks)
	}
	still := drawLogs(&f.View, scene.Options{}, laptopLogs, nil)
	expect.Equal(t, "the last image equals a still one", slices.Equal(d.List.Cmds, still.List.Cmds), true)
}

func TestANewEntryAppearsAtOnceIfADiscWouldDistract(t *testing.T) {
	for name, c := range map[string]struct {
		options scene.Options
		motion  scene.LogMotion
		load    script.Workload
		elapsed netsim.Time
	}{
		"with reduced motion": {motion: scene.LogMotion{Instant: true}},
		"under load":          {load: script.Mixed},
		"after a jump":        {elapsed: 500 * scenetest.Ms},
		"in a lesson":         {options: scene.Options{Lesson: true}},
	} {
		f := scenetest.New(3, 0, 0)
		f.View.Load.Workload = c.load
		d := appendEntry(f, c.options, &c.motion, c.elapsed)
		expect.Equal(t, name+": the disc", d.filledShape().Rect, draw.Rect{})
		expect.Equal(t, name+": the logs are moving", c.motion.Tick(), false)
	}
}
