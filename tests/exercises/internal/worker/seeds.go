package worker

import (
	"encoding/json"
	"os"
)

// seedsEnvVar names the environment variable that holds the tests' seeds as JSON. A teacher's seeds are secret, so they
// can't be arguments, which ps shows to every user of the computer.
const seedsEnvVar = "RAFTARIUM_WORKER_SEEDS"

// SeedsSetting returns the environment entry that passes seeds to a worker.
func SeedsSetting(seeds []uint64) string {
	text, _ := json.Marshal(seeds) // can't fail for numbers
	return seedsEnvVar + "=" + string(text)
}

// Seeds returns the seeds from this process's [SeedsSetting], or nil.
func Seeds() (seeds []uint64) {
	if json.Unmarshal([]byte(os.Getenv(seedsEnvVar)), &seeds) != nil {
		return nil
	}
	return seeds
}
