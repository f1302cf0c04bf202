//go:build platforms

package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
)

// The address and the version of a release. The suffix .git lets the go command use git without
// asking the host.
const address, version = "example.org/Fish/aquarium.git", "v0.1.0"

// repository returns a new git repository with the files of the checkout.
func (r *rig) repository() string {
	r.t.Helper()
	dir := r.path("repository")
	r.copy(dir)
	r.run(0, dir, "git", "init", "-q")
	r.run(0, dir, "git", "add", ".")
	r.commit(dir)
	return dir
}

func (r *rig) commit(dir string) {
	r.t.Helper()
	r.run(0, dir, "git", "-c", "user.name=x", "-c", "user.email=x@example.org", "commit", "--allow-empty", "-qm", "Change")
}

func fileURL(name string) string {
	return "file:///" + strings.TrimPrefix(filepath.ToSlash(name), "/")
}

// site writes the page and checks that it holds a program.
func (r *rig) site() {
	r.t.Helper()
	dir := r.path("site")
	if out := r.raftarium(0, "web", "--out", dir, "--url", "https://example.org/raft"); strings.Contains(out, "omits the image") {
		r.t.Errorf("web --out prints %q, want a manual with all its pictures", out)
	}
	if _, err := os.Stat(filepath.Join(dir, "manual", "tutorial.html")); err != nil {
		r.t.Errorf("the site lacks the manual: %v", err)
	}
	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	r.ok("reading the page that web --out wrote", err)
	if !strings.Contains(string(page), `<img alt="" src="data:`) {
		r.t.Error(`the site's index.html has no poster, want an inline image: <img alt="" src="data:...`)
	}
	if !strings.Contains(string(page), `"og:image" content="https://example.org/raft/preview.`) {
		r.t.Error("index.html has no og:image below the --url https://example.org/raft, want one")
	}
	if list, err := filepath.Glob(filepath.Join(dir, "raftarium.*.wasm")); err != nil || len(list) != 1 {
		r.t.Errorf("the site has the WebAssembly files %v (error %v), want one", list, err)
	}
}

func TestATaggedReleaseInstallsFromItsAddress(t *testing.T) {
	r := newRig(t)
	repository := r.repository()
	head := r.run(0, repository, "git", "rev-parse", "HEAD")
	for range 2 { // a repeated release is no error
		r.run(0, repository, "bash", ".ci/tag", version, address)
	}
	expect.Equal(t, "HEAD, which tagging must not move", r.run(0, repository, "git", "rev-parse", "HEAD"), head)
	expect.Equal(t, "the tag's parent, which must be HEAD", r.run(0, repository, "git", "rev-parse", version+"^"), head)
	expect.Equal(t, "the branch's module after tagging", gotool.Name(repository), gotool.Module())
	r.commit(repository)
	for _, c := range []struct{ name, version, address, want string }{
		{"a version that another commit has", version, address, "choose a new version"},
		{"no patch number", "v1.2", address, "not of the form v1.2.3"},
		{"v2 without /v2 in the address", "v2.0.0", address, "should be v0 or v1"},
		{"a URL as the address", "v1.0.0", "https://" + address, "malformed module path"},
	} {
		if out := r.run(2, repository, "bash", ".ci/tag", c.version, c.address); !strings.Contains(out, c.want) {
			t.Errorf(".ci/tag with %s (%s %s): want %q in the error, got:\n%s", c.name, c.version, c.address, c.want, out)
		}
	}

	// git maps the address to the repository, and may use no network. Other modules come from the
	// cache, which has the layout of a proxy.
	r.run(0, r.home, "git", "config", "--global", "url."+fileURL(repository)+".insteadOf", "https://"+strings.TrimSuffix(address, ".git"))
	r.run(0, r.home, "git", "config", "--global", "protocol.allow", "never")
	r.run(0, r.home, "git", "config", "--global", "protocol.file.allow", "always")
	cache := filepath.Join(strings.TrimSpace(r.run(0, r.home, "go", "env", "GOMODCACHE")), "cache", "download")
	r.set("GOMODCACHE="+r.path("modules"), "GOFLAGS=-modcacherw", "GOPROXY="+fileURL(cache), "GONOPROXY="+address, "GOSUMDB=off")
	// Go's build cache remembers a downloaded module's imports by its folder, but our version changes between runs.
	r.set("GODEBUG=goindex=0")
	r.run(0, r.home, "go", "install", address+"/cmd/raftarium@latest")

	// The test in the README of the release has the new import path.
	readme := r.run(0, repository, "git", "show", version+":README.md")
	if line := "go install " + address + "/cmd/raftarium@" + version; !strings.Contains(readme, line) {
		t.Errorf("the README of the tag lacks %q", line)
	}
	snippet := goTest.FindStringSubmatch(readme)
	if snippet == nil {
		t.Fatal("the tag's README has no example test, want a Go block with an import and a Test function")
	}
	mine := r.path("mine")
	r.write(filepath.Join(mine, "mine_test.go"), []byte("package mine\nimport \"testing\"\n"+snippet[1]))
	r.run(0, mine, "go", "mod", "init", "mine")
	r.run(0, mine, "go", "get", address+"/tests/sim@latest")
	r.run(0, mine, "go", "test", "-vet=off")

	r.ok("deleting the repository after go install", os.RemoveAll(repository))
	expect.Contains(t, "the output of --version", r.raftarium(0, "--version"), version)
	r.jobs(address)
	// try needs the whole interface, which go install has compiled in the same folder.
	expect.Contains(t, "the output of raftarium try for the reference solution", r.raftarium(0, "try", r.path("class", "alice"), "01-election", "check"), "30 of 30 points")
	r.site()
	r.ok("copying the sample MIT lab", os.CopyFS(r.path("lab"), os.DirFS(filepath.Join(top, "cmd", "raftarium", "internal", "mitlab", "testdata", "small"))))
	r.raftarium(0, "lab", r.path("lab"), "--test", "election", "--seed", "1", "--time", "4m")
}
