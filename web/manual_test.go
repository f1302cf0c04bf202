package web

import (
	"errors"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAManualIsWrittenReplacedAndServed(t *testing.T) {
	site, err := assemble(parts{wasm: []byte("wasm"), exec: []byte("exec")}, Fastest.compress)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, name := range []string{"old.html", "index.html"} {
		if site, err = site.WithManual(map[string][]byte{name: []byte("text")}); err != nil {
			t.Fatal(err)
		}
		if err := site.Write(dir); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "manual", "old.html")); err == nil {
		t.Error("a page of the former manual remains")
	}

	if site, err = Load(os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	for target, want := range map[string]int{"/manual": 302, "/manual/": 200, "/manual/index.html": 200, "/manual/old.html": 404} {
		w := httptest.NewRecorder()
		site.ServeHTTP(w, httptest.NewRequest("GET", target, nil))
		if w.Code != want {
			t.Errorf("%s has the status %d, want %d", target, w.Code, want)
		}
	}
}

func TestAManualOnDemandKeepsNoPage(t *testing.T) {
	site, err := assemble(parts{wasm: []byte("wasm"), exec: []byte("exec")}, Fastest.compress)
	if err != nil {
		t.Fatal(err)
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
		t.Fatal(err)
	}
	for range 2 {
		if err := site.Write(dir); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "manual", "b.html.gz")); err != nil {
		t.Errorf("after a second write: %v", err)
	}

	w := httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest("GET", "/manual/a.html", nil))
	if kept := site.Find("manual/a.html").Data; w.Body.String() != text || kept != nil {
		t.Errorf("the site serves %q and keeps %q, want the text and nothing", w.Body, kept)
	}

	failure = errors.New("no such stop")
	w = httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest("GET", "/manual/a.html", nil))
	if err := site.Write(dir); w.Code != 500 || !errors.Is(err, failure) {
		t.Errorf("a page that fails has the status %d and the error %v, want 500 and %v", w.Code, err, failure)
	}
}
