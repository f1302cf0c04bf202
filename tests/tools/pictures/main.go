//go:build slow

// Command pictures takes the documentation's screenshots. It plays scenarios in the real page, in a headless Chromium,
// and captures them at chosen times. Run it from the repository root:
//
//	go run -tags slow ./tests/tools/pictures [-out docs/pictures] [NAME...]
//
// By default it takes every screenshot, but only writes those that visibly changed. Given names or name prefixes, it
// takes just those and always writes them.
//
// first-minute is the README's animation, which doesn't need a browser.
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

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/tests/internal/browser"
)

// shot describes how to set up a screenshot.
type shot struct {
	name     string // in the form SUBJECT-SIZE-THEME
	scenario string // a library scenario's file name, without .txt
	steps    string // scenario text, used instead of scenario
	// until is the virtual time of the screenshot. If violations is set, the run stops early once it has that many.
	until      time.Duration
	violations int
	press      string   // space-separated IDs of the nodes to click, after typing key
	key        string   // an optional character to type, after the moves
	moves      []string // node IDs of the puzzle moves to play first
	// address is a link fragment to use instead of scenario and until. It must open a paused run.
	address string
}

var shots = []shot{
	{name: "puzzle-wide-light", address: "open=puzzle-2&step=3", moves: []string{"move/cut-off-s1", "move/time-out-s2", "move/c1-pays-at-s2", "move/c2-reads-at-s1"}},
	{name: "library-wide-dark", address: "open=lesson-6&step=4", press: "button/library"},
	{name: "question-wide-dark", address: "open=lesson-6&step=4", press: "tab/cluster"},
	{name: "present-wide-light", address: "open=lesson-6&step=4&present=1", press: "button/later"},
	{name: "futures-wide-dark", scenario: "figure8-futures", until: 1755 * time.Millisecond, press: "cell/3/4 card/explanation"},
	{name: "space-time-wide-dark", address: "open=figure8-futures&at=1755ms&view=space-time:1.6s:1.8s"},
	{name: "two-futures-wide-dark", scenario: "figure-8", until: 2 * time.Second, press: "button/compare"},
	{name: "histories-wide-dark", scenario: "stale-read", until: time.Second, violations: 1, press: "button/histories"},
	{name: "joint-wide-dark", scenario: "grow", until: 545 * time.Millisecond, press: "tab/cluster"},
	{name: "violation-wide-dark", scenario: "election-restriction", until: 4 * time.Second, violations: 1, press: "tab/cluster"},
	{name: "burst-wide-light", steps: burst, until: 555 * time.Millisecond, press: "tab/cluster"},
	{name: "burst-narrow-light", steps: burst, until: 555 * time.Millisecond, press: "tab/cluster"},
	{name: "partition-wide-dark", steps: burst + partition, until: 1500 * time.Millisecond, press: "tab/cluster"},
	{name: "details-wide-light", steps: burst + "at 555ms crash leader\n", until: 900 * time.Millisecond, press: "button/details"},
	{name: "healed-wide-light", steps: burst + partition + "at 1.5s heal\n", until: 2500 * time.Millisecond, press: "tab/cluster"},
	{name: "step-wide-light", steps: burst + partition + "at 1.5s heal\n", until: 1555 * time.Millisecond, press: "button/step"},
	{name: "answer-wide-light", address: link.Start{Scenario: examLogs}.Encode(), press: "cell/1/2"},
	{name: "editor-wide-light", address: link.Start{Scenario: examLogs}.Encode(), key: "@"},
	{name: "written-wide-light", address: link.Start{History: examHistory}.Encode()},
}

// The run that a new user sees, and the steps that its buttons add.
const (
	burst     = "servers 5\nclients 5\nseed 53\nlatency 8ms..16ms\nworkload none\nwithout pre-vote leader-stickiness check-quorum\nat 500ms fire 5 x from A\n"
	partition = "at 1s partition s4 s5 c1 | s1 s2 s3 c2 c3 c4 c5\nat 1s fire 5 x from F\n"
)

// The examples from docs/exams.md.
const (
	examLogs    = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n"
	examHistory = "initial x 0\nc1 0 4 put x 1\nc2 1 - append x 2\nc3 5 6 get x -> ?\n"
)

var sizes = map[string]browser.View{
	"wide":   {Width: 1366, Height: 657, Scale: 1},
	"narrow": {Width: 390, Height: 664, Scale: 1, Touch: true},
}

// preview names the screenshot that doubles as the page's link preview image.
const preview = "partition-wide-dark"

var docsPictures = filepath.Join("docs", "pictures")

func main() {
	out := flag.String("out", docsPictures, "`directory` for the pictures")
	flag.Parse()
	if err := run(*out, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "pictures:", err)
		os.Exit(1)
	}
}

// run takes the screenshots that match a prefix in only, or all of them if only is empty.
func run(out string, only []string) error {
	if err := checkNames(only); err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	named := len(only) > 0
	wanted := func(name string) bool {
		return !named || slices.ContainsFunc(only, func(o string) bool { return strings.HasPrefix(name, o) })
	}

	if wanted(animation) {
		data, err := animate()
		if err != nil {
			return err
		}
		if err := save(filepath.Join(out, animation+".gif"), data, named); err != nil {
			return err
		}
	}

	chosen := slices.DeleteFunc(slices.Clone(shots), func(s shot) bool { return !wanted(s.name) })
	if len(chosen) == 0 {
		return nil
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	b, err := browser.Start(ctx, browser.Options{})
	if err != nil {
		return err
	}
	defer b.Close()
	for _, s := range chosen {
		data, err := render(ctx, b, s)
		if err == nil {
			err = save(filepath.Join(out, s.name+".png"), data, named)
		}
		if err == nil && s.name == preview && out == docsPictures {
			err = save(filepath.Join("web", "page", "preview.png"), data, named)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
	}
	return nil
}

// checkNames checks that each name is a prefix of some image's name.
func checkNames(names []string) error {
	all := []string{animation}
	for _, s := range shots {
		all = append(all, s.name)
	}
	for _, name := range names {
		if !slices.ContainsFunc(all, func(known string) bool { return strings.HasPrefix(known, name) }) {
			return fmt.Errorf("no picture has the name %q; there are %s", name, strings.Join(all, ", "))
		}
	}
	return nil
}

// render returns s as a compact PNG.
func render(ctx context.Context, b *browser.Browser, s shot) ([]byte, error) {
	// Use a new server for each screenshot, so that saved settings don't carry over.
	base, err := browser.Serve(ctx)
	if err != nil {
		return nil, err
	}
	file, _ := scenarios.Find(s.scenario)
	address := cmp.Or(s.address, link.Start{Scenario: cmp.Or(s.steps, file.Text)}.Encode())

	words := strings.Split(s.name, "-")
	v := sizes[words[len(words)-2]]
	v.Light = words[len(words)-1] == "light"
	v.ReducedMotion = true // avoid capturing an animation halfway through

	data, err := capture(b, base+"#"+address, v, s)
	if err != nil {
		return nil, err
	}
	return quantizePNG(data)
}

// capture opens url, sets the page up as s describes, and takes a screenshot.
func capture(b *browser.Browser, url string, v browser.View, s shot) ([]byte, error) {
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
	for _, move := range s.moves {
		const playTurn = `raftarium.press(%q) && raftarium.press('button/later')`
		if played, err := browser.Eval[bool](p, fmt.Sprintf(playTurn, move)); err != nil || !played {
			return nil, fmt.Errorf("%s cannot be played: %w", move, err)
		}
		if err := p.Frames(3); err != nil {
			return nil, err
		}
	}
	if s.key != "" {
		const typeKey = `document.querySelector('canvas').dispatchEvent(new KeyboardEvent('keydown', {key: %q}))`
		if _, err := browser.Eval[bool](p, fmt.Sprintf(typeKey, s.key)); err != nil {
			return nil, err
		}
	}
	for id := range strings.FieldsSeq(s.press) {
		if pressed, err := browser.Eval[bool](p, fmt.Sprintf(`raftarium.press(%q)`, id)); err != nil || !pressed {
			return nil, fmt.Errorf("%s cannot be pressed: %w", id, err)
		}
		if err := p.Frames(2); err != nil { // the next control may not exist yet
			return nil, err
		}
	}
	// Wait for highlights to fade, which takes up to a second.
	if err := p.Frames(20); err != nil {
		return nil, err
	}
	return p.Shot()
}

// play advances the run to the point that s shows.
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
