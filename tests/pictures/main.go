// Command pictures makes the pictures of the documentation. It plays scenarios of docs/scenarios in
// the real page, in a headless Chromium, and saves the picture at chosen times. Run it in the root
// folder of the checkout:
//
//	go run ./tests/pictures [-out docs/pictures] [NAME...]
//
// The name exactly-once is the animation of the README, which needs no browser.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftarium/docs/scenarios"
	"raftarium/tests/browser"
	"raftarium/web/link"
)

// shot describes a picture: a scenario, a time, and the selected node.
type shot struct {
	name     string // the name of the picture
	scenario string // the file name of the scenario, without .txt
	// until is the time of the picture. If violations is set, the picture is taken when there are
	// that many violations.
	until      time.Duration
	violations int
	press      string // the node that is clicked before the picture
	// address replaces scenario and until. It must open a paused run.
	address string
}

var shots = []shot{
	{name: "library", address: "open=lesson-6&step=4", press: "button/library"},
	{name: "question", address: "open=lesson-6&step=4", press: "tab/cluster"},
	{name: "present", address: "open=lesson-6&step=4&present=1", press: "button/later"},
	{name: "futures", scenario: "figure8-futures", until: 1755 * time.Millisecond, press: "cell/3/4"},
	{name: "space-time", scenario: "figure8-futures", until: 1755 * time.Millisecond, press: "button/spacetime"},
	{name: "two-futures", scenario: "figure-8", until: 2 * time.Second, press: "button/compare"},
	{name: "histories", scenario: "stale-read", until: time.Second, violations: 1, press: "button/histories"},
	{name: "election", scenario: "election", until: 98 * time.Millisecond, press: "server/2"},
	{name: "partition", scenario: "partition", until: 1810 * time.Millisecond, press: "server/1"},
	{name: "joint", scenario: "grow", until: 2070 * time.Millisecond, press: "server/4"},
	{name: "appends", scenario: "appends", until: 1237 * time.Millisecond, press: "client/1"},
	{name: "violation", scenario: "election-restriction", until: 4 * time.Second, violations: 1, press: "server/5"},
}

// size is a window size.
type size struct {
	name string
	view browser.View
}

var sizes = []size{
	{"wide", browser.View{Width: 1440, Height: 900, Scale: 1}},
	{"narrow", browser.View{Width: 390, Height: 844, Scale: 2, Touch: true}},
}

func main() {
	out := flag.String("out", filepath.Join("docs", "pictures"), "`directory` for the pictures")
	flag.Parse()
	if err := run(*out, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "pictures:", err)
		os.Exit(1)
	}
}

func run(out string, only []string) error {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	if len(only) == 0 || slices.Contains(only, animation) {
		if err := animate(filepath.Join(out, animation+".gif")); err != nil || len(only) == 1 {
			return err
		}
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	b, err := browser.Start(ctx, browser.Options{})
	if err != nil {
		return err
	}
	defer b.Close()
	for _, s := range shots {
		file, _ := scenarios.Find(s.scenario)
		address := cmp.Or(s.address, link.Start{Scenario: file.Text}.Encode())
		for _, z := range sizes {
			for _, theme := range []string{"dark", "light"} {
				name := s.name + "-" + z.name + "-" + theme
				if len(only) > 0 && !slices.ContainsFunc(only, func(o string) bool { return strings.HasPrefix(name, o) }) {
					continue
				}
				// Each picture has its own server, and therefore its own settings.
				base, err := browser.Serve(ctx)
				if err != nil {
					return err
				}
				v := z.view
				v.Light = theme == "light"
				v.Calm = true // without animations, which a picture could interrupt
				v.Settings = browser.Visited
				data, err := take(b, base+"#"+address, v, s)
				if err != nil {
					return fmt.Errorf("%s: %w", name, err)
				}
				if data, err = small(data); err != nil {
					return fmt.Errorf("%s: %w", name, err)
				}
				if err := os.WriteFile(filepath.Join(out, name+".png"), data, 0o644); err != nil {
					return err
				}
				fmt.Printf("%s.png %d kB\n", name, (len(data)+999)/1000)
			}
		}
	}
	return nil
}

// take plays a scenario to the time of the shot and takes the picture.
func take(b *browser.Browser, url string, v browser.View, s shot) ([]byte, error) {
	p, err := b.Open(url, v)
	if err != nil {
		return nil, err
	}
	defer p.Close()
	if s.address == "" {
		err = play(p, s)
	} else {
		err = p.Frames(20)
	}
	if err != nil {
		return nil, err
	}
	if pressed, err := browser.Eval[bool](p, fmt.Sprintf(`raftarium.press(%q)`, s.press)); err != nil || !pressed {
		return nil, fmt.Errorf("%s cannot be pressed: %w", s.press, err)
	}
	// Highlights of new things fade within a second.
	if err := p.Frames(20); err != nil {
		return nil, err
	}
	return p.Shot()
}

// play advances the run to the time of a shot.
func play(p *browser.Page, s shot) error {
	// From here on, the run is paused and advances only on request.
	if _, err := browser.Eval[bool](p, `raftarium.seek(1) === ''`); err != nil {
		return err
	}
	// Advance in small steps, so that the timeline records all events.
	if _, err := browser.Eval[bool](p, fmt.Sprintf(`(() => {
		const until = %g, most = %d;
		for (;;) {
			const s = JSON.parse(raftarium.state());
			if (s.playing) throw new Error('time does not stand still');
			if (s.time > until) throw new Error('the page was too slow: it is at ' + s.time);
			if (s.time === until || most > 0 && s.verdict.violations.length >= most) return true;
			raftarium.advance(Math.min(1e7, Math.round((until - s.time) * 1e9)));
		}
	})()`, s.until.Seconds(), s.violations)); err != nil {
		return err
	}
	_, err := browser.Eval[bool](p, `raftarium.press('stops/leave')`)
	return err
}
