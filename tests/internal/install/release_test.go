//go:build platforms

package install

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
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

func TestAReleaseServesThePageWithoutGo(t *testing.T) {
	r := newRig(t)
	target := "linux/" + runtime.GOARCH
	if runtime.GOOS == "darwin" {
		target = "darwin/" + runtime.GOARCH
	}
	repository := r.repository()
	r.run(0, repository, "bash", ".ci/release", "--address", address, version, r.path("out"), target)
	expect.Equal(t, "the output of git tag", r.run(0, repository, "git", "tag"), version+"\n")
	archives, err := filepath.Glob(r.path("out", "raftarium_"+version+"_*.tar.gz"))
	if err != nil || len(archives) != 1 {
		t.Fatalf("got the archives %v (error %v), want one", archives, err)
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
		t.Errorf("--version prints %q, want %s and no mention of changes", out, version)
	}
	r.servePage()
}
