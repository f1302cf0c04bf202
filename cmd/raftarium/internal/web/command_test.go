//go:build !js && !noweb

package web

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/web"
)

func TestAnAddressInUseIsAFailureThatNamesAFreeOne(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("occupying a port: %v", err)
	}
	defer ln.Close()
	r := clitest.Invoke(t, "", "web", "--no-open", "--addr", ln.Addr().String())
	r.WantStatus(cli.StatusFailed)
	expect.Equal(t, "stdout", r.Stdout, "")
	r.WantInStderr(ln.Addr().String()+" is in use", "--addr 127.0.0.1:")
}

// Building and compressing take half a minute, so an obstacle is reported first. The package in
// this test does not exist: an attempt to build it would report a different error.
func TestForeignDirectoryIsRefusedBeforeTheBuild(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "thesis.txt")
	if err := os.WriteFile(file, []byte("my thesis"), 0o644); err != nil {
		t.Fatalf("writing the user's file: %v", err)
	}
	p := clitest.Program()
	p.Package = "raftarium/nowhere"
	for out, want := range map[string]string{
		dir:  "it contains thesis.txt, and isn't a raftarium site",
		file: "thesis.txt is a file: choose a new or empty directory",
	} {
		r := clitest.InvokeWith(t.Context(), t, p, "", "web", "--out", out)
		r.WantStatus(cli.StatusFailed)
		expect.Equal(t, "stdout with --out "+out, r.Stdout, "")
		r.WantInStderr(want)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != "my thesis" {
		t.Errorf("thesis.txt now holds %q (error: %v), want it unchanged", text, err)
	}
}

func TestAStrayFileStopsASiteBeforeTheBuild(t *testing.T) {
	p := clitest.Program()
	p.Package = "raftarium/nowhere"
	p.Bundle.CheckSite = func() error { return errors.New("found mine.go") }

	r := clitest.InvokeWith(t.Context(), t, p, "", "web", "--out", filepath.Join(t.TempDir(), "site"))

	r.WantStatus(cli.StatusMisuse)
	r.WantInStderr("found mine.go")
}

func TestThePosterShowsTheStartAndIsOptional(t *testing.T) {
	plain := &web.Site{Build: "one", Files: []*web.File{{Name: "index.html", Data: []byte(`<picture id="poster"></picture>`)}}}
	for name, failure := range map[string]error{"drawing succeeds": nil, "drawing fails": errors.New("my bug")} {
		t.Run(name, func(t *testing.T) {
			p := clitest.Program()
			p.Pictures.FirstScreen = func(_ context.Context, w io.Writer, s cli.Screen) error {
				_, err := io.WriteString(w, s.Address)
				return errors.Join(err, failure)
			}
			var notes strings.Builder
			site, err := withPoster(t.Context(), plain, p, "open=appends", cli.Streams{Err: &notes})
			if err != nil {
				t.Fatalf("withPoster: got the error %v, want none, because the poster is optional", err)
			}
			shown := strings.Contains(string(site.Files[0].Data), base64.StdEncoding.EncodeToString([]byte("open=appends")))
			expect.Equal(t, fmt.Sprintf("the page %q embeds the poster of open=appends", site.Files[0].Data), shown, failure == nil)
			expect.Equal(t, fmt.Sprintf("the notes %q mention the error", &notes), strings.Contains(notes.String(), "my bug"), failure != nil)
		})
	}
}

func TestAWrittenSiteHasItsProgramAndItsPublishedAddress(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	p := clitest.Program()
	p.Package = "./web/testdata/page"
	site := filepath.Join(t.TempDir(), "site")
	status, stdout, stderr := clitest.Execute(t.Context(), p, "", false, "web", "--out", site, "--url", "https://example.org/raft")
	if status != 0 {
		t.Fatalf("web --out: got status %d, want 0\n%s\n%s", status, stdout, stderr)
	}

	page, err := os.ReadFile(filepath.Join(site, "index.html"))
	if err != nil {
		t.Fatalf("reading the written page: %v", err)
	}
	if want := `"og:image" content="https://example.org/raft/preview.`; !strings.Contains(string(page), want) {
		t.Errorf("want %s, from --url, in index.html:\n%.3000s", want, page)
	}
	if programs, err := filepath.Glob(filepath.Join(site, "raftarium.*.wasm")); err != nil || len(programs) != 1 {
		t.Errorf("the site has the programs %v (%v), want one", programs, err)
	}
}
