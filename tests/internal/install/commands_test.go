//go:build platforms

package install

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
)

// jobs runs the commands of the installed program, mainly those that build something.
func (r *rig) jobs(module string) {
	r.t.Helper()
	expect.Contains(r.t, "the output of raftarium run", r.raftarium(0, "run", "--for", "1s"), "digest")
	r.raftarium(0, "hunt", "--seeds", "3")
	alice := r.submission()
	expect.Contains(r.t, "the grade of the reference solution", r.raftarium(0, "grade", "--exercise", "01-election", alice), "alice, 30 of 30 points")
	handout := r.path("handout")
	r.raftarium(0, "handout", "--with", "1", handout)
	if got := gotool.Name(handout); got != module {
		r.t.Errorf("the handout is the module %q, want %q", got, module)
	}
	r.run(0, handout, "go", "run", "-tags=headless", "./tests/exercises/00-hello", "check")
}

// servePage starts `raftarium web`, and checks that it serves the page with its poster and its program.
// It returns the address of the page. The server ends with the test.
func (r *rig) servePage() string {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	cmd := exec.CommandContext(ctx, r.path("bin", "raftarium"), "web", "--no-open", "--addr", "127.0.0.1:0")
	cmd.Dir = r.path("empty")
	cmd.Env = slices.Concat(r.env, r.settings)
	cmd.Stderr = r.t.Output()
	out, err := cmd.StdoutPipe()
	r.ok("piping the output of raftarium web", err)
	r.ok("starting raftarium web", cmd.Start())
	r.t.Cleanup(func() {
		cancel()
		_ = cmd.Wait() // the process was killed
	})

	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		r.t.Fatalf("reading the address that raftarium web prints, after %q: %v", line, err)
	}
	url := regexp.MustCompile(`http://\S+/`).FindString(line)
	if url == "" {
		r.t.Fatalf("raftarium web first prints %q, want its address", line)
	}
	page := r.get(url)
	if !strings.Contains(string(page), `<img alt="" src="data:`) {
		r.t.Error(`the page of raftarium web has no poster, want an inline image: <img alt="" src="data:...`)
	}
	wasm := regexp.MustCompile(`raftarium\.[0-9a-f]+\.wasm`).Find(page)
	if wasm == nil {
		r.t.Fatal("the page of raftarium web names no program, want raftarium.HASH.wasm in it")
	}
	if program := r.get(url + string(wasm)); !strings.HasPrefix(string(program), "\x00asm") {
		r.t.Errorf("the page's program %q starts with %.20q, want the WebAssembly header", wasm, program)
	}
	return url
}

// get returns the content at an address.
func (r *rig) get(url string) []byte {
	r.t.Helper()
	res, err := http.Get(url)
	r.ok("requesting a file from raftarium web", err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	r.ok("reading the body of "+url, err)
	if res.StatusCode != http.StatusOK {
		r.t.Errorf("GET %s: got %s, want 200 OK", url, res.Status)
	}
	return text
}
