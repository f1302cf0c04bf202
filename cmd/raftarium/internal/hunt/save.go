package hunt

import (
	"fmt"
	"io"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/host/outfile"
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
	file, err := findings.SaveTempScenario("hunt", seed, text)
	if err != nil {
		return "", fmt.Errorf("cannot write the scenario (choose a file with --out): %w", err)
	}
	return file, nil
}

// huntChecksum marks a `hunt --out` file. Nothing else distinguishes that file from a scenario that the user has edited
// or saved from the visualizer.
const huntChecksum outfile.Checksum = "# Written by hunt, which may replace this file unless you edit it. Checksum: %08x"
