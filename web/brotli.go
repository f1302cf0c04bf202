//go:build !nobrotli

package web

import (
	"io"

	"github.com/andybalholm/brotli"
)

// largestWindow is the binary logarithm of the largest window that all browsers decode, 16 MB. The program
// is twice as large, so the default of 4 MB would miss repetitions in it.
const largestWindow = 24

func newBrotliWriter(w io.Writer, level int) io.WriteCloser {
	return brotli.NewWriterOptions(w, brotli.WriterOptions{Quality: level, LGWin: largestWindow})
}
