//go:build !js

package serve

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live"
	"raftarium/raft"
)

func TestUnlistedDataFolderIsReported(t *testing.T) {
	c := live.ServerConfig{Data: t.TempDir(), Cluster: map[raft.ID]string{1: "127.0.0.1:7001"}}
	for _, name := range []string{"s1", "s4", "notes"} {
		if err := os.Mkdir(filepath.Join(c.Data, name), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	var out strings.Builder
	warnOfUnlisted(&out, c)
	expect.Contains(t, "the note on the folder s4", out.String(), "4=HOST:PORT")
	expect.Equal(t, fmt.Sprintf("lines in %q", &out), strings.Count(out.String(), "\n"), 1)
}
