//go:build slow

package browser

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	pagedomain "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"raftarium/internal/testutil/expect"
	"raftarium/web"
)

// version contains the files of one build on a plain web host.
type version map[string][]byte

// smallSite has the real page around a small program. The host only matters to the loader and the service worker, and
// the real program would take twenty times as long to download and store.
var smallSite = sync.OnceValues(func() (*web.Site, error) {
	return web.Build(context.Background(), web.Options{Package: "./web/testdata/page"})
})

// twoVersions returns the small site, and the same program as a later build, whose files have different
// names.
func twoVersions(t *testing.T) (first, second version) {
	t.Helper()
	s, err := smallSite()
	if err != nil {
		t.Fatalf("building the site: %v", err)
	}
	names := []string{s.Build, strings.Repeat("f", len(s.Build))}
	for _, f := range s.Files {
		if f.Fixed {
			names = append(names, f.Name, "next-"+f.Name)
		}
	}
	renamed := strings.NewReplacer(names...)
	first, second = version{}, version{}
	for _, f := range s.Files {
		first[f.Name] = f.Data
		if f.Fixed {
			second["next-"+f.Name] = f.Data
		} else {
			second[f.Name] = []byte(renamed.Replace(string(f.Data)))
		}
	}
	return first, second
}

// plainHost serves one version after another, with the headers of a shared host.
type plainHost struct {
	now atomic.Pointer[version]
	// wasm is the content type of the program.
	wasm string
	// refusesFolder serves the page only as index.html, and redirects only at the address of its folder.
	refusesFolder, redirects bool
	// failing makes the host answer with the status 503, and silent makes it hold each request.
	failing, silent atomic.Bool
}

func (h *plainHost) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if h.silent.Load() {
		<-r.Context().Done()
		return
	}
	if h.failing.Load() {
		http.Error(w, "maintenance", http.StatusServiceUnavailable)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, "/")
	if name == "index.html" && h.redirects {
		http.Redirect(w, r, "/", http.StatusPermanentRedirect)
		return
	}
	if name == "" && h.refusesFolder {
		http.Error(w, "AccessDenied", http.StatusForbidden)
		return
	}
	if name == "" {
		name = "index.html"
	}
	data, ok := (*h.now.Load())[name]
	if !ok {
		http.NotFound(w, r)
		return
	}
	types := map[string]string{".html": "text/html", ".js": "text/javascript", ".wasm": h.wasm}
	w.Header().Set("Content-Type", types[path.Ext(name)])
	w.Header().Set("Cache-Control", "max-age=600")
	_, _ = w.Write(data)
}

// keptBuild waits until the browser has cached exactly one build completely. It returns the name of
// the page's build.
const keptBuild = `(async () => {
	const whole = async () => {
		const names = await caches.keys();
		return names.length === 1 && names[0].endsWith(%q) && (await (await caches.open(names[0])).keys()).length === 4;
	};
	await (await navigator.serviceWorker.ready).update(); // the browser does so too, some time after a visit
	for (let i = 0; !await whole(); i++) {
		if (i === 2000) throw new Error('the browser keeps ' + await caches.keys());
		await new Promise((done) => setTimeout(done, 50));
	}
	return document.querySelector('script[data-build]').dataset.build;
})()`

func TestThePageCopesWithOtherHostsAndOldBrowsers(t *testing.T) {
	t.Parallel()
	view := desk
	view.Script = skipWebGL // these tests need the offline copy
	r := openRealTab(t, view)
	r.part("any content type starts the program", anyContentType)
	r.part("an update replaces the offline copy as a whole", updateOffline)
	r.part("the offline copy works with either address of the page", offlineAtEitherAddress)
	r.part("the real program starts without a network", realProgramOffline)
	r.part("an old browser is told what it needs", oldBrowser)
}

func updateOffline(t *testing.T, r *rig) {
	first, second := twoVersions(t)
	host := &plainHost{wasm: "application/wasm"}
	host.now.Store(&first)
	srv := httptest.NewServer(host)
	t.Cleanup(srv.Close)

	before := buildOf(t, first)
	after := buildOf(t, second)
	r.ok(r.Go(srv.URL + "/"))
	_, err := Eval[string](r.Page, fmt.Sprintf(keptBuild, before))
	if err != nil {
		t.Fatalf("waiting for the offline copy of the first build: %v", err)
	}
	host.now.Store(&second)
	// Visit the page again without a reload, because only then may the browser's own cache answer.
	r.ok(r.Go(srv.URL + "/?again"))
	r.ok(r.Go(srv.URL + "/"))
	got, err := Eval[string](r.Page, fmt.Sprintf(keptBuild, after))
	if err != nil {
		t.Fatalf("waiting for the new build to replace the offline copy: %v", err)
	}
	if got != after {
		t.Errorf("after the update from build %s, the page has build %s, want %s", before, got, after)
	}
	host.failing.Store(true)
	if err := r.Go(srv.URL + "/index.html"); err != nil {
		t.Fatalf("the page doesn't start while the host answers 503: %v", err)
	}
	host.silent.Store(true)
	if err := r.Go(srv.URL + "/?silent"); err != nil {
		t.Fatalf("the page doesn't start while the host hangs: %v", err)
	}
	host.silent.Store(false)
	srv.CloseClientConnections()
	srv.Close()
	if err := r.Go(srv.URL + "/"); err != nil {
		t.Fatalf("the page doesn't start without a network: %v", err)
	}
	if got, err := Eval[string](r.Page, `document.querySelector('script[data-build]').dataset.build`); err != nil || got != after {
		t.Errorf("without a network the page is of build %s (error %v), want the updated build %s", got, err, after)
	}
}

func offlineAtEitherAddress(t *testing.T, r *rig) {
	files, _ := twoVersions(t)
	for name, host := range map[string]*plainHost{"refuses the folder": {refusesFolder: true}, "redirects index.html": {redirects: true}} {
		r.part("the host "+name, func(t *testing.T, r *rig) {
			host.wasm = "application/wasm"
			host.now.Store(&files)
			srv := httptest.NewServer(host)
			t.Cleanup(srv.Close)
			r.ok(r.Go(srv.URL + "/index.html"))
			_, err := Eval[string](r.Page, fmt.Sprintf(keptBuild, buildOf(t, files)))
			if err != nil {
				t.Fatalf("waiting for the offline copy: %v", err)
			}

			host.failing.Store(true)
			if err := r.Go(srv.URL + "/index.html?offline"); err != nil {
				t.Errorf("the page doesn't start from its offline copy while the host answers 503: %v", err)
			}
		})
	}
}

func realProgramOffline(t *testing.T, r *rig) {
	s, err := site()
	r.ok(err)
	srv := httptest.NewServer(s)
	t.Cleanup(srv.Close)
	r.ok(r.Go(srv.URL + "/"))
	if _, err := Eval[string](r.Page, fmt.Sprintf(keptBuild, s.Build)); err != nil {
		t.Fatalf("waiting for the offline copy: %v", err)
	}

	srv.CloseClientConnections()
	srv.Close()
	if err := r.Go(srv.URL + "/?offline"); err != nil {
		t.Errorf("the page doesn't start without a network: %v", err)
	}
}

// buildOf returns the name of a version's build, as stated in its page.
func buildOf(t *testing.T, v version) string {
	t.Helper()
	_, rest, _ := strings.Cut(string(v["index.html"]), `data-build="`)
	name, _, ok := strings.Cut(rest, `"`)
	if !ok || name == "" {
		t.Fatal(`index.html names no build, want a data-build="…" attribute with a value`)
	}
	return name
}

func anyContentType(t *testing.T, r *rig) {
	files, _ := twoVersions(t)
	delete(files, "sw.js") // otherwise a cached page would answer instead of the host
	for _, typ := range []string{"application/wasm; charset=utf-8", "Application/WASM", "application/octet-stream"} {
		host := &plainHost{wasm: typ}
		host.now.Store(&files)
		srv := httptest.NewServer(host)
		if err := r.Go(srv.URL + "/"); err != nil {
			t.Errorf("the page doesn't start with the content type %s: %v", typ, err)
		}
		srv.Close()
	}
}

func oldBrowser(t *testing.T, r *rig) {
	// Such a browser refuses to compile WebAssembly under the page's policy.
	added, err := run(r.Page, func(ctx context.Context, tab *chromedp.Target) (pagedomain.ScriptIdentifier, error) {
		res, err := cdp.Call(ctx, tab, pagedomain.AddScriptToEvaluateOnNewDocument, pagedomain.AddScriptToEvaluateOnNewDocumentParams{
			Source: `WebAssembly.Module = function () { throw new WebAssembly.CompileError('blocked by CSP'); }`,
		})
		return res.Identifier, err
	})
	r.ok(err)
	err = r.Go(r.base)
	expect.Contains(t, "the page's error in a browser that refuses to compile WebAssembly", fmt.Sprint(err), "too old", "Chrome or Edge 97, Firefox 79, Safari 16")
	_, err = run(r.Page, func(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
		_, err = cdp.Call(ctx, tab, pagedomain.RemoveScriptToEvaluateOnNewDocument, pagedomain.RemoveScriptToEvaluateOnNewDocumentParams{Identifier: added})
		return v, err
	})
	r.ok(err)
}
