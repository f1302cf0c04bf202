package web

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestAReloadAfterAChangeNeverGetsTheOldPage(t *testing.T) {
	dir := t.TempDir()
	save := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatalf("saving a watched file: %v", err)
		}
	}
	sites := map[string]*Site{"first": testSite(t, "first"), "the second": testSite(t, "second")}
	b := &rebuilder{ctx: t.Context(), notice: rebuildNotice, folders: func(context.Context) []string { return []string{dir} }}
	b.build = func(context.Context) (*Site, error) {
		text, _ := os.ReadFile(filepath.Join(dir, "node.go"))
		if site := sites[string(text)]; site != nil {
			return site, nil
		}
		return nil, errors.New("node.go:1: unexpected " + string(text))
	}
	// The service worker would replace an answer with another status by the old page.
	reload := func(step, want string) {
		t.Helper()
		answer := httptest.NewRecorder()
		b.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/", nil))
		expect.Equal(t, step+": HTTP status", answer.Code, http.StatusOK)
		if !strings.Contains(answer.Body.String(), want) {
			t.Errorf("%s: want %q in the page, got:\n%.1500s", step, want, answer.Body)
		}
		b.builds.Wait()
	}
	const waits = "location.reload()"

	save("node.go", "first")
	b.rebuild()
	save("notes.txt", "no source")
	reload("a reload after saving notes.txt", sites["first"].Build)

	save("node.go", "<script>")
	reload("the first reload after breaking node.go", waits)
	reload("the second reload after breaking node.go", "node.go:1: unexpected &lt;script&gt;")

	save("node.go", "the second")
	reload("the first reload after fixing node.go", waits)
	reload("the second reload after fixing node.go", sites["the second"].Build)

	save("log.go", "a new file")
	reload("the first reload after adding log.go", waits)
	reload("the second reload after adding log.go", sites["the second"].Build)
}

func TestEachReloadOfAnErrorBuildsAgain(t *testing.T) {
	site := testSite(t, "cured")
	builds := 0
	b := &rebuilder{ctx: t.Context(), notice: rebuildNotice, folders: func(context.Context) []string { return nil }}
	b.build = func(context.Context) (*Site, error) {
		builds++
		if builds < 3 { // the cure is in no watched file
			return nil, fmt.Errorf("error of build %d", builds)
		}
		return site, nil
	}

	b.rebuild()
	const waits = "location.reload()"
	for i, want := range []string{"error of build 1", waits, "error of build 2", waits, site.Build, site.Build} {
		answer := httptest.NewRecorder()
		b.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/", nil))
		b.builds.Wait()
		if !strings.Contains(answer.Body.String(), want) {
			t.Fatalf("reload %d (builds so far: %d; the first two fail): want %q in the page, got:\n%.1500s", i+1, builds, want, answer.Body)
		}
	}
}

func TestTheWatchedFoldersAreThoseOfTheProgram(t *testing.T) {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatalf("resolving the temporary folder: %v", err)
	}
	for name, text := range map[string]string{
		"go.mod":         "module mine\n",
		"main.go":        "package main\nimport (_ \"fmt\"; _ \"mine/log\")\nfunc main() { does not compile",
		"log/log.go":     "package log\n",
		"other/other.go": "package other\n",
	} {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(text), 0o666)); err != nil {
			t.Fatalf("writing the test module: %v", err)
		}
	}
	got := Options{Dir: dir, Package: "mine"}.sourceFolders(t.Context())
	if want := []string{filepath.Join(dir, "log"), dir}; !slices.Equal(got, want) {
		t.Errorf("got the watched folders %q, want %q: the main package and its import within the module", got, want)
	}
}
