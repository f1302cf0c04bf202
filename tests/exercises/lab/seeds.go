package lab

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
)

// A teacher's seeds are secret, so a worker gets them in a file beside its report, in a private folder. The student's
// code can read the environment and standard input before main starts, and ps shows the arguments to every user.

func seedsFile(report string) string { return report + "-seeds" }

// writeSeeds passes seeds to the worker that will write report.
func writeSeeds(report string, seeds []uint64) error {
	text, _ := json.Marshal(seeds) // can't fail for numbers
	return os.WriteFile(seedsFile(report), text, 0o600)
}

// readSeeds returns the seeds from writeSeeds, or nil if there are none.
func readSeeds(report string) (seeds []uint64, err error) {
	text, err := os.ReadFile(seedsFile(report))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &seeds)
	return seeds, err
}
