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
		r := open(t, size)
		host := &browsingHost{Host: r.model.host}
		r.model.host = host
		r.chooseInMenu("About")
		expect.Contains(t, fmt.Sprintf("size %v: the text of About", size), r.node("dialog/text").Label, "consensus algorithm")
		r.click("dialog/ok")
		if len(host.pages) != 1 || host.pages[0] != "https://raft.github.io/raft.pdf" {
			t.Errorf("size %v: the browser shows %q, want only the paper", size, host.pages)
		}
		expect.Equal(t, fmt.Sprintf("size %v: the open dialog", size), nameOf(r.screen.Dialog()), nameOf(onscreen.NoDialog))
		host.err = errors.New("no browser")
		r.chooseInMenu("About")
		r.click("dialog/ok")
		expect.Contains(t, fmt.Sprintf("size %v: the dialog without a browser", size), r.node("dialog/text").Label, "https://raft.github.io/raft.pdf")
	}
}

func TestVerdictExplainsItsLinesAndCallsNothingUnknown(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657}).lead()
	r.click("verdict")
	got := strings.Count(r.node("dialog/text").Label, "\nChecks that ")
	expect.Equal(t, "an idle cluster's verdict: explained checks", got, 4)
	expect.Contains(t, "an idle cluster's verdict: text", r.node("dialog/text").Label, "Progress: no client is waiting")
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
		r := open(t, size)
		r.click("menu/program")
		for _, n := range r.tree.Nodes {
			if strings.Contains(strings.ToLower(n.Label), "book") {
				t.Errorf("size %v: a site without the book has %q, want no mention of it", size, n.Label)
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
			t.Errorf("size %v: the menu's last entry is at %v, want it on the screen", size, last)
		}
		r.click(r.find("menu/", "Read the book").ID)
		if want := []string{"manual/book.html", "manual/book.html"}; !slices.Equal(host.pages, want) {
			t.Errorf("size %v: the browser shows %q, want %q", size, host.pages, want)
		}
	}
}
