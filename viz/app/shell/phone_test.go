package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestAPhoneShowsTheTermInTheFirstCellOfEachTerm(t *testing.T) {
	eachScene(t, handset, func(r *rig) {
		if r.hiddenParts().Has(script.PartTerms) {
			return
		}
		for _, cell := range r.cells() {
			thing := r.scratch.Thing(cell.ID)
			server := r.server(thing.Server)
			e := server.Raft.Entry(thing.Index)
			term := strconv.Itoa(int(e.Term))
			texts := r.textsIn(cell.Rect)

			before := server.Raft.Entry(e.Index - 1)
			startsRun := before == nil || before.Term != e.Term || float32(before.Index) <= r.logs.Grid().First
			if startsRun && !slices.Contains(texts, term) && !slices.Contains(texts, "term "+term) {
				r.t.Errorf("%s begins term %s, but shows only %q, want the term too", cell.ID, term, texts)
			}
			isLetter := func(s string) bool { return len(s) == 1 && s >= "A" && s <= "Z" }
			isLow := cell.Rect.H < 32
			if isLow && len(texts) == 2 && isLetter(texts[0]) && texts[1] == term {
				r.t.Errorf("%s reads %q, like the name of a client; want no bare term beside the letter", cell.ID, texts)
			}
		}
	})
}

func TestAPhoneSaysWhatADashedCellMeans(t *testing.T) {
	eachScene(t, handset, func(r *rig) {
		hasDashes := slices.ContainsFunc(r.cells(), func(n ui.Node) bool {
			return strings.Contains(n.Value, "not known to be committed") || strings.Contains(n.Value, "beyond this server's commit index") ||
				strings.Contains(n.Value, "this server does not know that yet")
		})
		texts := r.textsIn(r.areas.Logs)
		explained := slices.Contains(texts, "not known to be committed")
		namesViolation := r.tree.Find("logs/violation") != nil // in the place of the legend
		if hasDashes && !explained && !namesViolation {
			r.t.Errorf("at %v, the logs in %v have dashed cells, but no legend", r.view.Now.Duration(), r.areas.Logs)
		}
	})
}

func TestOnAPhoneTheWelcomeOfferCoversNothingAndMovesNoServer(t *testing.T) {
	for _, size := range []draw.Point{handset, phone, {X: 360, Y: 640}, {X: 320, Y: 568}, {X: 664, Y: 390}} {
		r := open(t, size).lead()
		strip, stage := r.areas.Welcome, r.areas.Stage
		if size == handset && strip.H < ui.TouchLeast {
			t.Errorf("size %v: the offer is %v high, want %v", size, strip.H, ui.TouchLeast)
		}
		for _, other := range []draw.Rect{r.areas.Headline, stage, r.areas.Logs, r.areas.Bar} {
			expect.Equal(t, fmt.Sprintf("size %v: the offer of the introduction is missing", size), strip.Empty(), false)
			if !strip.Intersect(other).Empty() {
				t.Errorf("size %v: the offer at %v covers %v, want no overlap", size, strip, other)
			}
		}
		r.node("logs/5")
		checkLayout(t, r)

		r.tapOn("button/fire")
		if r.areas.Stage != stage || !r.areas.Welcome.Empty() {
			t.Errorf("size %v: after an action, the cluster is at %v and the offer at %v, want %v and none", size, r.areas.Stage, r.areas.Welcome, stage)
		}
	}
}

func TestOnAPhoneATickMarksEachFinishedClient(t *testing.T) {
	r := open(t, handset).lead()
	for _, id := range firstVisitButtons {
		r.pressNodes(r.find(id, "").ID)
		r.perform("1500ms")
		r.endGlide()
		for _, client := range r.view.Clients {
			card := r.node("client/" + number(int64(client.ID))).Rect
			marked := slices.Contains(r.textsIn(card), "done") || slices.ContainsFunc(r.list.Cmds, func(c draw.Cmd) bool {
				return c.Op == draw.OpLine && c.Stroke == r.Theme().OK && card.Contains(r.list.Points(&c)[1])
			})
			if marked == client.Busy {
				t.Errorf("after %s, %v is busy: %v, and marked as finished: %v; want exactly one of the two", id, client.ID, client.Busy, marked)
			}
		}
	}
}
