package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/headline"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// During the four clicks, each chip has the name and the term of its thing, and the badge counts the cells
// of its column.
func TestChipsAndBadgesMatchThePictureDuringTheFourClicks(t *testing.T) {
	slow.Test(t, "plays the first visit frame by frame")
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			r.player.Playing = true
			shapes, badges := map[headline.Shape]bool{}, map[string]bool{}
			watch := func(seconds int) {
				for i := range seconds * TicksPerSecond {
					r.Update(Tick{Size: size})
					if i%20 == 0 {
						r.Layout()
						r.checkChips(shapes)
						badge := r.checkBadge()
						badges[badge] = true
						heading := r.tree.Find(fmt.Sprint("index/", r.markedSubject().Index))
						if badge == "on 2 of 5" && heading != nil && heading.Value == "committed" {
							t.Fatal("the column with the badge \"on 2 of 5\" is marked as committed, want no mark without a majority")
						}
					}
				}
			}
			watch(10)
			r.Apply(fire(r.model))
			watch(16)
			r.Apply(partition(r.model))
			watch(12)
			r.Apply(fire(r.model))
			watch(16)
			r.Apply(fire(r.model)) // the clients of the majority now know its leader, so no request times out
			watch(8)
			r.Apply(script.Heal{})
			watch(10)
			expect.Equal(t, "some caption highlighted an Append's letter", shapes[headline.Letter], true)
			expect.Equal(t, "some caption highlighted a leader's name", shapes[headline.Leader], true)
			expect.Equal(t, "some log column had the badge \"on 3 of 5\"", badges["on 3 of 5"], true)
		})
	}
}

// checkChips checks the chips of the sentence, and notes their shapes.
func (r *rig) checkChips(shapes map[headline.Shape]bool) {
	r.t.Helper()
	card := &r.head.in.Card
	for _, chip := range card.Chips {
		shapes[chip.Shape] = true
		name := card.Text[chip.From:chip.To]
		right := chip.Shape == headline.Letter && len(name) == 1 && strings.Contains("ABCDEFGHIJKLMNO", name)
		for i := range r.view.Servers {
			s := &r.view.Servers[i]
			right = right || name == fmt.Sprintf("S%d", s.ID) && chip.Term == s.Raft.Term
		}
		if !right {
			r.t.Errorf("the caption %q highlights %q with term %d (%+v), want a letter from A to O, or a server with its current term", card.Text, name, chip.Term, chip)
		}
	}
}

// checkBadge compares the badge with the logs. It returns the text of the badge, or "".
func (r *rig) checkBadge() string {
	r.t.Helper()
	badge, subject := r.tree.Find("logs/copies"), r.currentCaption().Subject
	if badge == nil {
		return ""
	}
	copies := 0
	for i := range r.view.Servers {
		e := r.view.Servers[i].Raft.Entry(subject.Index)
		if e != nil && e.Term == subject.Term && subject.Index <= r.view.Servers[i].Durable {
			copies++
		}
	}
	column := r.node(fmt.Sprintf("index/%d", subject.Index)).Rect
	expect.Equal(r.t, fmt.Sprintf("caption %q: the badge that counts entry %d's copies on disk", r.head.in.Text, subject.Index), badge.Value, fmt.Sprintf("on %d of 5", copies))
	if !badge.Rect.Contains(draw.Point{X: column.Center().X, Y: badge.Rect.Y}) {
		r.t.Errorf("caption %q: the badge is at %+v, want it above the column at %+v", r.head.in.Text, badge.Rect, column)
	}
	return badge.Value
}

func TestAToastThatCoversTheCaptionAlsoHidesItsMarks(t *testing.T) {
	r := open(t, laptop)
	r.player.Playing = true
	for i := 0; r.markedSubject().Server == 0; i++ {
		if i == 10*TicksPerSecond {
			t.Fatal("no caption about the first election marks a server within 10s, want a mark for the toast to hide")
		}
		r.tick(1)
	}
	r.Apply(widget.Say{Text: "The line crosses no link between servers."})
	r.tick(1)
	expect.Equal(t, "the marked server and entry while a toast covers the caption", r.markedSubject(), (scene.Subject{}))
}
