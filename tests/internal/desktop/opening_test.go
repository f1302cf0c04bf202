//go:build slow

package desktop

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

// writeScript puts a shell script into a folder for the PATH.
func writeScript(t *testing.T, dir, name, body string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+body+"\n"), 0o700); err != nil {
		t.Fatalf("writing the fake %s: %v", name, err)
	}
}

// showing waits until any node has the text.
func (w *window) showing(text string) {
	w.t.Helper()
	w.node("the text "+text, func(n node) bool { return strings.Contains(n.Label+" "+n.Value, text) })
}

func (w *window) title() string { return strings.TrimSpace(w.xdotool("getwindowname", w.id)) }

func TestTheWindowOpensEachKindOfAddress(t *testing.T) {
	t.Parallel()
	canShow(t)
	const page = "https://example.invalid/raft/#"
	const scenario = "servers 3\nseed 77\nat 400ms crash s2\n"
	worked := link.Start{Scenario: scenario, At: time.Second, Reload: link.Reload{Changes: 1, Base: "servers 3\nseed 77\n"}}
	showing := func(text string) func(*window) { return func(w *window) { w.showing(text) } }
	reaches := func(seed uint64, seconds float64) func(*window) {
		return func(w *window) {
			w.until("the link's seed and time", func(s state) bool { return s.Seed == seed && s.Time >= seconds })
		}
	}

	for _, c := range []struct {
		name, fragment string
		opened         func(*window)
	}{
		{"a packed scenario", link.Start{Scenario: scenario, At: time.Minute}.Encode(), reaches(77, 60)},
		{"a written scenario", "s=seed%2078&at=60s", reaches(78, 60)},
		{"a time", "at=60s", reaches(42, 60)},
		{"work in progress", worked.Encode(), reaches(77, 1)},
		{"a history", link.Start{History: "C1: |-Wx1-|  |--Rx2--|\nC2:    |-Wx2-|\n"}.Encode(), showing("inearizable")},
		{"a short name", "lesson-1", showing("These four servers need a leader")},
		{"a stop", "open=lesson-1&step=2", showing("S1 won")},
		{"a demonstration", "open=without-session-table", showing("session-table")},
		{"a case", "open=case-3", showing("Case 3")},
		{"a view", "view=space-time", func(w *window) { w.byID("plot") }},
		{"an explanation", "open=figure-8&at=1s&about=entry:1", showing("Explanation of entry 1")},
		{"a presentation", "open=lesson-1&present=1", showing("These four servers need a leader")},
		{"an embed", "open=lesson-1&step=2&embed=1&play=0", showing("S1 won")},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.opened(launch(t, build(t, command), page+c.fragment))
		})
	}
}

func TestARunSurvivesSharingAndClosing(t *testing.T) {
	t.Parallel()
	canShow(t)
	home, bin := t.TempDir(), t.TempDir()
	clipboard := filepath.Join(bin, "clipboard")
	writeScript(t, bin, "xclip", `case "$1" in -in) cat >"`+clipboard+`" ;; *) cat "`+clipboard+`" ;; esac`)
	env := []string{"PATH=" + bin + string(os.PathListSeparator) + os.Getenv("PATH")}

	w := launchIn(t, home, home, env, build(t, command), "--at", "1s")
	shared := w.until("the run is paused at 1 s", func(s state) bool { return !s.Playing && s.Time == 1 })
	w.key("equal")
	w.showing("Copied the link")
	w.key("n")
	w.until("N starts a run with another seed", func(s state) bool { return s.Seed != shared.Seed })
	w.key("ctrl+v")
	w.until("the pasted link opens its run", func(s state) bool { return s.Digest == shared.Digest })

	w.key("2")
	w.key("c")
	crashed := func(s state) bool { return !s.Servers[1].Up }
	w.until("S2 is down", crashed)
	w.ok("closing the window", w.command.Process.Signal(syscall.SIGTERM))
	w.ok("the program's end", w.ended())
	w.ok("removing the old state", os.Remove(w.file))

	w = launchIn(t, home, home, env, build(t, command))
	w.press("continue")
	w.until("S2 is down in the continued run", crashed)
}

func TestTheWindowServesTheBookWithoutGo(t *testing.T) {
	t.Parallel()
	canShow(t)
	home, bin := t.TempDir(), t.TempDir()
	opened := filepath.Join(bin, "opened")
	writeScript(t, bin, "xdg-open", `echo "$1" >"`+opened+`"`)
	w := launchIn(t, home, home, []string{"PATH=" + bin}, build(t, command), "lesson-1")
	expect.Equal(t, "the window's title", w.title(), "Majorities · raftarium")

	w.press("menu/program")
	w.press(w.saying("menu/", "Read the book"))
	book := ""
	w.until("the browser is started", func(state) bool {
		text, _ := os.ReadFile(opened)
		book = strings.TrimSpace(string(text))
		return strings.HasSuffix(book, "/manual/book.html")
	})
	get := func(url string) string {
		response, err := http.Get(url)
		w.ok("requesting "+url, err)
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		return string(body)
	}
	expect.Contains(t, "the book", get(book), `href="lesson-1.html`)

	notice := ""
	w.until("the link to a live run is answered", func(state) bool {
		notice = get(strings.TrimSuffix(book, "manual/book.html") + "index.html")
		return !strings.Contains(notice, "Preparing the visualizer")
	})
	expect.Contains(t, "the page without Go", notice, "needs the Go toolchain", "paste it")
}
