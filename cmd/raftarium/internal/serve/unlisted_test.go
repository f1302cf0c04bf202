//go:build !js

package serve

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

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
	if warnOfUnlisted(&out, c); strings.Count(out.String(), "\n") != 1 || !strings.Contains(out.String(), "4=HOST:PORT") {
		t.Errorf("got %q, want one note on s4", &out)
	}
}
