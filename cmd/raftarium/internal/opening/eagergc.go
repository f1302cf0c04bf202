package opening

import (
	"io"
	"runtime/debug"
)

// eagerGCReader lowers GOGC once it has read 1 MiB. Otherwise the parser's garbage would grow to several times the file
// size.
type eagerGCReader struct {
	io.Reader
	bytes   int
	lowered bool
	percent int // the GOGC value to restore
}

func (r *eagerGCReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if r.bytes += n; r.bytes >= 1<<20 && !r.lowered {
		r.lowered, r.percent = true, debug.SetGCPercent(40)
	}
	return n, err
}

func (r *eagerGCReader) restoreGC() {
	if r.lowered {
		debug.SetGCPercent(r.percent)
	}
}
