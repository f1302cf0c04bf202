package build

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"raftarium/internal/host/gotool"
)

const (
	minGoVersion = "go1.26"
	needsGo      = "`lab` needs Go from https://go.dev/dl (1.26 or later)"
)

// toolchain describes the Go installation for a build. `go env` sets the fields.
type toolchain struct {
	GOROOT, GOMODCACHE, GOVERSION, GOOS, GOARCH, GOEXE string
}

// findToolchain returns the toolchain that the go command uses in dir. If that is too old, it searches the module
// cache: an old go command downloads a newer toolchain to install raftarium, but doesn't use it for the course's
// go.mod.
func findToolchain(ctx context.Context, dir string) (c toolchain, err error) {
	cmd, err := c.command(ctx, dir, "env", "-json", "GOROOT", "GOMODCACHE", "GOVERSION", "GOOS", "GOARCH", "GOEXE")
	if err != nil {
		return c, err
	}
	var messages strings.Builder
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if err = cmp.Or(err, json.Unmarshal(out, &c)); err != nil {
		return c, fmt.Errorf("%s, but `go env` failed: %w\n%s", needsGo, err, strings.TrimSpace(messages.String()))
	}
	if v := c.release(); version.Compare(v, minGoVersion) < 0 && !c.selectDownloaded() {
		return c, fmt.Errorf("%s, but the go command is %s; your go.mod can stay as it is", needsGo, cmp.Or(v, "older"))
	}
	return c, nil
}

// standardPackages, with their imports, cover nearly all of the standard library that the probe and the course's
// testers need.
var standardPackages = []string{
	"testing/internal/testdeps", "testing/synctest", "runtime/metrics", "crypto/rand", "math/rand",
	"encoding/gob", "encoding/json", "embed", "log", "net", "os/exec",
}

// release returns a name like "go1.26", or "" before Go 1.16.
func (c *toolchain) release() string { return regexp.MustCompile(`go1\.\d+`).FindString(c.GOVERSION) }

func (c *toolchain) inModuleCache() bool {
	return strings.HasPrefix(c.GOROOT, filepath.Clean(c.GOMODCACHE)+string(filepath.Separator))
}

// selectDownloaded switches to a toolchain in the module cache that is new enough, if there is one.
func (c *toolchain) selectDownloaded() bool {
	dir := filepath.Join(c.GOMODCACHE, "golang.org")
	entries, _ := os.ReadDir(dir) // the cache may not exist
	for _, e := range entries {
		v, native := strings.CutSuffix(strings.TrimPrefix(e.Name(), "toolchain@v0.0.1-"), "."+c.GOOS+"-"+c.GOARCH)
		if _, err := exec.LookPath(filepath.Join(dir, e.Name(), "bin", "go")); err == nil && native && version.Compare(v, minGoVersion) >= 0 {
			c.GOROOT, c.GOVERSION = filepath.Join(dir, e.Name()), v
			return true
		}
	}
	return false
}

// command returns a go command that downloads nothing.
func (c *toolchain) command(ctx context.Context, dir string, args ...string) (*exec.Cmd, error) {
	cmd, err := gotool.Command(ctx, dir, []string{"GOPROXY=off", "GONOPROXY=none", "GOWORK=off", "GOFLAGS=-buildvcs=false"}, args...)
	if err != nil {
		return nil, err
	}
	cmd.WaitDelay = time.Second
	if c.inModuleCache() { // the go command in PATH may be an older one
		cmd.Path = filepath.Join(c.GOROOT, "bin", "go"+c.GOEXE)
		cmd.Env = append(cmd.Env, "GOROOT="+c.GOROOT, "GOTOOLCHAIN=local")
	}
	return cmd, nil
}
