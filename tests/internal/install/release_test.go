//go:build slow

package install

import (
	"archive/tar"
	"bufio"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"raftarium/internal/slow"
)

// unpack unpacks a .tar.gz file into a folder, without the folders in it.
func (r *rig) unpack(archive, dir string) {
	r.t.Helper()
	f, err := os.Open(archive)
	r.ok(err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	r.ok(err)
	for t := tar.NewReader(z); ; {
		h, err := t.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		r.ok(err)
		text, err := io.ReadAll(t)
		r.ok(err)
		name := filepath.Join(dir, path.Base(h.Name))
		r.write(name, text)
		r.ok(os.Chmod(name, os.FileMode(h.Mode)))
	}
}

// get returns the content at an address.
func (r *rig) get(url string) []byte {
	r.t.Helper()
	res, err := http.Get(url)
	r.ok(err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	r.ok(err)
	if res.StatusCode != http.StatusOK {
		r.t.Errorf("%s: %s", url, res.Status)
	}
	return text
}

func TestAReleaseServesThePageWithoutGo(t *testing.T) {
	slow.Test(t, "builds a release")
	r := newRig(t)
	target := "linux/" + runtime.GOARCH
	if runtime.GOOS == "darwin" {
		target = "darwin/" + runtime.GOARCH
	}
	repository := r.repository()
	r.run(0, repository, "bash", ".ci/release", "--address", address, version, r.path("out"), target)
	if tags := r.run(0, repository, "git", "tag"); tags != version+"\n" {
		t.Errorf("the tags are %q", tags)
	}
	archives, err := filepath.Glob(r.path("out", "raftarium_"+version+"_*.tar.gz"))
	if err != nil || len(archives) != 1 {
		t.Fatalf("the archives are %v, %v", archives, err)
	}
	r.unpack(archives[0], r.path("bin"))
	readme, err := os.ReadFile(r.path("bin", "README.md"))
	r.ok(err)
	if link := "(https://" + address + "/blob/" + version + "/docs/"; !strings.Contains(string(readme), link) {
		t.Errorf("the README has no link %s...", link)
	}
	withoutAddress := r.run(0, repository, "go", "run", ".ci/readme.go", version, "")
	for _, link := range regexp.MustCompile(`\]\(([^#):][^):]*)\)`).FindAllStringSubmatch(string(readme)+withoutAddress, -1) {
		if _, err := os.Stat(r.path("bin", link[1])); err != nil {
			t.Errorf("the README links to %s, which is not in the archive", link[1])
		}
	}
	r.settings = []string{"PATH=" + r.path("nothing")}
	if out := r.raftarium(0, "--version"); !strings.Contains(out, version) || strings.Contains(out, "changes") {
		t.Errorf("the version is %s", out)
	}

	ctx, cancel := context.WithCancel(t.Context())
	cmd := exec.CommandContext(ctx, r.path("bin", "raftarium"), "web", "--no-open", "--addr", "127.0.0.1:0")
	cmd.Dir, cmd.Env = r.path("empty"), append(r.env, r.settings...)
	out, err := cmd.StdoutPipe()
	r.ok(err)
	r.ok(cmd.Start())
	defer func() {
		cancel()
		_ = cmd.Wait() // the process was killed
	}()
	line, err := bufio.NewReader(out).ReadString('\n')
	r.ok(err)
	url := regexp.MustCompile(`http://\S+/`).FindString(line)
	page := r.get(url)
	if !strings.Contains(string(page), `<img alt="" src="data:`) {
		t.Error("the page has no poster")
	}
	wasm := regexp.MustCompile(`raftarium\.[0-9a-f]+\.wasm`).Find(page)
	if program := r.get(url + string(wasm)); !strings.HasPrefix(string(program), "\x00asm") {
		t.Errorf("the page's program %q is no WebAssembly", wasm)
	}
}
