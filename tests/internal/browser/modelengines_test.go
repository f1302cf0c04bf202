//go:build slow && linux

package browser

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestModelsTakeMouseAndKeysInFirefoxAndWebKit(t *testing.T) {
	require(t, "xvfb", "Xvfb")
	manual := serveManual(t, buildCommand(t))
	for name, launch := range map[string]func(*window, string){"Firefox": launchFirefox, "WebKit": launchWebKit} {
		t.Run(name, func(t *testing.T) {
			w := newWindow(t)
			w.mux.Handle("/chapters/{name}", probedChapters(manual))
			launch(w, w.url+"/chapters/lesson-5.html")
			w.fit()
			w.measure()
			useModelsInAWindow(w)
		})
	}
}

// probedChapters serves the files of a manual, with testdata/modelprobe.js in each page.
func probedChapters(manual string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		name := r.PathValue("name")
		if name == "modelprobe.js" {
			http.ServeFile(w, r, "testdata/modelprobe.js")
			return
		}
		reply, err := http.Get(manual + name)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer reply.Body.Close()
		data, _ := io.ReadAll(reply.Body) // a part of a file fails the test anyway
		if strings.HasSuffix(name, ".html") {
			data = bytes.Replace(data, []byte("default-src 'none';"), []byte("default-src 'none'; connect-src 'self';"), 1)
			data = bytes.Replace(data, []byte("</body>"), []byte(`<script src="modelprobe.js"></script></body>`), 1)
		}
		w.Header().Set("Content-Type", reply.Header.Get("Content-Type"))
		_, _ = w.Write(data)
	}
}

func useModelsInAWindow(w *window) {
	untilPositionAfter := func(action, want string) {
		w.t.Helper()
		w.until("the model's data-position is `"+want+"` after "+action, func(r report) bool { return r.node("model").Label == want })
	}
	w.pointAt("grip[1]")
	w.xdotool("mousedown", "1")
	w.pointAt("index[6]") // half a column from each end of that entry
	w.xdotool("mousemove_relative", "--", "-20", "0", "mouseup", "1")
	untilPositionAfter("dragging grip 1 to the end of entry 5", "0 5 5")
	w.until("the announcement “You did it.” after the drag", func(r report) bool { return r.announced("You did it.") })

	w.click("cell[3 3]")
	untilPositionAfter("a click on cell[3 3]", "0 5 3")
	w.click("rule1")
	untilPositionAfter("switching to Raft's rule", "1 5 3")
	w.xdotool("key", "Tab", "Left", "Tab", "End")
	untilPositionAfter("Left on grip 1 and End on grip 2", "1 4 6")

	w.navigate(w.url + "/chapters/intro.html")
	untilPositionAfter("opening the introduction", "1 1 1 1 1 1 1 0")
	w.click("power[1]")
	untilPositionAfter("crashing S1", "0 1 1 1 1 1 2 0")
}
