//go:build !js

package main

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/host/webstart"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/usercache"
)

func TestMistakesAreReportedBeforeTheBuild(t *testing.T) {
	taken, err := webstart.Listen(t.Context(), "127.0.0.1:0")
	if err != nil {
		t.Fatalf("occupying a port: %v", err)
	}
	defer taken.Close()
	usercache.Replace(t)
	t.Setenv("PATH", t.TempDir()) // so the build fails at once

	for _, c := range []struct {
		args   string
		status int
		want   string
		builds bool
	}{
		{"--help", 0, "go run ./cmd/raftarium --help", false},
		{"split.txt", statusMisuse, `found "split.txt"`, false},
		{"--port 1", statusMisuse, "--addr ADDRESS", false},
		{"--addr 127.0.0.1:many", statusMisuse, "127.0.0.1:many", false},
		{"--addr " + taken.Addr().String(), statusFailed, "in use", false},
		{"--addr 127.0.0.1:0", statusFailed, "https://go.dev/dl", true},
	} {
		var out strings.Builder
		status := run(t.Context(), strings.Fields(c.args), &out, &out)
		expect.Equal(t, "the exit status of demo "+c.args, status, c.status)
		expect.Contains(t, "the output of demo "+c.args, out.String(), c.want)
		if builds := strings.HasPrefix(out.String(), "building the page"); builds != c.builds {
			t.Errorf("demo %s starts the build: got %t, want %t; its output:\n%s", c.args, builds, c.builds, &out)
		}
	}
}

// dependencies returns the packages that a program links, without the path of this module.
func dependencies(t *testing.T, program string) (ours, others []string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-deps", "-tags="+serverTags, program)
	cmd.Dir = "../.."
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list -deps %s: %v", program, err)
	}
	for p := range strings.FieldsSeq(string(out)) {
		if own, found := strings.CutPrefix(p, gotool.Module()+"/"); found {
			ours = append(ours, own)
		} else {
			others = append(others, p)
		}
	}
	return ours, others
}

// The user sees nothing until the starter is compiled.
func TestTheDemoLauncherLinksNoSlowPackages(t *testing.T) {
	ours, others := dependencies(t, "./cmd/demo")
	if want := []string{"internal/host/fileutil", "internal/host/gotool", "internal/host/privatedir", "internal/host/webstart", "cmd/demo"}; !slices.Equal(ours, want) {
		t.Errorf("the launcher links %q, want only %q, because the user sees nothing until it's compiled", ours, want)
	}
	large := regexp.MustCompile(`^(net/http|crypto|html|text/template|encoding/json|compress|github\.com)`)
	for _, p := range others {
		if large.MatchString(p) {
			t.Errorf("the launcher links %s, want no package that is slow to compile", p)
		}
	}
}

// The first start is quick only if it compiles nothing of the simulation or the interface natively.
func TestTheServerLinksOnlyThePageAndTheManual(t *testing.T) {
	allowed := []string{ // with the small packages that the list of scenarios needs
		"cmd/demo/internal/server", "cmd/internal/site/manual", "cmd/internal/article", "cmd/internal/site/marked",
		"internal/host/fileutil", "internal/host/gotool", "internal/host/privatedir", "internal/host/webstart",
		"internal/format/link", "internal/teach/glossary", "internal/teach/scenarios", "docs/scenarios",
		"internal/plaintext", "internal/words", "raft", "kv", "kv/internal/varint",
	}
	ours, others := dependencies(t, serverPackage)
	if slices.Contains(others, "github.com/andybalholm/brotli") {
		t.Error("the server links the Brotli encoder, want it left out for a quick first start")
	}
	for _, p := range ours {
		if !strings.HasPrefix(p, "web") && !slices.Contains(allowed, p) {
			t.Errorf("the server links %s, which slows the first start; want only the web packages and %q", p, allowed)
		}
	}
}

func get(t *testing.T, address string) string {
	t.Helper()
	res, err := http.Get(address)
	if err != nil {
		t.Fatalf("requesting a page: %v", err)
	}
	defer res.Body.Close()
	page, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatalf("reading %s: %v", address, err)
	}
	return string(page)
}

// encodingOf returns the encoding in which a browser gets a file.
func encodingOf(t *testing.T, address string) string {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodHead, address, nil)
	if err != nil {
		t.Fatalf("making a HEAD request: %v", err)
	}
	req.Header.Set("Accept-Encoding", "gzip, deflate, br")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatalf("requesting a file's headers: %v", err)
	}
	defer res.Body.Close()
	return res.Header.Get("Content-Encoding")
}

func TestDemoServesThePageAndTheBookUntilItIsInterrupted(t *testing.T) {
	slow.Test(t, "builds the page")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	printed, stdout := io.Pipe()
	status := make(chan int, 1)
	go func() {
		defer stdout.Close()
		status <- run(ctx, []string{"--no-open", "--addr", "127.0.0.1:0"}, stdout, t.Output())
	}()
	line, _ := bufio.NewReader(printed).ReadString('\n')
	go io.Copy(io.Discard, printed) // the demo would block on its next line
	address := regexp.MustCompile(`http://\S+`).FindString(line)
	if address == "" {
		t.Fatalf("the demo's first line is %q, want its address in it", line)
	}

	page := get(t, address)
	program := regexp.MustCompile(`raftarium\.\w+\.wasm`).FindString(page)
	if program == "" {
		t.Fatalf("the page names no WebAssembly, want raftarium.HASH.wasm in:\n%s", page)
	}
	if got := encodingOf(t, address+program); got != "gzip" {
		t.Errorf("a browser gets the WebAssembly in the encoding %q, want gzip", got)
	}
	chapter := get(t, address+"manual/lesson-6.html")
	for strings.Contains(chapter, "<h1>Drawing the figures") { // each request waits for a while
		chapter = get(t, address+"manual/lesson-6.html")
	}
	expect.Contains(t, "chapter 6", chapter, "<figure")

	interrupt()
	if got := <-status; got != 0 {
		t.Errorf("the demo exits with status %d after the interrupt, want 0", got)
	}
	if res, err := http.Get(address); err == nil {
		res.Body.Close()
		t.Error("the server still answers after the interrupt, want a refused connection")
	}
}
