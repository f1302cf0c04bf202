package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftarium/internal/outfile"
)

// saveScenario writes a seed's scenario to out and returns the file name, or "" on error. If out is empty, it uses a
// temporary file, avoiding those left by earlier hunts.
func saveScenario(out string, seed uint64, text []byte, notes io.Writer) (string, error) {
	if out != "" {
		if err := outfile.Write(out, []byte(withChecksum(string(text))), isUntouchedHuntResult, notes); err != nil {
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

// saveTempScenario writes a scenario to a temporary file named after command and seed, falling back to a random name if
// that fails.
func saveTempScenario(command string, seed uint64, text []byte) (string, error) {
	base := fmt.Sprintf("%s-%d", command, seed)
	file := tempScenarioPath(base, text)
	err := os.WriteFile(file, text, 0o666)
	if err == nil {
		return file, nil
	}
	fallback, createErr := os.CreateTemp("", base+"-*.raft")
	if createErr != nil {
		return "", err
	}
	_, err = fallback.Write(text)
	if err = errors.Join(err, fallback.Close()); err != nil {
		return "", errors.Join(err, os.Remove(fallback.Name()))
	}
	return fallback.Name(), nil
}

// tempScenarioPath returns a temporary path that is unused or already holds text. If the first 99 candidates are taken,
// it returns the 100th regardless.
func tempScenarioPath(base string, text []byte) string {
	name := filepath.Join(os.TempDir(), base)
	for n := 1; ; n++ {
		file := name + ".raft"
		if n > 1 {
			file = fmt.Sprintf("%s-%d.raft", name, n)
		}
		if old, err := os.ReadFile(file); err != nil || bytes.Equal(old, text) || n == 100 {
			return file
		}
	}
}
