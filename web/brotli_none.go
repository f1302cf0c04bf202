//go:build nobrotli

package web

import "io"

// newBrotliWriter returns nil, so that a site has only gzip. The server of cmd/demo is built in this way,
// because compiling the encoder takes longer than it saves on loopback.
func newBrotliWriter(io.Writer, int) io.WriteCloser { return nil }
