//go:build !nobrotli

package web

import (
	"io"

	"github.com/andybalholm/brotli"
)

// largestWindow is log2 of the largest window that all browsers support, 16 MB. The program is twice that size, so the
// default 4 MB window would miss repeated data.
const largestWindow = 24

func newBrotliWriter(w io.Writer, level int) io.WriteCloser {
	return brotli.NewWriterOptions(w, brotli.WriterOptions{Quality: level, LGWin: largestWindow})
}
