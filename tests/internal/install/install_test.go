//go:build platforms

package install

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
)

// window opens the window of a student's program on a display that does not exist. The program
// builds the window first.
func (r *rig) window() {
	r.t.Helper()
	program := r.path("hello.exe")
	handout := r.path("handout")
	r.run(0, handout, "go", "build", "-o", program, "./tests/exercises/00-hello")
	out := r.runWith(slices.Concat(r.env, r.settings, []string{"DISPLAY=:none"}), 1, handout, program)
	expect.Contains(r.t, "the exercise's output without a display", out, "To see the same in a browser")
}

// trimPaths makes every go command use -trimpath, although the program drops that from GOFLAGS. Otherwise grade would
// compile our code once more, in the folder where the program has unpacked it. Windows ignores the script.
func (r *rig) trimPaths() {
	r.t.Helper()
	tool, err := exec.LookPath("go")
	r.ok("finding the go command", err)
	script := r.path("tools", "go")
	r.write(script, []byte("#!/bin/sh\nGOFLAGS=\"$GOFLAGS -trimpath\" exec \"$REAL_GO\" \"$@\"\n"))
	r.ok("making the script executable", os.Chmod(script, 0o755))
	r.set("REAL_GO="+tool, "PATH="+r.path("tools")+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// These settings are common, and each would break a build for the page or for this machine.
func TestAnInstalledProgramNeedsNoCheckoutAndIgnoresGoSettings(t *testing.T) {
	r := newRig(t)
	// With these settings, the clone and the handout share their compiled packages with other tests, and link faster.
	r.set("GOFLAGS=-trimpath -ldflags=-w", "CGO_ENABLED=0")
	r.trimPaths()
	clone := r.path("clone")
	r.copy(clone)
	r.run(0, clone, "go", "install", "./cmd/raftarium")
	r.ok("deleting the checkout after go install", os.RemoveAll(clone))

	r.write(r.path("go.work"), []byte("go 1.20\n\nuse ./elsewhere\n"))
	r.write(r.path("settings"), []byte("GOAMD64=v4\nGOEXPERIMENT=nonsense\nGOFLAGS=-tags=nonsense\nGOWASM=nonsense\nGO111MODULE=off\n"))
	r.settings = []string{
		"GOENV=" + r.path("settings"), "GOFLAGS=-race -mod=vendor", "GOOS=windows", "GOARCH=arm", "CGO_ENABLED=1",
		"GOTOOLCHAIN=go1.21.0", "GOBIN=relative", "GOWORK=",
	}
	r.jobs(gotool.Module())
	if page := r.get(r.servePage() + "manual/tutorial.html"); !strings.Contains(string(page), "<h1") {
		t.Errorf("want an <h1> heading in the served manual/tutorial.html, got:\n%s", page)
	}
	r.window()

	// Without modules and without a network, the message contains the reason.
	r.settings = append(r.settings, "GOMODCACHE="+r.path("modules"), "GOPROXY=off")
	for _, args := range [][]string{{"grade", "--exercise", "01-election", r.path("class", "alice")}, {"web", "--no-open", "--addr", "127.0.0.1:0"}} {
		expect.Contains(t, "the output of raftarium "+args[0]+" with an empty module cache and GOPROXY=off", r.raftarium(1, args...), "could not download a module")
	}
}
