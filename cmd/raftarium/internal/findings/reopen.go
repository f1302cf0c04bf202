package findings

import (
	"fmt"
	"os"
	"path/filepath"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/internal/host/privatedir"
)

// OpenCommand returns the command line that opens file just before its nth violation.
func OpenCommand(program, file string, n int) string {
	return fmt.Sprintf("%s %s --at %s", program, cli.Quote(file), failure.At(n))
}

// SaveTempScenario writes a scenario to a temporary file named after command and seed, and returns its path.
func SaveTempScenario(command string, seed uint64, text []byte) (string, error) {
	name := fmt.Sprintf("%s-%d.raft", command, seed)
	return privatedir.WriteNew(filepath.Join(os.TempDir(), name), text)
}
