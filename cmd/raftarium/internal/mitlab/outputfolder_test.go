package mitlab

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording"
)

func TestOutFlagBacksUpAFileThatIsNotARecording(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("a.txt", []byte("mine"), 0o666); err != nil {
		t.Fatalf("writing the user's own file: %v", err)
	}

	var notes strings.Builder
	err := outputFolder{dir: ".", notes: &notes}.write("a.txt", recording.Encode(nil), recording.Is)
	expect.Equal(t, "the error from writing a recording over a.txt", err, nil)
	expect.Equal(t, "the contents of the backup a-old-1.txt", outfile.Peek("a-old-1.txt"), "mine")
	expect.Contains(t, "the notes", notes.String(), "a-old-1.txt")
}
