//go:build slow && linux

package browser

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
)

// useModelsAndOpenARun starts a browser, uses the book's models with the mouse and the keyboard, and then opens a paused
// run. The models have no test of their own, because starting a browser takes longer than using them.
func useModelsAndOpenARun(w *window, launch func(*window, string)) {
	ourManual.await(w.t)
	w.mux.HandleFunc("/chapters/{name}", serveProbedChapter)
	launch(w, w.url+"/chapters/lesson-5.html")
	w.fit()
	w.measure()
	useModelsInAWindow(w)
	w.navigate(w.url + "/#" + pausedRun(w.t))
}

// serveProbedChapter serves a file of the manual, with testdata/modelprobe.js in each page.
func serveProbedChapter(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	if name == "modelprobe.js" {
		http.ServeFile(w, r, "testdata/modelprobe.js")
		return
	}
	reply := httptest.NewRecorder()
	ourManual.ServeHTTP(reply, httptest.NewRequest(http.MethodGet, "/manual/"+name, nil))
	data := reply.Body.Bytes()
	if strings.HasSuffix(name, ".html") {
		data = bytes.Replace(data, []byte("default-src 'none';"), []byte("default-src 'none'; connect-src 'self';"), 1)
		data = bytes.Replace(data, []byte("</body>"), []byte(`<script src="modelprobe.js"></script></body>`), 1)
	}
	w.Header().Set("Content-Type", reply.Header().Get("Content-Type"))
	_, _ = w.Write(data)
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
