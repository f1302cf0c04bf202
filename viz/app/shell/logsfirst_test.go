package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
)

// openAt opens a scenario of the library at a time.
func (r *rig) openAt(name string, at time.Duration) {
	r.OpenAddress("open="+name, true)
	r.settle()
	r.goTo(netsim.Time(at))
}

func TestLogsThatAreTheSubjectGetMoreRoomThanTheCluster(t *testing.T) {
	for name, prepare := range map[string]func(*rig){
		"Figure 7":    func(r *rig) { r.openAt("figure-7", 385*time.Millisecond) },
		"Figure 8":    func(r *rig) { r.openAt("figure-8", time.Second) },
		"pasted logs": func(r *rig) { r.paste(figure7Logs) },
	} {
		t.Run(name, func(t *testing.T) {
			onEachScreen(t, prepare, func(r *rig) {
				logs, stage := r.areas.Logs, r.areas.Stage
				if logs.W*logs.H < 1.3*stage.W*stage.H {
					r.t.Errorf("the logs (%v×%v) have %.2f times the area of the cluster (%v×%v), want at least 1.3", logs.W, logs.H, logs.W*logs.H/(stage.W*stage.H), stage.W, stage.H)
				}
				for _, s := range r.view.Servers {
					r.node(fmt.Sprintf("cell/%d/1", s.ID))
					r.node(fmt.Sprintf("cell/%d/%d", s.ID, s.Raft.Last()))
				}
			})
		})
	}
}

func TestAnOverwrittenCellKeepsItsCommand(t *testing.T) {
	const partitioned = `seed 42
workload none
election 1h..2h
without pre-vote leader-stickiness check-quorum
at 10ms timeout s1
at 100ms append c1 x A via s1
at 200ms partition s1 s2 c2 | s3 s4 s5 c1
at 210ms append c2 x F via s1
at 300ms timeout s3
at 400ms heal
at 450ms crash s1
`
	for _, c := range []struct {
		name          string
		prepare       func(*rig)
		cell, command string
	}{
		{"Figure 7", func(r *rig) { r.openAt("figure-7", 550*time.Millisecond) }, "cell/7/4", "d"},
		{"Figure 8", func(r *rig) { r.openAt("figure-8", 2*time.Second) }, "cell/2/2", "=a"},
		{"a healed partition", func(r *rig) { r.Apply(Open{"p.txt", partitioned}); r.goTo(600e6) }, "cell/2/3", "F"},
	} {
		t.Run(c.name, func(t *testing.T) {
			onEachScreen(t, c.prepare, func(r *rig) {
				cell := r.node(c.cell)
				texts := r.textsIn(r.node(strings.Replace(c.cell, "cell", "overwritten", 1)).Rect)
				kept := slices.ContainsFunc(texts, func(text string) bool { return strings.HasSuffix(text, c.command) })
				hasRoom := cell.Rect.W >= 30
				if hasRoom && !kept {
					r.t.Errorf("%s: the overwritten entry shows %q, want a text that ends with its command %q", c.cell, texts, c.command)
				}
				if len(texts) == 0 {
					r.t.Errorf("%s: the overwritten entry is blank, want some text", c.cell)
				}
				expect.Contains(r.t, c.cell+": the description", cell.Value, "replaced")
			})
		})
	}
}

func TestOnlyTheCellOfANoOpDefinesIt(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	r.mustDo("append c1 x a")
	r.Pass(time.Second)
	r.tick(1)
	for cell, explained := range map[string]bool{"cell/2/1": true, "cell/2/2": false} {
		r.restAt(draw.Point{X: r.node(cell).Rect.Center().X, Y: r.node(cell).Rect.Y + 2}) // beside the word "term"
		if tip := r.tipText(); strings.HasPrefix(tip, "A no-op is") != explained {
			t.Errorf("%s has the tooltip %q; it defines a no-op: got %v, want %v (only entry 1 is a no-op)", cell, tip, !explained, explained)
		}
	}
}

// checkRepliesToActions acts at each stop of a scenario that accepts an action, because any note may
// invite one. The reply must describe the effect, and not the bookkeeping of futures.
func checkRepliesToActions(t *testing.T, name string) (replies int) {
	r := open(t, laptop)
	r.OpenAddress("open="+name, true)
	r.settle()
	for stop := range r.guide.Stops() {
		for _, line := range []string{"pause s1", "partition s1"} {
			r.Apply(navigation.GoToStop(stop))
			r.settle()
			if r.Do(line) != nil { // a question is open, or S1 is down
				continue
			}
			r.settle()
			if !r.guide.InUnscriptedFuture() {
				continue
			}
			said := []string{r.status()}
			for _, n := range r.tree.Nodes {
				if strings.HasPrefix(n.ID, "caption/") || n.ID == "toast" || n.ID == "past" {
					said = append(said, n.Label)
				}
			}
			if text := strings.Join(said, " "); strings.Contains(text, "future") {
				t.Errorf("stop %d of %s: after %q, the screen says %q, want the action's effect without the word \"future\"", stop+1, name, line, text)
			}
			if _, task := r.guide.Task(); !task && r.guide.Caption().Text != r.currentCaption().Text {
				t.Errorf("stop %d of %s: after %q, the caption is %q, want %q", stop+1, name, line, r.guide.Caption().Text, r.currentCaption().Text)
			}
			replies++
		}
	}
	return replies
}

func TestTheFirstLessonDescribesTheActionsThatItInvites(t *testing.T) {
	if n := checkRepliesToActions(t, "lesson-1"); n < 10 {
		t.Errorf("only %d actions started an experiment whose caption could be checked, want at least 10", n)
	}
}

func TestAtEveryStopTheCaptionDescribesAnActionWithoutMentioningFutures(t *testing.T) {
	slow.Test(t, "acts at each stop of the library")
	replies := 0
	for _, s := range scenarios.Library() {
		replies += checkRepliesToActions(t, s.Name)
	}
	if replies < 200 {
		t.Errorf("only %d actions started an experiment whose caption could be checked, want at least 200", replies)
	}
}
