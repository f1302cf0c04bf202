//go:build !js

package main

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/slow"
	"raftarium/web"
	"raftarium/web/gotool"
)

func TestMistakesAreReportedBeforeTheBuild(t *testing.T) {
	taken, err := web.Listen(t.Context(), "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	build := func(context.Context, io.Writer) (*web.Site, error) { return nil, errors.New("the build has begun") }
	for _, c := range []struct {
		args   string
		status int
		want   string
	}{
		{"--help", 0, "go run ./cmd/raftarium --help"},
		{"split.txt", statusMisuse, `found "split.txt"`},
		{"--port 1", statusMisuse, "--addr ADDRESS"},
		{"--addr 127.0.0.1:many", statusMisuse, "127.0.0.1:many"},
		{"--addr " + taken.Addr().String(), statusFailed, "in use"},
		{"--addr 127.0.0.1:0", statusFailed, "the build has begun"},
	} {
		var out strings.Builder
		status := run(t.Context(), strings.Fields(c.args), build, &out, &out)
		if status != c.status || !strings.Contains(out.String(), c.want) {
			t.Errorf("demo %s: status %d, want %d and %q in:\n%s", c.args, status, c.status, c.want, &out)
		}
	}
}

// The first start is quick only if it compiles nothing of the simulation or the interface natively.
func TestDemoLinksOnlyThePageAndTheManual(t *testing.T) {
	manual := []string{ // with the small packages that the list of scenarios needs
		"cmd/internal/manual", "cmd/internal/article",
		"docs/scenarios", "netsim/cluster/script/plain", "netsim/cluster/internal/words", "raft", "kv", "kv/internal/varint",
	}
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	for p := range strings.FieldsSeq(string(out)) {
		own, ours := strings.CutPrefix(p, gotool.Module()+"/")
		if ours && own != "cmd/demo" && !strings.HasPrefix(own, "web") && !slices.Contains(manual, own) {
			t.Errorf("demo links %s", p)
		}
	}
}

func TestDemoServesThePageUntilItIsInterrupted(t *testing.T) {
	slow.Test(t, "builds the page")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	printed, stdout := io.Pipe()
	status := make(chan int, 1)
	go func() {
		defer stdout.Close()
		status <- run(ctx, []string{"--no-open", "--addr", "127.0.0.1:0"}, buildPage, stdout, t.Output())
	}()
	line, _ := bufio.NewReader(printed).ReadString('\n')
	res, err := http.Get(regexp.MustCompile(`http://[^;]+`).FindString(line))
	if err != nil {
		t.Fatalf("after %q: %v", line, err)
	}
	defer res.Body.Close()
	page, err := io.ReadAll(res.Body)
	if err != nil || !strings.Contains(string(page), ".wasm") {
		t.Errorf("the page names no WebAssembly (%v):\n%s", err, page)
	}
	interrupt()
	if got := <-status; got != 0 {
		t.Errorf("status %d after the interrupt", got)
	}
}
