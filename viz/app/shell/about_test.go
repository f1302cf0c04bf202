package shell

import (
	"errors"
	"slices"
	"strings"
	"testing"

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
		if !strings.Contains(r.node("dialog/text").Label, "consensus algorithm") {
			t.Errorf("%v: About says %q", size, r.message.Text)
		}
		r.click("dialog/ok")
		if len(host.pages) != 1 || host.pages[0] != "https://raft.github.io/raft.pdf" || r.screen.Dialog() != onscreen.NoDialog {
			t.Errorf("%v: the browser shows %q, and dialog %d is open", size, host.pages, r.screen.Dialog())
		}
		host.err = errors.New("no browser")
		r.chooseInMenu("About")
		r.click("dialog/ok")
		if !strings.Contains(r.node("dialog/text").Label, "https://raft.github.io/raft.pdf") {
			t.Errorf("%v: without a browser, the dialog says %q", size, r.message.Text)
		}
	}
}

func TestVerdictExplainsItsLinesAndCallsNothingUnknown(t *testing.T) {
	r := open(t, draw.Point{X: 1366, Y: 657}).lead()
	r.click("verdict")
	if got := strings.Count(r.node("dialog/text").Label, "\nChecks that "); got != 4 || !strings.Contains(r.node("dialog/text").Label, "Progress: no client is waiting") {
		t.Errorf("an idle cluster has the verdict:\n%s", r.node("dialog/text").Label)
	}
	r.key("Escape")
	for _, line := range []string{"crash all", "put c1 x a"} {
		r.must(r.Do(line))
	}
	r.tick(2)
	r.click("verdict")
	if !strings.Contains(r.node("dialog/text").Label, "Progress: not decided, because a client is waiting") {
		t.Errorf("a crashed cluster has the verdict:\n%s", r.node("dialog/text").Label)
	}
}

func TestTheFirstPageLeadsToTheBookIfTheSiteHasIt(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 360, Y: 640}, {X: 664, Y: 390}} {
		r := open(t, size)
		r.click("menu/program")
		for _, n := range r.tree.Nodes {
			if strings.Contains(strings.ToLower(n.Label), "book") {
				t.Errorf("%v: a site without the book has %q", size, n.Label)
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
			t.Errorf("%v: the menu ends below the screen", size)
		}
		r.click(r.find("menu/", "Read the book").ID)
		if want := []string{"manual/book.html", "manual/book.html"}; !slices.Equal(host.pages, want) {
			t.Errorf("%v: the browser shows %q, want %q", size, host.pages, want)
		}
	}
}
