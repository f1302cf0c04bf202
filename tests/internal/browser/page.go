//go:build slow

package browser

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	pagedomain "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// View describes a user's screen and preferences.
type View struct {
	Width, Height int     // in CSS pixels
	Scale         float64 // device pixels per CSS pixel; defaults to 1
	Touch         bool    // emulate a touch screen
	Light         bool    // the system prefers light colours
	ReducedMotion bool    // the system prefers reduced motion
	// Settings is the JSON saved by an earlier visit, or empty for a first visit.
	Settings string
	// Script runs before the page's own scripts.
	Script string
}

// Visited is the View.Settings of a returning user who has also closed the welcome strip.
const Visited = `{"tourDone":true}`

// Page is a tab running the program. It isn't safe for concurrent use.
type Page struct {
	ctx          context.Context
	timeout      time.Duration // per step; normally stepTimeout
	close        func()
	script       pagedomain.ScriptIdentifier // the script that runs before the page's own
	lastX, lastY float64                     // the last click or tap, for avoidDoubleClick

	mu       sync.Mutex // protects requests, which the connection's goroutine appends to
	requests []string
}

// Requests returns the URLs that the page has requested so far.
func (p *Page) Requests() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.requests)
}

// firstFrameScript records when the first frame is drawn, in milliseconds since navigation started.
const firstFrameScript = `(() => {
	let api;
	Object.defineProperty(window, 'raftarium', {
		configurable: true,
		get: () => api,
		set: (v) => { api = v; v.ready.then(() => { window.firstFrameAt = performance.now(); }, () => {}); },
	});
})();`

// stepTimeout is how long to wait before deciding that the page has hung. It's generous, to allow for a busy machine.
const stepTimeout = 5 * time.Minute

// stepContext returns a context with a timeout, so that a hung page can't block all the tests.
func (p *Page) stepContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(p.ctx, p.timeout)
}

// run performs an action on the page.
func run[T any](p *Page, a chromedp.Action[T]) (T, error) {
	ctx, stop := p.stepContext()
	defer stop()
	return chromedp.Run(ctx, a)
}

// unloadTimeout limits how long navigating away from a page may take.
const unloadTimeout = 2 * time.Minute

// Open opens url in its own tab and waits until the program is ready.
func (b *Browser) Open(url string, v View) (*Page, error) {
	p, err := b.emptyPage(v)
	if err != nil {
		return nil, err
	}
	if err := p.Go(url); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// emptyPage returns a blank tab configured for v.
func (b *Browser) emptyPage(v View) (*Page, error) {
	tab, err := b.acquireTab()
	if err != nil {
		return nil, err
	}
	ctx, end := context.WithCancel(tab)
	p := &Page{ctx: ctx, timeout: stepTimeout}
	p.close = func() {
		// Blank the tab and reuse it, unless its program has hung.
		unloadCtx, stop := context.WithTimeout(ctx, unloadTimeout)
		defer stop()
		err := chromedp.Do(unloadCtx, chromedp.Navigate(b.blank))
		if err == nil && p.script != "" {
			_, err = chromedp.Call(unloadCtx, pagedomain.RemoveScriptToEvaluateOnNewDocument, pagedomain.RemoveScriptToEvaluateOnNewDocumentParams{Identifier: p.script})
		}
		end()
		if err == nil {
			b.releaseTab(tab)
		}
	}
	if err := p.prepare(v); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// prepare sets the tab up before it loads anything.
func (p *Page) prepare(v View) error {
	options := []chromedp.EmulateViewportOption{chromedp.EmulateScale(cmp.Or(v.Scale, 1))}
	if v.Touch {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	if _, err := run(p, chromedp.EmulateViewport(int64(v.Width), int64(v.Height), options...)); err != nil {
		return err
	}
	scheme, motion := "dark", "no-preference"
	if v.Light {
		scheme = "light"
	}
	if v.ReducedMotion {
		motion = "reduce"
	}
	before := firstFrameScript + v.Script
	if v.Settings != "" {
		text, err := json.Marshal(v.Settings)
		if err != nil {
			return err
		}
		before += `if (localStorage.getItem('raftarium.settings') === null) localStorage.setItem('raftarium.settings', ` + string(text) + `);`
	}
	if v.Settings == Visited { // the welcome strip would shift the layout after a test's first action
		before += `localStorage.setItem('raftarium.welcomed', 'yes');`
	}
	if err := chromedp.Listen(p.ctx, func(ev any) {
		if r, ok := ev.(*network.EventRequestWillBeSent); ok {
			p.mu.Lock()
			p.requests = append(p.requests, r.Request.URL)
			p.mu.Unlock()
		}
	}); err != nil {
		return err
	}
	_, err := run(p, func(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
		// By default, the inspector copies each response, and reports each change of a style sheet.
		keepNoBodies := network.EnableParams{MaxTotalBufferSize: new(int64(1)), MaxResourceBufferSize: new(int64(1))}
		if _, err = cdp.Call(ctx, tab, network.Enable, keepNoBodies); err != nil {
			return v, err
		}
		if _, err = cdp.Call(ctx, tab, css.Disable, cdp.Empty{}); err != nil {
			return v, err
		}
		if _, err = cdp.Call(ctx, tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
			{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: motion},
		}}); err != nil {
			return v, err
		}
		added, err := cdp.Call(ctx, tab, pagedomain.AddScriptToEvaluateOnNewDocument, pagedomain.AddScriptToEvaluateOnNewDocumentParams{Source: before})
		if err == nil {
			p.script = added.Identifier
		}
		return v, err
	})
	return err
}

// Close unloads the page and releases its tab.
func (p *Page) Close() { p.close() }

// Go navigates to url and waits until the program is ready.
func (p *Page) Go(url string) error {
	if _, err := run(p, chromedp.Navigate(url)); err != nil {
		return err
	}
	return p.Ready()
}

// Reload reloads the page and waits until the program is ready.
func (p *Page) Reload() error {
	if err := p.ReloadDocument(); err != nil {
		return err
	}
	return p.Ready()
}

// ReloadDocument is like Reload, but for a page without the program, such as a chapter of the book.
func (p *Page) ReloadDocument() error {
	_, err := run(p, chromedp.Reload())
	return err
}

// Ready waits until the first frame is drawn. If startup fails, it returns the page's error message.
func (p *Page) Ready() error {
	message, err := Eval[string](p, `new Promise((done) => document.readyState !== 'loading' ? done() : addEventListener('DOMContentLoaded', done))
		.then(() => raftarium.ready).then(() => '', (e) => e.message || 'it failed')`)
	if err == nil && message != "" {
		err = fmt.Errorf("the page says: %s", message)
	}
	return err
}

// Eval runs JavaScript in the page and returns the result. It awaits a promise, up to the step timeout.
func Eval[T any](p *Page, js string) (T, error) {
	v, err := run(p, chromedp.Evaluate[T](js, func(e *runtime.EvaluateParams) { e.AwaitPromise = new(true) }))
	if err != nil {
		err = fmt.Errorf("%s: %w", js, err)
	}
	return v, err
}

// Frames waits until the page has drawn n frames.
func (p *Page) Frames(n int) error {
	_, err := Eval[bool](p, fmt.Sprintf(`new Promise((done) => {
		let n = %d;
		const next = () => n-- > 0 ? requestAnimationFrame(next) : done(true);
		next();
	})`, n))
	return err
}

// Shot returns a PNG screenshot of the tab.
func (p *Page) Shot() ([]byte, error) { return run(p, chromedp.CaptureScreenshot()) }

// FirstFrame returns the time from the start of the navigation to the first frame.
func (p *Page) FirstFrame() (time.Duration, error) {
	ms, err := Eval[float64](p, `window.firstFrameAt`)
	return time.Duration(ms * float64(time.Millisecond)), err
}

// State holds the fields of window.raftarium.state() that the tests need.
type State struct {
	Time    float64
	Seed    uint64
	Events  uint64
	Digest  string
	Playing bool
	Speed   string
	Servers []struct {
		ID      int
		Role    string
		Term    uint64
		Commit  uint64
		Applied uint64
		Last    int
		Up      bool
		Paused  bool
	}
	Clients []struct {
		ID        int
		Busy      bool
		Op        string
		Completed int
	}
	Cuts    []struct{ From, To string }
	Without []string
	Verdict struct {
		Safety     bool
		Violations []struct{ Property, Text string }
	}
}

// State returns the run's current state.
func (p *Page) State() (State, error) {
	var s State
	text, err := Eval[string](p, `raftarium.state()`)
	if err == nil {
		err = json.Unmarshal([]byte(text), &s)
	}
	return s, err
}

// Node is a UI node in the mirror, the DOM copy of the interface for screen readers.
type Node struct {
	ID, Role, Label string
	Disabled        bool
	Focused         bool
	// X, Y, W and H are its position and size in CSS pixels.
	X, Y, W, H float64
}

// nodesScript refreshes the mirror and returns it as JSON.
const nodesScript = `raftarium.mirror(), JSON.stringify([...document.querySelectorAll('#nodes [data-id]')].map((e) => ({
	id: e.dataset.id, role: e.getAttribute('role') || 'text', label: e.getAttribute('aria-label') || e.textContent,
	disabled: e.getAttribute('aria-disabled') === 'true',
	focused: document.querySelector('canvas').getAttribute('aria-activedescendant') === e.id,
	x: parseFloat(e.style.left) / raftariumHost.ratio(), y: parseFloat(e.style.top) / raftariumHost.ratio(),
	w: parseFloat(e.style.width) / raftariumHost.ratio(), h: parseFloat(e.style.height) / raftariumHost.ratio(),
})))`

// Nodes returns all the nodes in the mirror.
func (p *Page) Nodes() ([]Node, error) {
	text, err := Eval[string](p, nodesScript)
	if err != nil {
		return nil, err
	}
	var list []Node
	return list, json.Unmarshal([]byte(text), &list)
}

// Call calls a window.raftarium function that takes a string and returns an error message, or "" on success.
func (p *Page) Call(function, argument string) error {
	text, err := json.Marshal(argument)
	if err != nil {
		return err
	}
	message, err := Eval[string](p, fmt.Sprintf(`raftarium.%s(%s)`, function, text))
	if err == nil && message != "" {
		err = fmt.Errorf("%s(%q): %s", function, argument, message)
	}
	return err
}
