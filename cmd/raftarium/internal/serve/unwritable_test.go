//go:build !js

package serve

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/root"
	"raftarium/internal/testutil/expect"
)

func TestReplayExitStatusPrefersTheVerdictToAWriteError(t *testing.T) {
	folder := t.TempDir()
	if err := os.CopyFS(folder, os.DirFS("../../../../kv/live/internal/driver/testdata/format2")); err != nil {
		t.Fatalf("copying the sample data folder: %v", err)
	}
	// Only --out is checked before the work, so it's the default file that must fail.
	if err := os.Mkdir(filepath.Join(folder, "replay.rec.txt"), 0o777); err != nil {
		t.Fatalf("blocking the recording's name: %v", err)
	}
	wantStatus := func(records string, want int) {
		t.Helper()
		var errs strings.Builder
		args := []string{"replay", folder}
		got := root.Main(t.Context(), cli.Program{More: []*cobra.Command{ReplayCommand()}}, args, cli.Streams{Out: io.Discard, Err: &errs})
		expect.Equal(t, records+" records: exit status with an unwritable recording (1 is failed, 6 is undecided)", got, want)
		expect.Contains(t, records+" records: the write error on stderr", errs.String(), "replay.rec.txt")
	}
	wantStatus("intact", cli.StatusFailed)

	if err := os.WriteFile(filepath.Join(folder, "records", "00000002.rec"), []byte("damaged"), 0o600); err != nil {
		t.Fatalf("damaging a record: %v", err)
	}
	wantStatus("damaged", cli.StatusLinearUnsure)
}
