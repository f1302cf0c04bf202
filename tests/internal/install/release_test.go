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
	r.ok("opening the release archive", err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	r.ok("decompressing "+archive, err)
	for t := tar.NewReader(z); ; {
		h, err := t.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		r.ok("reading the next header of "+archive, err)
		text, err := io.ReadAll(t)
		r.ok("unpacking "+h.Name, err)
		name := filepath.Join(dir, path.Base(h.Name))
		r.write(name, text)
		r.ok("restoring an unpacked file's mode", os.Chmod(name, os.FileMode(h.Mode)))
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
	expect.Equal(t, "the git tags after .ci/release", r.run(0, repository, "git", "tag"), version+"\n")
	archives, err := filepath.Glob(r.path("out", "raftarium_"+version+"_*.tar.gz"))
	if err != nil || len(archives) != 1 {
		t.Fatalf(".ci/release wrote the archives %v (error %v), want one", archives, err)
	}
	r.unpack(archives[0], r.path("bin"))
	readme, err := os.ReadFile(r.path("bin", "README.md"))
	r.ok("reading the archive's README", err)
	if link := "(https://" + address + "/blob/" + version + "/docs/"; !strings.Contains(string(readme), link) {
		t.Errorf("the archive's README doesn't link to the tagged docs, want %q in it", link)
	}
	withoutAddress := r.run(0, repository, "go", "run", ".ci/readme.go", version, "")
	for _, link := range regexp.MustCompile(`\]\(([^#):][^):]*)\)`).FindAllStringSubmatch(string(readme)+withoutAddress, -1) {
		if _, err := os.Stat(r.path("bin", link[1])); err != nil {
			t.Errorf("the README links to %s, which is not in the archive", link[1])
		}
	}
	r.settings = []string{"PATH=" + r.path("nothing")}
	out := r.raftarium(0, "--version")
	expect.Contains(t, "the output of --version", out, version)
	if strings.Contains(out, "changes") {
		t.Errorf(`--version prints %q, want no "changes" in a release of a clean checkout`, out)
	}
	r.servePage()
}
