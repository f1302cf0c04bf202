package web

import (
	"bytes"
	"context"
	"errors"
	"net"
	"net/http"
	"strconv"
	"time"
)

// This file is the server behind `raftarium web`. It only responds to its own host names (host.go), and sends each file
// in the browser's preferred encoding (negotiate.go).

// RawSizeHeader is the response header that gives a file's uncompressed size.
const RawSizeHeader = "X-Raw-Size"

// Serve serves s, such as a [Site], on ln. It rejects requests for other host names, returns nil once ctx is done, and
// always closes ln.
func Serve(ctx context.Context, ln net.Listener, s http.Handler) error {
	names := allowedHostsFor(ln)
	srv := &http.Server{
		Handler:           names.guard(s),
		ReadHeaderTimeout: 10 * time.Second,
		ReadTimeout:       30 * time.Second,
		WriteTimeout:      5 * time.Minute, // enough for 20 MB on a slow connection
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10,
	}

	// On shutdown, give active requests three seconds to finish.
	done := make(chan error, 1)
	stop := context.AfterFunc(ctx, func() {
		shutdownCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
		defer cancel()
		err := srv.Shutdown(shutdownCtx)
		if errors.Is(err, context.DeadlineExceeded) {
			err = srv.Close() // a client is holding its connection open
		}
		done <- err
	})
	err := srv.Serve(ln)
	shuttingDown := !stop()
	if shuttingDown && errors.Is(err, http.ErrServerClosed) {
		return <-done
	}
	return err
}

// serveFile sends a materialized file in the client's preferred encoding.
func serveFile(w http.ResponseWriter, r *http.Request, f *File) {
	data, coding := f.Data, negotiate(r.Header.Values("Accept-Encoding"), f)
	switch coding {
	case brotliCoding:
		data = f.Brotli
	case gzipCoding:
		data = f.Gzip
	}
	h := w.Header()
	h.Set("Content-Type", f.Type)
	h.Set("Vary", "Accept-Encoding")
	h.Set(RawSizeHeader, strconv.Itoa(len(f.Data)))
	if coding != "" {
		h.Set("Content-Encoding", string(coding))
	}
	h.Set("ETag", `"`+f.etags[coding]+`"`)

	// Files with hashed names can be cached for a year. All others must be revalidated.
	h.Set("Cache-Control", "no-cache")
	if f.Fixed {
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	}

	// ServeContent doesn't set Content-Length for compressed data, so we do. We skip that for If-Match requests,
	// because ServeContent would keep the header even on a rejection, which doesn't include the data.
	if r.Header.Get("If-Match") == "" {
		h.Set("Content-Length", strconv.Itoa(len(data)))
	}
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data))
}
