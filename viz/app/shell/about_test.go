package shell

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
)

// browsingHost records the pages that it is asked to show.
type browsingHost struct {
	Host
	pages []string
	err   error
}

func (h *browsingHost) Browse(address string) error {
	h.pages = append(h.pages, address)
	return h.err
}

func TestMainMenuLeadsToThePaper(t *testing.T) {
	for _, size := range []draw.Point{{X: 1366, Y: 657}, {X: 390, Y: 664}} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := open(t, size)
			host := &browsingHost{Host: r.model.host}
			r.model.host = host
			r.chooseInMenu("About")
			expect.Contains(t, "the text of About", r.node("dialog/text").Label, "consensus algorithm")
			r.click("dialog/ok")
			expect.DeepEqual(t, "the pages opened from About", host.pages, []string{"https://raft.github.io/raft.pdf"})
			expect.Equal(t, "the open dialog", nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
			host.err = errors.New("no browser")
			r.chooseInMenu("About")
			r.click("dialog/ok")
			expect.Contains(t, "the dialog without a browser", r.node("dialog/text").Label, "https://raft.github.io/raft.pdf")
		})
	}
}

func TestVerdictExplainsItsLinesAndWhyProgressIsUndecided(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657}).lead()
	r.click("verdict")
	text := r.node("dialog/text").Label
	expect.Equal(t, fmt.Sprintf(`lines that start with "Checks that" in the verdict %q`, text), strings.Count(text, "\nChecks that "), 4)
	expect.Contains(t, "an idle cluster's verdict", text, "Progress: no client is waiting")
	r.key("Escape")
	for _, line := range []string{"crash all", "put c1 x a"} {
		r.mustDo(line)
	}
	r.tick(2)
	r.click("verdict")
	expect.Contains(t, "a crashed cluster's verdict", r.node("dialog/text").Label, "Progress: not decided, because a client is waiting")
}

func TestTheFirstPageLeadsToTheBookIfTheSiteHasIt(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 664, Y: 390}} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := open(t, size)
			r.click("menu/program")
			for _, n := range r.tree.Nodes {
				if strings.Contains(strings.ToLower(n.Label), "book") {
					t.Errorf("a site without the book has %q, want no mention of it", n.Label)
				}
			}
			r.key("Escape")

			host := &manualHost{}
			host.Host = r.model.host
			r.model.host = host
			r.checkText("with the book")
			checkLayout(t, r)
			r.node("welcome/text")
			r.click("welcome/book")
			r.click("menu/program")
			if last := r.find("menu/", "About").Rect; last.Y+last.H > size.Y {
				t.Errorf("the menu's last entry ends at y=%v, want it within the window's height %v", last.Y+last.H, size.Y)
			}
			r.click(r.find("menu/", "Read the book").ID)
			if want := []string{"manual/book.html", "manual/book.html"}; !slices.Equal(host.pages, want) {
				t.Errorf("the welcome card and the menu open %q, want %q", host.pages, want)
			}
		})
	}
}
