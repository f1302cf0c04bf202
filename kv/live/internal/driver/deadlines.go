//go:build !js

package driver

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"
)

// An HTTP operation's value crosses up to three links: from the client, to or from the leader, and back to the client.
// A transfer times out only if it stalls or exceeds maxTransferTime.

const (
	// operationTimeout is how long a server waits for the leader without seeing progress.
	operationTimeout = 5 * time.Second
	// silenceTimeout is how long an HTTP client may go without sending or reading.
	silenceTimeout = 30 * time.Second
	// maxTransferTime caps each transfer's total duration.
	maxTransferTime = 10 * time.Minute
	// writeSize is the number of bytes that a client must read within silenceTimeout.
	writeSize = 16 << 10
)

var (
	errNoResult = fmt.Errorf("no result within %v", operationTimeout)
	errTooLong  = fmt.Errorf("no result within %v, because the link to the leader is too slow", maxTransferTime)
)

// nextDeadline returns the time by which a client transfer must next make progress.
func nextDeadline(begun time.Time) time.Time {
	remaining := maxTransferTime - time.Since(begun)
	return time.Now().Add(min(silenceTimeout, remaining))
}

// requestBody wraps a request's body, extending the connection's deadlines as long as data keeps arriving.
type requestBody struct {
	io.ReadCloser
	connection *http.ResponseController
	begun      time.Time
	err        error // the first read error, including io.EOF
}

// withMovingDeadline wraps r's body in a requestBody. It returns a copy of r, because net/http needs the original to
// keep its body.
func withMovingDeadline(w http.ResponseWriter, r *http.Request) *http.Request {
	r = r.WithContext(r.Context())
	r.Body = &requestBody{ReadCloser: r.Body, connection: http.NewResponseController(w), begun: time.Now()}
	return r
}

// Read stops setting deadlines once the body has ended, because net/http would cancel the request when one expired.
func (b *requestBody) Read(p []byte) (n int, err error) {
	if b.err != nil {
		return 0, b.err
	}
	deadline := nextDeadline(b.begun)
	_ = b.connection.SetReadDeadline(deadline)                      // Read reports a closed socket
	_ = b.connection.SetWriteDeadline(deadline.Add(silenceTimeout)) // leave time for an error response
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
