package main

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// module is the path of this module, which a copy may change.
var module = gotool.Module()

// dependencies returns the packages that a build of this command links. env selects the build. The
// default is js/wasm.
func dependencies(t *testing.T, tags string, env ...string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", "-tags="+tags, ".")
	cmd.Env = append(append(os.Environ(), "GOOS=js", "GOARCH=wasm"), env...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list -deps with the tags %q and the environment %q: %v", tags, env, err)
	}
	return strings.Fields(string(out))
}

// Ebitengine panics under Node.js as soon as it is linked.
func TestTheHeadlessBuildForNodeLinksNoEbitengineServerOrGrader(t *testing.T) {
	deps := dependencies(t, "")
	for _, p := range deps {
		if strings.Contains(p, "ebiten") || strings.HasPrefix(p, module+"/viz") {
			t.Errorf("the js/wasm build links %s, want no GUI package, because Ebitengine panics under Node.js", p)
		}
	}
	for _, p := range []string{"net/http", module + "/web", module + "/cmd/raftarium/internal/grade"} {
		if slices.Contains(deps, p) {
			t.Errorf("the headless build links %s, want it left out, because it only slows the start under Node.js", p)
		}
	}
	expect.Contains(t, "the linked packages", strings.Join(deps, " "), module+"/raft/core", "cobra")
}

// A server for grading or hunting does not need the interface.
func TestTheHeadlessBuildLinksNoInterface(t *testing.T) {
	deps := dependencies(t, "headless", "GOOS=linux", "GOARCH=amd64")
	for _, p := range deps {
		if strings.Contains(p, "ebiten") || strings.HasPrefix(p, module+"/viz") {
			t.Errorf("the headless build links %s, want no GUI package (viz or Ebitengine)", p)
		}
	}
	expect.Contains(t, "the linked packages", strings.Join(deps, " "), module+"/raft/core", module+"/web")
}

// Every visitor would have to download packages that the page does not need.
func TestThePageLinksNoCommandLineAndNoServer(t *testing.T) {
	deps := dependencies(t, "viz")
	for _, p := range deps {
		switch p {
		case "net/http", "html/template", "testing", module + "/web", "github.com/spf13/cobra", "github.com/spf13/pflag", "github.com/andybalholm/brotli":
			t.Errorf("the page links %s, want it left out to keep the download small", p)
		}
	}
	expect.Contains(t, "the linked packages", strings.Join(deps, " "), module+"/viz/app")
}

// Students build these programs often, and `raftarium grade` builds them for each student. Linking
// the interface would take twice as long, so the window is built only when it is opened.
func TestExercisesLinkTheInterfaceOnlyWithTheWindowTag(t *testing.T) {
	slow.Test(t, "lists the packages of four builds")
	for tags, window := range map[string]bool{"": false, "headless": false, "headless,noweb": false, "window": true} {
		cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", "-tags="+tags, module+"/tests/exercises/01-election", module+"/tests/exercises/06-service")
		cmd.Env = append(os.Environ(), "GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0")
		cmd.Stderr = os.Stderr
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("go list -deps with the tags %q: %v", tags, err)
		}
		deps := strings.Fields(string(out))
		if !slices.Contains(deps, module+"/tests/exercises/lab") {
			t.Errorf("with tags %q, want tests/exercises/lab among the linked packages, got %q", tags, deps)
		}
		if got := slices.ContainsFunc(deps, func(p string) bool { return strings.Contains(p, "ebiten") || strings.HasPrefix(p, module+"/viz") }); got != window {
			t.Errorf("with tags %q, the exercises link the GUI (viz or Ebitengine): got %t, want %t", tags, got, window)
		}
		if got, want := slices.Contains(deps, "net/http"), !strings.Contains(tags, "noweb"); got != want {
			t.Errorf("with tags %q, the exercises link net/http: got %t, want %t (only noweb omits it)", tags, got, want)
		}
	}
}
