package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftarium/internal/host/privatedir"
)

// saveScenario writes a seed's scenario to out and returns the file name, or "" on error. If out is empty, it uses a
// temporary file, avoiding those left by earlier hunts.
func saveScenario(out string, seed uint64, text []byte, notes io.Writer) (string, error) {
	if out != "" {
		if err := huntChecksum.Write(out, string(text), notes); err != nil {
			return "", fmt.Errorf("--out: %w", err)
		}
		return out, nil
	}
	file, err := saveTempScenario("hunt", seed, text)
	if err != nil {
		return "", fmt.Errorf("cannot write the scenario (choose a file with --out): %w", err)
	}
	return file, nil
}

// saveTempScenario writes a scenario to a temporary file named after command and seed, and returns its path.
func saveTempScenario(command string, seed uint64, text []byte) (string, error) {
	name := fmt.Sprintf("%s-%d.raft", command, seed)
	return privatedir.WriteNew(filepath.Join(os.TempDir(), name), text)
}
