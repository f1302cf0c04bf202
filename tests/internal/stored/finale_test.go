//go:build slow

package stored

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"raftarium/internal/testutil/expect"
)

// buildFinale builds the finale with the student's code that wrote the sample folders, since the service defines the
// format of entries and snapshots. An overlay adds that code to the finale's folder without changing the checkout.
func buildFinale(t *testing.T) string {
	finale, err := filepath.Abs(filepath.Join(root, "tests", "exercises", "finale"))
	must(t, err)
	replace := map[string]string{filepath.Join(finale, "machines.go"): samplePath("student/machines.go")}
	for _, name := range findSamples(t, "student/*/*.go") {
		replace[filepath.Join(finale, strings.TrimPrefix(name, "student/"))] = samplePath(name)
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	must(t, err)

	dir := t.TempDir()
	overlay := filepath.Join(dir, "overlay.json")
	must(t, os.WriteFile(overlay, text, 0o666))
	program := filepath.Join(dir, "finale.exe")
	must(t, build(program, "-overlay", overlay, "./tests/exercises/finale"))
	return program
}

// finaleCluster runs the finale's commands on a copy of a sample folder.
type finaleCluster struct {
	t       *testing.T
	program string
	dir     string
	port    int // server N listens on this port plus N
}

func newFinaleCluster(t *testing.T, program, sample string) *finaleCluster {
	return &finaleCluster{t: t, program: program, dir: copySample(t, sample), port: freePorts(t, 3) - 1}
}

func (c *finaleCluster) withFlags(args ...string) []string {
	return append(args, "--data", c.dir, "--port", strconv.Itoa(c.port))
}

func (c *finaleCluster) run(args ...string) result {
	c.t.Helper()
	return run(c.t, c.program, c.withFlags(args...)...)
}

// start starts a server and waits until it listens. The server runs until stop is called or the test ends.
func (c *finaleCluster) start(id int) (stop func()) {
	c.t.Helper()
	cmd := exec.Command(c.program, c.withFlags("server", strconv.Itoa(id))...)
	cmd.Stderr = c.t.Output()
	must(c.t, cmd.Start())
	stop = sync.OnceFunc(func() {
		_ = cmd.Process.Kill() // it may have failed already
		_ = cmd.Wait()
	})
	c.t.Cleanup(stop)

	state := poll("listening", func() string {
		conn, err := net.Dial("tcp", loopback(c.port+id))
		if err != nil {
			return err.Error()
		}
		defer conn.Close()
		return "listening"
	})
	if state != "listening" {
		c.t.Fatalf("s%d did not start: %s", id, state)
	}
	return stop
}

func (c *finaleCluster) expectValue(key, value string) {
	c.t.Helper()
	expect.Equal(c.t, fmt.Sprintf("get %q", key), c.run("get", key), result{stdout: value + "\n"})
}

func TestFinaleDataFoldersOpen(t *testing.T) {
	t.Parallel()
	program := buildFinale(t)
	values := map[string]string{
		"colour":      "blue",
		"schlüssel 1": "grüße,\n\"世界\"",
		"emptied":     "",
		"filler":      "done",
		"recent":      "after the snapshot",
		"overwritten": "", // only s1 has this entry, which a later one replaced
	}

	// Both samples have a snapshot with sessions, and later entries. In the torn one, the power failed during one more
	// write: s1's last line is cut off, s2's has zeros, and s3 was replacing its file.
	for _, sample := range []string{"finale/056a937", "finale/056a937-torn"} {
		t.Run(sample, func(t *testing.T) {
			c := newFinaleCluster(t, program, sample)
			stop1 := c.start(1)
			stop2 := c.start(2)
			// The servers would skip this write if the client reused an earlier client's ID.
			expect.Equal(t, "the exit status of append", c.run("append", "letters", "e").status, 0)
			c.expectValue("letters", "abcde")
			for key, value := range values {
				c.expectValue(key, value)
			}

			// Now s1 opens its folder a second time, and a majority needs s3's folder.
			stop1()
			stop2()
			c.start(1)
			c.start(3)
			c.expectValue("letters", "abcde")
		})
	}

	t.Run("finale/056a937-damaged", func(t *testing.T) {
		c := newFinaleCluster(t, program, "finale/056a937-damaged")
		expect.Equal(t, "the exit status of a server with a damaged earlier line", c.run("server", "1").status, 1)
		isIntact := readFile(t, filepath.Join(c.dir, "s1", "saves.txt")) == readSample(t, "finale/056a937-damaged/s1/saves.txt")
		expect.Equal(t, "its file is unchanged", isIntact, true)
	})
}
