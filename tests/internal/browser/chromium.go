//go:build slow

package browser

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"sync"

	"github.com/chromedp/chromedp"

	"raftarium/internal/host/webstart"
	"raftarium/web"
)

// ErrNoBrowser reports that there is no Chromium on this machine.
var ErrNoBrowser = errors.New("there is no Chromium (chromium, chromium-browser, google-chrome or chrome) in PATH")

// Find returns ErrNoBrowser if there is no Chromium.
func Find() error {
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "chrome"} {
		if _, err := exec.LookPath(name); err == nil {
			return nil
		}
	}
	return ErrNoBrowser
}

// site builds the site once per process.
var site = sync.OnceValues(func() (*web.Site, error) {
	return web.Build(context.Background(), web.Options{Package: "./cmd/raftarium", Tags: "viz", Log: os.Stderr})
})

// Serve serves the page until ctx is cancelled, and returns its URL. Each call uses a new port, and so gets separate
// saved settings.
func Serve(ctx context.Context) (string, error) {
	s, err := site()
	if err != nil {
		return "", err
	}
	ln, err := webstart.Listen(ctx, net.JoinHostPort("127.0.0.1", "0"))
	if err != nil {
		return "", err
	}
	go func() {
		if err := web.Serve(ctx, ln, s); err != nil {
			fmt.Fprintln(os.Stderr, "serving the page:", err)
		}
	}()
	return "http://" + ln.Addr().String() + "/", nil
}

// Browser is a running Chromium. It reuses its tabs, because opening a window takes as long as
// starting the program in it.
type Browser struct {
	ctx      context.Context
	cleanups []func()
	blank    string // the address that an idle tab shows

	mu   sync.Mutex
	idle []context.Context // blank tabs, ready for reuse
}

// acquireTab returns a blank tab, creating one if necessary.
func (b *Browser) acquireTab() (context.Context, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if last := len(b.idle) - 1; last >= 0 {
		tab := b.idle[last]
		b.idle = b.idle[:last]
		return tab, nil
	}
	return b.addTab()
}

// addTab returns a new blank tab, which stays open until the browser closes.
func (b *Browser) addTab(options ...chromedp.ContextOption) (context.Context, error) {
	tab, end := chromedp.NewContext(b.ctx, options...)
	b.cleanups = append([]func(){end}, b.cleanups...)
	// The first action opens the tab, which then lives as long as that action's context.
	return tab, chromedp.Do(tab, chromedp.Navigate(b.blank))
}

func (b *Browser) releaseTab(tab context.Context) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.idle = append(b.idle, tab)
}

// Options configure a browser.
type Options struct {
	// Quick leaves out work that doesn't pay off for a page that is open for a few seconds: see quickFlags. It
	// also prefers Chromium's headless shell, if that is in PATH.
	Quick bool
}

// quickFlags are the flags for [Options.Quick].
var quickFlags = []chromedp.ExecAllocatorOption{
	// Check and compile each function of the program only when it first runs, and never optimise it.
	chromedp.Flag("js-flags", "--liftoff-only --wasm-lazy-validation"),
	// Without a GPU, Chromium would emulate one to put the layers of a page together.
	chromedp.Flag("disable-gpu-compositing", true),
	chromedp.Flag("disable-features", strings.Join([]string{
		// With these, each page would get a new process or a new frame.
		"BackForwardCache", "SpareRendererForSitePerProcess", "RenderDocument",
		// Parts of the toolbar are web pages, which run even though nobody sees them.
		"InitialWebUI", "PreloadTopChromeWebUI", "WebUIOmniboxPopup", "WebUIOmniboxAimPopup",
	}, ",")),
}

// Start launches a headless Chromium with a temporary profile.
func Start(ctx context.Context, o Options) (*Browser, error) {
	if err := Find(); err != nil {
		return nil, err
	}
	profile, err := os.MkdirTemp("", "raftarium-browser")
	if err != nil {
		return nil, err
	}
	flags := []chromedp.ExecAllocatorOption{
		chromedp.NoSandbox, chromedp.NoFirstRun, chromedp.Headless,
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true),
		chromedp.Flag("enable-unsafe-swiftshader", true), chromedp.Flag("disable-dev-shm-usage", true), chromedp.Flag("hide-scrollbars", true),
		chromedp.UserDataDir(profile), chromedp.WindowSize(640, 480),
		chromedp.WSURLReadTimeout(stepTimeout),
	}
	if o.Quick {
		flags = append(flags, quickFlags...)
		// This build of Chromium has no tab strip, history or profile services, and so needs less time for each page.
		if shell, err := exec.LookPath("chromium-headless-shell"); err == nil {
			flags = append(flags, chromedp.ExecPath(shell))
		}
	}
	ctx, stop := chromedp.NewExecAllocator(ctx, flags...)
	ctx, end := chromedp.NewContext(ctx)
	b := &Browser{ctx: ctx, blank: "about:blank", idle: []context.Context{ctx}, cleanups: []func(){end, stop, func() { _ = os.RemoveAll(profile) }}}
	if err := chromedp.Do(ctx, chromedp.Navigate(b.blank)); err != nil {
		b.Close()
		return nil, fmt.Errorf("starting Chromium: %w", err)
	}
	return b, nil
}

// Close shuts down the browser and deletes its profile.
func (b *Browser) Close() {
	for _, f := range b.cleanups {
		f()
	}
}
