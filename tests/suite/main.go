package suite

import (
	"os"
	"runtime/debug"
	"testing"
)

// Main runs a package's tests and exits; call it from TestMain in packages that simulate many runs. Most of a run's
// memory stays live until the run ends, so Main collects garbage less often, which saves a fifth of the time. Setting
// GOGC overrides this.
func Main(m *testing.M) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(800)
	}
	os.Exit(m.Run())
}
