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

// This file is the web server of `raftarium web`. It answers only requests for its own host names
// (host.go), and sends each file in the compressed form that the browser prefers (negotiate.go).

// RawSizeHeader is the response header with the size of a file before compression.
const RawSizeHeader = "X-Raw-Size"

// Serve serves the site to requests for the host of ln, and closes ln. It returns nil when
// ctx ends.
func Serve(ctx context.Context, ln net.Listener, s *Site) error { return serve(ctx, ln, s) }

func serve(ctx context.Context, ln net.Listener, s http.Handler) error {
	names := hostsOf(ln)
	srv := &http.Server{
		Handler:           names.guard(s),
		ReadHeaderTimeout: 10 * time.Second,
		ReadTimeout:       30 * time.Second,
		WriteTimeout:      5 * time.Minute, // 20 MB over a slow line
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10,
	}

	// When ctx ends, give the open requests three seconds to finish.
	done := make(chan error, 1)
	stop := context.AfterFunc(ctx, func() {
		soon, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
		defer cancel()
		err := srv.Shutdown(soon)
		if errors.Is(err, context.DeadlineExceeded) {
			err = srv.Close() // a client keeps its connection open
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

// serveFile sends a complete file in the form that the client prefers.
func serveFile(w http.ResponseWriter, r *http.Request, f *File) {
	data, coding := f.Data, negotiate(r.Header.Values("Accept-Encoding"), f)
	switch coding {
	case brotliForm:
		data = f.Brotli
	case gzipForm:
		data = f.Gzip
	}
	h := w.Header()
	h.Set("Content-Type", f.Type)
	h.Set("Vary", "Accept-Encoding")
	h.Set(RawSizeHeader, strconv.Itoa(len(f.Data)))
	etag := f.etag
	if coding != "" {
		h.Set("Content-Encoding", string(coding))
		etag += "-" + string(coding)
	}
	h.Set("ETag", `"`+etag+`"`)

	// A browser must ask whether a file has changed, unless its name has a hash: then it may keep it for a year.
	h.Set("Cache-Control", "no-cache")
	if f.Fixed {
		h.Set("Cache-Control", "public, max-age=31536000, immutable")
	}

	// ServeContent omits the length of compressed data, but keeps one that is set. It also
	// keeps it when it refuses an If-Match, in a response without that data.
	if r.Header.Get("If-Match") == "" {
		h.Set("Content-Length", strconv.Itoa(len(data)))
	}
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data))
}
