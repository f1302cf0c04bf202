//go:build slow && linux

package browser

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestFirefoxSharesARunAndGoesBackFromALesson(t *testing.T) {
	t.Parallel()
	w := newWindow(t)
	useModelsAndOpenARun(w, launchFirefox)
	fireShareAndReopen(w)
	openLessonAndGoBack(w)
}

// launchFirefox starts Firefox with privacy.resistFingerprinting, which limits the size of a texture.
func launchFirefox(w *window, address string) {
	program := require(w.t, "firefox-esr", "firefox-esr", "firefox")
	settings, err := os.ReadFile("testdata/user.js")
	w.ok(err)
	proxy, err := url.Parse(w.url)
	w.ok(err)
	settings = append(settings, "user_pref('network.proxy.type', 1);\n"...)
	for _, scheme := range []string{"http", "ssl"} {
		settings = fmt.Appendf(settings, "user_pref('network.proxy.%s', %q);\n", scheme, proxy.Hostname())
		settings = fmt.Appendf(settings, "user_pref('network.proxy.%s_port', %s);\n", scheme, proxy.Port())
	}
	profile := filepath.Join(w.home, "profile")
	w.ok(os.Mkdir(profile, 0o700))
	w.ok(os.WriteFile(filepath.Join(profile, "user.js"), settings, 0o600))
	// Only with the first variable does Firefox obey the setting that ends its remote settings.
	w.env = append(w.env, "MOZ_DISABLE_NONLOCAL_CONNECTIONS=1", "MOZ_CRASHREPORTER_DISABLE=1")
	w.launch(program, "--no-remote", "--profile", profile, address)
}

// openLessonAndGoBack leaves a paused run for a lesson, and presses the browser's Back and Forward.
func openLessonAndGoBack(w *window) {
	before := w.until("a paused run", func(r report) bool { return !r.State.Playing }).State
	inLesson := func(r report) bool { return r.node("stops/free").ID != "" }
	w.click("button/library")
	w.until("the library", func(r report) bool { return r.node("course/intro").ID != "" })
	w.click("course/intro")
	w.until("the lesson, with open=intro in the address", func(r report) bool { return inLesson(r) && strings.Contains(r.Hash, "open=intro") })

	w.xdotool("key", "alt+Left")
	w.until("Back returns to the run before the lesson", func(r report) bool { return r.Page == "?shared" && r.State.Digest == before.Digest })
	w.xdotool("key", "alt+Right")
	w.until("Forward returns to the lesson", inLesson)
}

// launchWebKit starts MiniBrowser, which comes with WebKitGTK and has the engine of Safari.
func launchWebKit(w *window, address string) {
	programs, err := filepath.Glob("/usr/lib/*/webkit2gtk-4.1/MiniBrowser")
	w.ok(err)
	program := require(w.t, "libwebkit2gtk-4.1-0", programs...)
	// Optimising the program takes longer than the test.
	w.env = append(w.env, "JSC_useOMGJIT=0")
	w.launch(program, address)
}

func TestWebKitSharesARunAndOpensTheFileDialog(t *testing.T) {
	t.Parallel()
	w := newWindow(t)
	useModelsAndOpenARun(w, launchWebKit)
	fireShareAndReopen(w)

	// WebKit also restricts the file dialog. It allows it for some seconds after a key, which a busy
	// machine may miss, so the test repeats the key.
	w.until("the key < opens the file dialog", func(report) bool {
		w.xdotool("key", "less")
		return w.search("Select File") != ""
	})
}

// pausedRun returns the address of a moment in a quiet run. The page opens it paused, and then has
// little to draw.
func pausedRun(t *testing.T) string {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(quiet), "the run")
	if err != nil {
		t.Fatalf("parsing the quiet scenario: %v", err)
	}
	s, err := cluster.Open(ourCode(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the quiet scenario: %v", err)
	}
	for range 100 {
		s.Step()
	}
	return link.Start{Scenario: quiet, At: s.Now().Duration(), Events: uint64(s.Events())}.Encode()
}

func fireShareAndReopen(w *window) {
	w.click("button/fire")
	w.until("Fire resumes the run and makes C1 busy", func(r report) bool { return r.State.Clients[0].Busy && r.State.Playing })
	w.click("button/play") // Fire has resumed time
	fired := w.until("a click on Pause pauses the run", func(r report) bool { return !r.State.Playing }).State

	address := share(w)
	w.navigate(strings.Replace(address, "#", "?shared#", 1))
	reopened := w.until("the shared link opens", func(r report) bool { return r.Page == "?shared" && r.Ready }).State
	w.t.Logf("reopened the shared link %s", address)
	expect.Equal(w.t, "the reopened run's time in seconds", reopened.Time, fired.Time)
	expect.Equal(w.t, "the reopened run's digest, which must equal the shared run's", reopened.Digest, fired.Digest)
	expect.Equal(w.t, "C1 is busy in the reopened run", reopened.Clients[0].Busy, fired.Clients[0].Busy)
}

// shareAttempts is the number of clicks on Share after which a refused copy fails the test. WebKit
// allows a copy for one second after a click, and a frame can take longer on a busy machine.
const shareAttempts = 20

// share clicks Share and returns the link on the clipboard.
func share(w *window) string {
	w.t.Helper()
	const copied = "Copied the link"
	refused := func(r report) bool { return r.node("dialog").Label == "The link was not copied" }
	for range shareAttempts {
		w.click("button/link")
		r := w.until("the page says whether the link was copied", func(r report) bool { return r.announced(copied) || refused(r) })
		if r.announced(copied) {
			var address string
			w.until("the link on the clipboard, as the page says", func(report) bool {
				address = w.clipboard()
				return strings.HasPrefix(address, w.url)
			})
			return address
		}
		w.t.Log("the browser refused the copy")
		w.click("dialog/close")
		w.until("the dialog about the refused copy closes", func(r report) bool { return !refused(r) })
	}
	w.t.Fatalf("the browser refused %d copies of the link, want one to succeed", shareAttempts)
	return ""
}
