//go:build !js

package serve

import (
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
			t.Fatalf("creating a data folder: %v", err)
		}
	}
	var out strings.Builder
	warnOfUnlisted(&out, c)
	expect.Contains(t, "the note on the folder s4, which --cluster doesn't list", out.String(), "4=HOST:PORT")
	if lines := strings.Count(out.String(), "\n"); lines != 1 {
		t.Errorf("got %d lines for the folders s1, s4 and notes, want one, about s4:\n%s", lines, &out)
	}
}
