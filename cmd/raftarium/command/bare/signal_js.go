//go:build js && !viz

package bare

import (
	"context"
	"os"
)

// interruptible returns a plain cancellable context, because signals terminate Node.js without reaching the program.
func interruptible() (context.Context, context.CancelFunc) {
	return context.WithCancel(context.Background())
}

func exit(_ context.Context, status int) { os.Exit(status) }
