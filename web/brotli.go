//go:build !nobrotli

package web

import (
	"io"

	"github.com/andybalholm/brotli"
)

func newBrotliWriter(w io.Writer, level int) io.WriteCloser { return brotli.NewWriterLevel(w, level) }
