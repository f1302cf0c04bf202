package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// keepScenario writes the scenario of a seed to a file and returns the file's name. The file is
// out, or else a new temporary file: it never overwrites the scenario of an earlier hunt. It
// returns "" if no file can be written.
func keepScenario(out string, seed uint64, text []byte) (string, error) {
	if out != "" {
		if err := os.WriteFile(out, text, 0o666); err != nil {
			return "", fmt.Errorf("--out: %w", err)
		}
		return out, nil
	}
	file, err := keepTemporary("hunt", seed, text)
	if err != nil {
		return "", fmt.Errorf("cannot write the scenario (choose a file with --out): %w", err)
	}
	return file, nil
}

// keepTemporary writes a scenario to a temporary file that is named after a command and a seed.
func keepTemporary(command string, seed uint64, text []byte) (string, error) {
	base := fmt.Sprintf("%s-%d", command, seed)
	file := temporaryScenario(base, text)
	err := os.WriteFile(file, text, 0o666)
	if err == nil {
		return file, nil
	}
	own, fail := os.CreateTemp("", base+"-*.raft")
	if fail != nil {
		return "", err
	}
	_, err = own.Write(text)
	if err = errors.Join(err, own.Close()); err != nil {
		return "", errors.Join(err, os.Remove(own.Name()))
	}
	return own.Name(), nil
}

// temporaryScenario returns the name of a temporary file that does not exist or has this text.
func temporaryScenario(base string, text []byte) string {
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
