package bare

import (
	"context"
	"os"
)

// controlC is STATUS_CONTROL_C_EXIT as a signed number. It's the exit status after Ctrl+C, and makes cmd.exe break out
// of a loop.
const controlC = 0xC000013A - 1<<32

// exit exits with status, or with controlC where Unix would re-raise a signal.
func exit(ctx context.Context, status int) {
	if exitSignal(context.Cause(ctx), status, func() bool { return false }) != 0 {
		status = controlC
	}
	os.Exit(status)
}
