//go:build nobrotli

package web

import "io"

// newBrotliWriter returns nil, so sites get only gzip. cmd/demo builds its server this way, because compiling the
// encoder takes longer than it saves on loopback.
func newBrotliWriter(io.Writer, int) io.WriteCloser { return nil }
