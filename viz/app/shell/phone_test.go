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
	"raftarium/viz/internal/frame/onscreen"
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
				r.t.Errorf("%s: %s begins term %s, but shows only %q, want the term too", r.where(), cell.ID, term, texts)
			}
			isLetter := func(s string) bool { return len(s) == 1 && s >= "A" && s <= "Z" }
			isLow := cell.Rect.H < 32
			if isLow && len(texts) == 2 && isLetter(texts[0]) && texts[1] == term {
				r.t.Errorf("%s: %s reads %q, like the name of a client; want no bare term beside the letter", r.where(), cell.ID, texts)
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
			r.t.Errorf("%s: the logs have dashed cells and say %q, want the legend \"not known to be committed\"", r.where(), texts)
		}
	})
}

func TestOnAPhoneTheWelcomeOfferCoversNothingAndMovesNoServer(t *testing.T) {
	for _, size := range []draw.Point{handset, phone, {X: 360, Y: 640}, {X: 320, Y: 568}, {X: 664, Y: 390}} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size).lead()
			strip, stage := r.areas.Welcome, r.areas.Stage
			if size == handset && strip.H < ui.TouchLeast {
				t.Errorf("the offer is %v points high, want at least %v for a finger", strip.H, ui.TouchLeast)
			}
			expect.Equal(t, "the offer is on screen", !strip.Empty(), true)
			for name, other := range map[string]draw.Rect{"headline": r.areas.Headline, "cluster": stage, "logs": r.areas.Logs, "bar": r.areas.Bar} {
				if !strip.Intersect(other).Empty() {
					t.Errorf("the offer at %+v covers the %s at %+v, want no overlap", strip, name, other)
				}
			}
			r.node("logs/5")
			checkLayout(t, r)

			r.tapOn("button/fire")
			expect.Equal(t, "the cluster's area, which Fire must not change", r.areas.Stage, stage)
			expect.Equal(t, "after Fire: the offer is on screen", !r.areas.Welcome.Empty(), false)
		})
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
			expect.Equal(t, fmt.Sprintf("1.5s after %s: C%d (busy: %v) is marked as finished", id, client.ID, client.Busy), marked, !client.Busy)
		}
	}
}

func TestOnlyAPhoneClosesMoreAfterAChoice(t *testing.T) {
	for id, isChoice := range map[string]bool{
		"button/lose": true, "button/add": true, "button/rewind": true, "button/rules": true, "load/mixed": true,
		"button/key": false, "button/reads": false, "fold/faults": false, "slider/loss": false,
	} {
		for _, size := range []draw.Point{handset, laptop} {
			r := open(t, size).lead()
			if size == laptop && id == "button/lose" { // it's in the bar
				continue
			}
			r.tapOn(r.more(id))
			isOpen := r.screen.Drawer() == onscreen.DrawerMore
			expect.Equal(t, fmt.Sprintf("width %v: More is open after %s", size.X, id), isOpen, size == laptop || !isChoice)
		}
	}
}

func TestAPhoneShowsTwoFuturesAtFullWidth(t *testing.T) {
	r := open(t, handset).lead()
	r.perform("append c1 x A", "1s")
	r.must(r.Seek("0.9s"))
	r.settle()
	r.perform("append c2 x B", "1s")
	r.key("%")
	r.tick(60)

	for side, letter := range map[string]string{"pair/A": "A", "pair/B": "B"} {
		area := r.node(side).Rect
		expect.Equal(t, "the width of "+side, area.W, handset.X)
		area.Y += 40 // below the side's name
		area.H -= 40
		cells := slices.DeleteFunc(r.textsIn(area), func(text string) bool { return text != letter })
		expect.Len(t, "the cells of "+side+" that show "+letter, cells, len(r.view.Servers))
	}
}

func TestAPhoneOmitsTheClustersIfTheLogsShowADecision(t *testing.T) {
	for rule, hasClusters := range map[string]bool{"election-restriction": false, "one-vote-per-term": true} {
		r := brokenRun(t, handset, rule)
		r.compare()
		names := slices.DeleteFunc(r.textsIn(r.node("pair/A").Rect), func(text string) bool { return text != "S3" })
		expect.Equal(t, "without "+rule+", S3 appears in a cluster as well as in the logs", len(names) > 1, hasClusters)
	}
}
