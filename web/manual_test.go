package web

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

func TestAManualIsWrittenReplacedAndServed(t *testing.T) {
	site, err := assemble(parts{wasm: []byte("wasm"), exec: []byte("exec")}, Quick.compress)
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
