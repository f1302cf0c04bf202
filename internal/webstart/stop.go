package webstart

import (
	"context"
	"sync"
)

// WithCompilers returns a context for go commands that is cancelled just after stop is. Cancelling a go command would
// leave its compilers running, so we first kill all of this process's go commands and their descendants. A command can
// therefore fail before ctx is done, so check stop to decide whether its error matters.
//
// The caller must call release before the process exits.
func WithCompilers(stop context.Context) (ctx context.Context, release func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(stop))
	release = sync.OnceFunc(func() {
		killGoCommands()
		cancel()
	})
	context.AfterFunc(stop, release)
	return ctx, release
}
