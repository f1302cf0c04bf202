//go:build slow

package install

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/slow"
	"raftarium/web/gotool"
)

// jobs runs the commands of the installed program, mainly those that build something.
func (r *rig) jobs(module string) {
	r.t.Helper()
	if out := r.raftarium(0, "run", "--for", "1s"); !strings.Contains(out, "digest") {
		r.t.Errorf("run:\n%s", out)
	}
	r.raftarium(0, "hunt", "--seeds", "3")
	alice := r.submission()
	if out := r.raftarium(0, "grade", "--exercise", "01-election", alice); !strings.Contains(out, "alice, 30 of 30 points") {
		r.t.Errorf("grade:\n%s", out)
	}
	handout := r.path("handout")
	r.raftarium(0, "handout", "--with", "1", handout)
	if got := gotool.Name(handout); got != module {
		r.t.Errorf("the handout is the module %q, want %q", got, module)
	}
	r.run(0, handout, "go", "run", "-tags=headless", "./tests/exercises/00-hello", "check")
}

// site writes the page and checks that it holds a program.
func (r *rig) site() {
	r.t.Helper()
	dir := r.path("site")
	r.raftarium(0, "web", "--out", dir, "--url", "https://example.org/raft")
	if _, err := os.Stat(filepath.Join(dir, "manual", "tutorial.html")); err != nil {
		r.t.Errorf("the site lacks the manual: %v", err)
	}
	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	r.ok(err)
	if !strings.Contains(string(page), `<img alt="" src="data:`) {
		r.t.Error("the page has no poster")
	}
	if !strings.Contains(string(page), `"og:image" content="https://example.org/raft/preview.`) {
		r.t.Error("the page has no absolute address of its preview")
	}
	if list, err := filepath.Glob(filepath.Join(dir, "raftarium.*.wasm")); err != nil || len(list) != 1 {
		r.t.Errorf("the site has the programs %v, %v", list, err)
	}
}

// window opens the window of a student's program on a display that does not exist. The program
// builds the window first.
func (r *rig) window() {
	r.t.Helper()
	program := r.path("hello.exe")
	handout := r.path("handout")
	r.run(0, handout, "go", "build", "-o", program, "./tests/exercises/00-hello")
	out := r.runWith(slices.Concat(r.env, r.settings, []string{"DISPLAY=:none"}), 1, handout, program)
	if !strings.Contains(out, "To see the same in a browser") {
		r.t.Errorf("the window:\n%s", out)
	}
}

// These settings are common, and each would break a build for the page or for this machine.
func TestAnInstalledProgramNeedsNoCheckoutAndIgnoresGoSettings(t *testing.T) {
	slow.Test(t, "installs the program and builds with it")
	r := newRig(t)
	clone := r.path("clone")
	r.copy(clone)
	r.run(0, clone, "go", "install", "./cmd/raftarium")
	r.ok(os.RemoveAll(clone))

	r.write(r.path("go.work"), []byte("go 1.20\n\nuse ./elsewhere\n"))
	r.write(r.path("settings"), []byte("GOAMD64=v4\nGOEXPERIMENT=nonsense\nGOFLAGS=-tags=nonsense\nGOWASM=nonsense\nGO111MODULE=off\n"))
	r.settings = []string{
		"GOENV=" + r.path("settings"), "GOFLAGS=-race -mod=vendor", "GOOS=windows", "GOARCH=arm", "CGO_ENABLED=1",
		"GOTOOLCHAIN=go1.21.0", "GOBIN=relative", "GOWORK=",
	}
	r.jobs(gotool.Module())
	if out := r.raftarium(0, "try", r.path("class", "alice"), "01-election", "check"); !strings.Contains(out, "30 of 30 points") {
		t.Errorf("try:\n%s", out)
	}
	r.site()
	r.window()

	// Without modules and without a network, the message contains the reason.
	r.settings = append(r.settings, "GOMODCACHE="+r.path("modules"), "GOPROXY=off")
	for _, args := range [][]string{{"grade", "--exercise", "01-election", r.path("class", "alice")}, {"web", "--no-open", "--addr", "127.0.0.1:0"}} {
		if out := r.raftarium(1, args...); !strings.Contains(out, "could not download a module") {
			t.Errorf("%s without modules:\n%s", args[0], out)
		}
	}
}
