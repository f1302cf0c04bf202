//go:build slow

package web

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/cdp"
	pagedomain "github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"raftarium/internal/testutil/expect"
)

// page is the site around testdata/page, built once for all tests.
var page = sync.OnceValues(func() (*Site, error) {
	return Build(context.Background(), Options{Package: "./web/testdata/page"})
})

// browser returns a context for a tab in a new browser.
func browser(t *testing.T, flags ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a browser; not in short mode")
	}
	found := false
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "chrome"} {
		if _, err := exec.LookPath(name); err == nil {
			found = true
		}
	}
	if !found {
		if os.Getenv("RAFTARIUM_REQUIRE_BROWSER") == "1" {
			t.Fatal("RAFTARIUM_REQUIRE_BROWSER=1, but there is no Chromium to test the page with")
		}
		t.Skip("there is no Chromium to test the page with (RAFTARIUM_REQUIRE_BROWSER=1 makes that an error)")
	}
	options := append([]chromedp.ExecAllocatorOption{
		chromedp.NoSandbox, chromedp.NoFirstRun, chromedp.Headless,
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-sync", true),
		chromedp.Flag("enable-unsafe-swiftshader", true), chromedp.Flag("disable-dev-shm-usage", true),
		chromedp.UserDataDir(t.TempDir()), chromedp.WindowSize(640, 480),
	}, flags...)
	ctx, cancel := chromedp.NewExecAllocator(t.Context(), options...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	return ctx
}

// open loads a site and waits until it is ready or has failed. It returns "" or the error of the
// promise.
func open(t *testing.T, ctx context.Context, srv *httptest.Server, fragment string) string {
	t.Helper()
	if err := chromedp.Do(ctx, chromedp.Navigate(srv.URL+"/deep/path/"+fragment)); err != nil {
		t.Fatalf("navigating to /deep/path/%s: %v", fragment, err)
	}
	return eval[string](t, ctx, `raftarium.ready.then(() => '', (e) => e.message)`)
}

// serveUnderPath serves a site at a path, as a shared host does.
func serveUnderPath(t *testing.T, h http.Handler) *httptest.Server {
	srv := httptest.NewServer(http.StripPrefix("/deep/path", h))
	t.Cleanup(srv.Close)
	return srv
}

// eval runs JavaScript in the page and waits for a promise.
func eval[T any](t *testing.T, ctx context.Context, js string) T {
	t.Helper()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](js, func(p *runtime.EvaluateParams) { p.AwaitPromise = new(true) }))
	if err != nil {
		t.Fatalf("evaluating %v: %v", js, err)
	}
	return v
}

// state is the state that testdata/page reports.
type state struct {
	Keys, Hash string
	Ratio      float64
}

func pageState(t *testing.T, ctx context.Context) (s state) {
	t.Helper()
	if err := json.Unmarshal([]byte(eval[string](t, ctx, `raftarium.state()`)), &s); err != nil {
		t.Fatalf("decoding raftarium.state(): %v", err)
	}
	return s
}

func TestThePageInABrowser(t *testing.T) {
	ctx := browser(t)
	plain, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	site, err := plain.WithStart("from-the-site")
	if err != nil {
		t.Fatalf("setting the site's start address: %v", err)
	}
	srv := serveUnderPath(t, site)
	if msg := open(t, ctx, srv, ""); msg != "" {
		t.Fatalf("the page is not ready: %s", msg)
	}
	press := func(keys string, mods ...chromedp.KeyOption) {
		t.Helper()
		if err := chromedp.Do(ctx, chromedp.KeyEvent(keys, mods...)); err != nil {
			t.Fatalf("pressing %q: %v", keys, err)
		}
	}

	t.Run("the loader is gone and the canvas has the focus", func(t *testing.T) {
		expect.Equal(t, "the loader is hidden", eval[bool](t, ctx, `document.getElementById('loader').hidden`), true)
		expect.Equal(t, "the focused element", eval[string](t, ctx, `document.activeElement.tagName`), "CANVAS")
		expect.Equal(t, "hash(), which defaults to the site's start address", pageState(t, ctx).Hash, "from-the-site")
	})
	t.Run("a file without an entry is kept from the program", func(t *testing.T) {
		// A file that a script adds has no entry, and Ebitengine would stop at it.
		if got := eval[string](t, ctx, `(() => {
			const data = new DataTransfer();
			data.items.add(new File(['servers 3'], 'a.txt'));
			if (data.items[0].webkitGetAsEntry() !== null) throw new Error('it has an entry');
			const canvas = document.querySelector('canvas');
			let reached = false;
			canvas.addEventListener('drop', () => { reached = true; }, { once: true, capture: true });
			const open = canvas.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
			return reached ? 'the program' : open ? "the browser's default action" : '';
		})()`); got != "" {
			t.Errorf("the dropped file reaches %s, want the drop blocked", got)
		}
	})
	t.Run("controls are in the accessibility tree and can be clicked", func(t *testing.T) {
		nodes, err := chromedp.Run(ctx, func(ctx context.Context, tab *chromedp.Target) ([]*accessibility.Node, error) {
			tree, err := cdp.Call(ctx, tab, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
			return tree.Nodes, err
		})
		if err != nil {
			t.Fatalf("reading the accessibility tree: %v", err)
		}
		var tree strings.Builder
		for _, n := range nodes {
			if n.Role != nil && n.Name != nil && !n.Ignored {
				tree.WriteString(string(n.Role.Value) + string(n.Name.Value) + "\n")
			}
		}
		expect.Contains(t, "the accessibility tree", tree.String(), `"button""Crash"`, `"slider""Loss"`, `"StaticText""S1 leads"`, `"application""raftarium`)
		if got := eval[string](t, ctx, `document.getElementById(document.querySelector('canvas').getAttribute('aria-activedescendant')).dataset.id`); got != "button/crash" {
			t.Errorf("aria-activedescendant is %q, want button/crash", got)
		}
		eval[bool](t, ctx, `document.querySelector('[data-id="button/crash"]').click(), true`)
		expect.Equal(t, "the status after a click", eval[string](t, ctx, `document.getElementById('status').textContent`), "pressed button/crash")
	})
	t.Run("keys reach the program, and the browser keeps its own", func(t *testing.T) {
		press("a")
		press("[")
		press("k", chromedp.KeyModifiers(chromedp.ModifierCtrl))
		press(kb.F6)
		press(kb.Escape)
		expect.Equal(t, "of a, [, Ctrl+K, F6 and Escape, the keys that reach the program", pageState(t, ctx).Keys, "a;[;Escape;")
	})
	t.Run("Tab stays while there is a further stop, and then leaves", func(t *testing.T) {
		press(kb.Tab) // moves from the first of two controls
		press("b")
		eval[bool](t, ctx, `raftariumHost.mirror(JSON.stringify({focus: 'z', nodes: [{id: 'z', role: 'button', focusable: true}]})), true`)
		press(kb.Tab)
		if got := pageState(t, ctx).Keys; !strings.HasSuffix(got, "Tab;b;") {
			t.Errorf("after Tab, b and Tab, the program has received the keys %q, want Tab;b; at the end", got)
		}
		if eval[bool](t, ctx, `document.activeElement.tagName === 'CANVAS'`) {
			t.Error("after Tab on the last control, the canvas has the focus, want it to leave")
		}
	})
	t.Run("a mirror update touches only the nodes that have changed", func(t *testing.T) {
		script, err := os.ReadFile("testdata/mirror.js")
		if err != nil {
			t.Fatalf("reading the script: %v", err)
		}
		expect.Equal(t, "the fault that testdata/mirror.js found", eval[string](t, ctx, string(script)), "")
	})
	t.Run("the body scales with the pixel ratio", func(t *testing.T) {
		if err := chromedp.Do(ctx, chromedp.EmulateViewport(400, 300, chromedp.EmulateScale(2.5))); err != nil {
			t.Fatalf("setting the viewport to 400 x 300 at scale 2.5: %v", err)
		}
		got := eval[string](t, ctx, `new Promise(requestAnimationFrame).then(() => {
			const canvas = document.querySelector('canvas').getBoundingClientRect();
			return [raftariumHost.ratio(), document.body.clientWidth, document.body.clientHeight, canvas.width, canvas.height].join(' ');
		})`)
		expect.Equal(t, "pixel ratio, body width and height, canvas width and height", got, "2.5 1000 750 400 300")
	})
	t.Run("the body fits into the largest texture", func(t *testing.T) {
		// A browser's limit need not be a power of two, but Ebitengine's is.
		eval[bool](t, ctx, `WebGL2RenderingContext.prototype.getParameter = () => 5000, true`)
		for _, c := range []struct {
			width, height int64
			scale         float64
			want          string
		}{
			{2047, 100, 2, "4094 200"},
			{2048, 100, 2, "4096 200"},
			{2049, 100, 2, "4096 200"},
			{100, 2731, 3, "150 4096"},
			{5120, 100, 1, "4096 80"},
			{400, 300, 1, "400 300"},
		} {
			err := chromedp.Do(ctx, chromedp.EmulateViewport(c.width, c.height, chromedp.EmulateScale(c.scale)))
			if err != nil {
				t.Fatalf("setting the viewport to %d x %d at scale %v: %v", c.width, c.height, c.scale, err)
			}
			got := eval[string](t, ctx, `new Promise(requestAnimationFrame).then(() => {
				raftariumHost.ratio();
				const canvas = document.querySelector('canvas').getBoundingClientRect();
				return [document.body.clientWidth, document.body.clientHeight, Math.round(canvas.width), Math.round(canvas.height)].join(' ');
			})`)
			if want := fmt.Sprintf("%s %d %d", c.want, c.width, c.height); got != want {
				t.Errorf("at pixel ratio %v with textures of up to 4096 pixels, body width and height, canvas width and height: got %q, want %q", c.scale, got, want)
			}
		}
	})
	t.Run("the address and settings are kept", func(t *testing.T) {
		if got := eval[string](t, ctx, `raftariumHost.setHash('s=one'), raftariumHost.setHash('s=two'),
			new Promise((done) => setTimeout(() => done(location.hash + ' ' + raftariumHost.hash() + ' ' + history.length), 600))`); !strings.HasPrefix(got, "#s=two s=two ") {
			t.Errorf("after setting s=one and s=two, location.hash, hash() and history.length are %q, want the prefix \"#s=two s=two \"", got)
		}
		expect.Equal(t, "store(theme, dark) succeeds", eval[bool](t, ctx, `!!raftariumHost.store('theme', 'dark')`), true)
		expect.Equal(t, "load(theme)", eval[string](t, ctx, `raftariumHost.load('theme')`), "dark")
		expect.Equal(t, "load of an unknown key, as JSON", eval[string](t, ctx, `JSON.stringify(raftariumHost.load('none'))`), "null")
	})
	t.Run("it opens again without a network", func(t *testing.T) {
		eval[bool](t, ctx, `navigator.serviceWorker.ready.then(() => true)`)
		srv.Close()
		if err := chromedp.Do(ctx, chromedp.Reload()); err != nil {
			t.Fatalf("reloading the page: %v", err)
		}
		if msg := eval[string](t, ctx, `raftarium.ready.then(() => '', (e) => e.message)`); msg != "" {
			t.Errorf("after an offline reload, raftarium.ready gives the error %q, want none", msg)
		}
	})
	t.Run("a program that stops says why", func(t *testing.T) {
		eval[bool](t, ctx, `try { raftarium.do('x') } catch {} true`)
		text := eval[string](t, ctx, `new Promise((done) => setTimeout(() => done(document.getElementById('loader').innerText), 200))`)
		expect.Contains(t, "the loader's text", text, "has stopped", "told to panic")
	})
}

func TestPageReportsErrors(t *testing.T) {
	ctx := browser(t)
	good, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	wasmPath := ""
	for _, f := range good.Files {
		if strings.HasSuffix(f.Name, ".wasm") {
			wasmPath = "/" + f.Name
		}
	}
	instead := func(h http.HandlerFunc) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == wasmPath {
				h(w, r)
				return
			}
			good.ServeHTTP(w, r)
		})
	}
	script := func(stem string, h http.HandlerFunc) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/"+stem+".") {
				h(w, r)
				return
			}
			good.ServeHTTP(w, r)
		})
	}
	otherPage := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<!doctype html><h1>Welcome</h1>") }
	before := func(t *testing.T, js string) {
		t.Helper()
		if err := chromedp.Do(ctx, func(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
			_, err = cdp.Call(ctx, tab, pagedomain.AddScriptToEvaluateOnNewDocument, pagedomain.AddScriptToEvaluateOnNewDocumentParams{Source: js})
			return v, err
		}); err != nil {
			t.Fatalf("injecting the script %q: %v", js, err)
		}
	}
	for _, tt := range []struct {
		name     string
		h        http.Handler
		fragment string
		before   string
		want     string
	}{
		{name: "the program is missing", h: instead(http.NotFound), want: "answered 404"},
		{name: "the loader is missing", h: script("loader", http.NotFound), want: "scripts is missing"},
		{name: "a page stands in for the loader", h: script("loader", otherPage), want: "scripts is missing"},
		{name: "wasm_exec is missing", h: script("wasm_exec", http.NotFound), want: "(wasm_exec) is missing"},
		{name: "the program is cut short", want: "download was incomplete", h: instead(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/wasm")
			_, _ = w.Write(good.Find(wasmPath[1:]).Data[:1000])
		})},
		{name: "the connection breaks", want: "cannot be fetched", h: instead(func(w http.ResponseWriter, _ *http.Request) {
			panic(http.ErrAbortHandler)
		})},
		{name: "the host does not know wasm", want: "", h: instead(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/plain")
			_, _ = w.Write(good.Find(wasmPath[1:]).Data)
		})},
		{name: "the program refuses to start", h: good, fragment: "#fail", want: "It could not start"},
		{name: "no WebGL", h: good, before: `HTMLCanvasElement.prototype.getContext = () => null`, want: "no WebGL 2"},
		{name: "a browser that never had WebGL", h: good, before: `delete globalThis.WebGL2RenderingContext`, want: "no WebGL 2"},
		{name: "no WebAssembly", h: good, before: `delete globalThis.WebAssembly`, want: "no WebAssembly"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if tt.before != "" {
				before(t, tt.before)
			}
			msg := open(t, ctx, serveUnderPath(t, tt.h), tt.fragment)
			if tt.want == "" && msg != "" {
				t.Fatalf("raftarium.ready gives the error %q, want none", msg)
			}
			if !strings.Contains(msg, tt.want) {
				t.Fatalf("raftarium.ready gives the error %q, want %q in it", msg, tt.want)
			}
			if text := eval[string](t, ctx, `document.getElementById('loader').innerText`); !strings.Contains(text, tt.want) {
				t.Errorf("the page says %q, want %q in it", text, tt.want)
			}
			if tt.before != "" && !strings.Contains(msg, "desktop archive") {
				t.Errorf("the page says %q, want it to suggest the desktop archive", msg)
			}
		})
	}
}

func TestAFolderLoadsOnAHostThatDropsItsLastSlash(t *testing.T) {
	ctx := browser(t)
	site, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	var broken atomic.Bool
	host := http.NewServeMux()
	host.Handle("/deep/path/{$}", http.RedirectHandler("/deep/path", http.StatusMovedPermanently))
	host.HandleFunc("/deep/path", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(site.Find(indexName).Data) })
	host.HandleFunc("/deep/path/", func(w http.ResponseWriter, r *http.Request) {
		if broken.Load() {
			http.NotFound(w, r)
			return
		}
		http.StripPrefix("/deep/path", site).ServeHTTP(w, r)
	})
	srv := httptest.NewServer(host)
	t.Cleanup(srv.Close)

	broken.Store(true)
	expect.Contains(t, "the error without the scripts", open(t, ctx, srv, ""), "scripts is missing")
	broken.Store(false)
	if msg := open(t, ctx, srv, "#lesson-3"); msg != "" {
		t.Fatalf("the page is not ready: %s", msg)
	}
	if got := pageState(t, ctx).Hash; got != "lesson-3" {
		t.Errorf("after the redirect, hash() is %q, want lesson-3", got)
	}
}
