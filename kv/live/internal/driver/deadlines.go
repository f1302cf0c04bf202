//go:build !js

package driver

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"
)

// The value of an HTTP operation crosses up to three links: from the client, to or from the leader, and
// back to the client. Each transfer times out only without progress, or at its overall limit.

const (
	// operationTimeout is the time without progress after which a server stops waiting for the leader.
	operationTimeout = 5 * time.Second
	// silenceTimeout is the time for which an HTTP client may send or read nothing.
	silenceTimeout = 30 * time.Second
	// maxTransferTime is the overall limit of each transfer.
	maxTransferTime = 10 * time.Minute
	// writeSize is the number of bytes that a client must read within silenceTimeout.
	writeSize = 16 << 10
)

var (
	errNoResult = fmt.Errorf("no result within %v", operationTimeout)
	errTooLong  = fmt.Errorf("no result within %v, because the link to the leader is too slow", maxTransferTime)
)

// nextDeadline returns the time by which a transfer to or from a client must advance.
func nextDeadline(begun time.Time) time.Time {
	remaining := maxTransferTime - time.Since(begun)
	return time.Now().Add(min(silenceTimeout, remaining))
}

// requestBody is the body of a request. It moves the deadlines of its connection while bytes arrive.
type requestBody struct {
	io.ReadCloser
	connection *http.ResponseController
	begun      time.Time
	err        error // that has ended the body
}

// withMovingDeadline returns a copy of a request with a requestBody. Package http needs the original
// to keep its own body.
func withMovingDeadline(w http.ResponseWriter, r *http.Request) *http.Request {
	r = r.WithContext(r.Context())
	r.Body = &requestBody{ReadCloser: r.Body, connection: http.NewResponseController(w), begun: time.Now()}
	return r
}

// Read sets no deadline after the end of the body, because package http would cancel the request at it.
func (b *requestBody) Read(p []byte) (n int, err error) {
	if b.err != nil {
		return 0, b.err
	}
	deadline := nextDeadline(b.begun)
	_ = b.connection.SetReadDeadline(deadline)                      // Read reports a closed socket
	_ = b.connection.SetWriteDeadline(deadline.Add(silenceTimeout)) // leaves time for a refusal
	n, b.err = b.ReadCloser.Read(p)
	return n, b.err
}

// beginResponse gives the client time to read a short response, however long the operation took.
func beginResponse(w http.ResponseWriter) {
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(silenceTimeout)) // Write reports a closed socket
}

// writeBody writes a value for as long as the client keeps reading it.
func writeBody(w http.ResponseWriter, value []byte) {
	connection := http.NewResponseController(w)
	begun := time.Now()
	for part := range slices.Chunk(value, writeSize) {
		if len(value) > writeSize {
			_ = connection.SetWriteDeadline(nextDeadline(begun)) // Write reports a closed socket
		}
		if _, err := w.Write(part); err != nil {
			return
		}
	}
}
