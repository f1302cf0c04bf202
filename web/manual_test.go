package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"raftarium/internal/host/webstart"
	"raftarium/internal/testutil/expect"
)

// manualWith returns a manual of one file.
func manualWith(name, text string) map[string]func() ([]byte, error) {
	return map[string]func() ([]byte, error){name: func() ([]byte, error) { return []byte(text), nil }}
}

func TestAManualIsWrittenReplacedAndServed(t *testing.T) {
	site, err := assemble(parts{wasm: []byte("wasm"), exec: []byte("exec")}, Fastest.compress)
	if err != nil {
		t.Fatalf("assembling the site: %v", err)
	}
	dir := t.TempDir()
	for _, name := range []string{"old.html", "index.html"} {
		if site, err = site.WithManualOnDemand(manualWith(name, "text")); err != nil {
			t.Fatalf("adding a manual with %s: %v", name, err)
		}
		if err := site.Write(dir); err != nil {
			t.Fatalf("writing the site with manual/%s: %v", name, err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "manual", "old.html")); err == nil {
		t.Error("manual/old.html still exists, want it removed with the former manual")
	}

	written, _, err := readManifest(os.DirFS(dir), manifestName)
	if err != nil {
		t.Fatalf("reading the written manifest: %v", err)
	}
	var listed []string
	for _, f := range written.Files {
		if inManual(f.Name) {
			listed = append(listed, f.Name)
		}
	}
	expect.DeepEqual(t, "the manual's files in the manifest", listed, []string{"manual/index.html"})
	if text, err := os.ReadFile(filepath.Join(dir, "manual", "index.html")); string(text) != "text" {
		t.Errorf("manual/index.html holds %q (error %v), want %q", text, err, "text")
	}
	loaded, err := Load(os.DirFS(dir))
	if err != nil {
		t.Fatalf("loading the written site: %v", err)
	}
	expect.Len(t, "the loaded files, which exclude the manual", loaded.Files, len(written.Files)-len(listed))

	for target, want := range map[string]int{"/manual": 302, "/manual/": 200, "/manual/index.html": 200, "/manual/old.html": 404} {
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequest("GET", target, nil))
		if w.Code != want {
			t.Errorf("after index.html replaced old.html, GET %s: status %d, want %d", target, w.Code, want)
		}
	}
}

func TestAnOnDemandManualKeepsNoPageInMemory(t *testing.T) {
	site, err := assemble(parts{wasm: []byte("wasm"), exec: []byte("exec")}, Fastest.compress)
	if err != nil {
		t.Fatalf("assembling the site: %v", err)
	}
	dir := t.TempDir()
	var failure error
	text := strings.Repeat("text ", 100)
	site, err = site.WithManualOnDemand(map[string]func() ([]byte, error){
		"a.html": func() ([]byte, error) { return []byte(text), failure },
		"b.html": func() ([]byte, error) {
			_, err := os.Stat(filepath.Join(dir, "manual", "a.html")) // the page before is already written
			return []byte(text), err
		},
	})
	if err != nil {
		t.Fatalf("adding the on-demand manual: %v", err)
	}
	for i := range 2 {
		if err := site.Write(dir); err != nil {
			t.Fatalf("write %d of the site: %v", i+1, err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "manual", "b.html.gz")); err != nil {
		t.Errorf("after a second write: %v, want b.html.gz to exist", err)
	}

	w := httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest("GET", "/manual/a.html", nil))
	expect.Equal(t, "the served a.html", w.Body.String(), text)
	expect.DeepEqual(t, "the bytes of a.html still in memory after serving it", site.Find("manual/a.html").Data, nil)

	failure = errors.New("no such stop")
	w = httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest("GET", "/manual/a.html", nil))
	expect.Equal(t, "the HTTP status of a page whose generator fails", w.Code, 500)
	if err := site.Write(dir); !errors.Is(err, failure) {
		t.Errorf("Write with a page that fails returned %v, want %v", err, failure)
	}
}

func TestAManualIsServedBeforeItsPageIsBuilt(t *testing.T) {
	ln, err := webstart.Listen(t.Context(), "127.0.0.1:0")
	if err != nil {
		t.Fatalf("listening: %v", err)
	}
	url, _ := Addresses(ln)
	get := func(name string) string {
		response, err := http.Get(url + name)
		if err != nil {
			t.Fatalf("requesting %q: %v", name, err)
		}
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		return string(body)
	}
	// afterBuild follows the notice's reloads.
	afterBuild := func() (page string) {
		for page = get(""); strings.Contains(page, "Preparing the visualizer"); {
			page = get("")
		}
		return page
	}

	site := testSite(t, "\x00asm")
	var builds atomic.Int32
	build := func(context.Context) (*Site, error) {
		if builds.Add(1) == 1 {
			return nil, errors.New("<no> toolchain")
		}
		return site, nil
	}
	manual := map[string]func() ([]byte, error){"book.html": func() ([]byte, error) { return []byte("the book"), nil }}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- ServeManual(ctx, ln, manual, build) }()

	expect.Equal(t, "the book", get("manual/book.html"), "the book")
	expect.Equal(t, "builds before any link to a run", builds.Load(), 0)
	expect.Contains(t, "the page after a failed build", afterBuild(), "&lt;no&gt; toolchain", "paste it")
	expect.Contains(t, "the page after a reload", afterBuild(), `data-manual="manual/"`)
	expect.Equal(t, "the book after the build", get("manual/book.html"), "the book")
	stop()
	expect.Equal(t, "the server's error", <-ended, nil)
}
