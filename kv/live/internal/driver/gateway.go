//go:build !js

package driver

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
)

const (
	sessionHeader   = "Raftarium-Session"
	seqHeader       = "Raftarium-Seq"
	duplicateHeader = "Raftarium-Duplicate"
)

var errSlowRequest = fmt.Errorf("the value arrives too slowly: it may pause for %v, and take %v in all; the operation had no effect",
	silenceTimeout, maxTransferTime)

// httpGateway lets any server accept operations over HTTP. It parses each request, forwards it to the leader through
// its own client, and converts the result into an HTTP response.
type httpGateway struct {
	client  atomic.Pointer[remote.Client] // nil until the server has joined its cluster
	timeout time.Duration                 // see operationTimeout
	running atomic.Int64                  // operations in progress
}

// serve forwards op to the leader and writes the response.
func (g *httpGateway) serve(w http.ResponseWriter, r *http.Request, op kv.Op) {
	defer g.running.Add(-1)
	if g.running.Add(1) > maxHTTPOperations {
		writeError(w, refusal(kv.Busy, overloaded))
		return
	}
	if encoding := contentEncoding(r); encoding != "" && op.Kind.Writes() {
		w.Header().Set("Accept-Encoding", "identity")
		err := refusal(wire.Invalid, "this server does not decode the Content-Encoding %.40q: send the plain value, or omit the header to store the encoded bytes", encoding)
		http.Error(w, err.Error(), http.StatusUnsupportedMediaType)
		return
	}

	c, err := parseCondition(r.Header)
	if err != nil {
		writeError(w, err)
		return
	}
	request, err := parseRequest(r, op, c)
	if err != nil {
		writeError(w, err)
		return
	}

	response, err := g.execute(r.Context(), request)
	beginResponse(w)
	if response.Duplicate && request.Seq != 0 { // hide the gateway's own retries from the caller
		w.Header().Set(duplicateHeader, "true")
	}
	switch {
	case err != nil:
		writeError(w, err)
	case op.Kind == kv.Get:
		writeValue(w, response.Value, c)
	case op.Kind == kv.Register:
		fmt.Fprintf(w, "%x\n", response.Value)
	case c.present() && !response.Swapped:
		http.Error(w, conditionFailed+"; the operation had no effect", http.StatusPreconditionFailed)
	default:
		if r.Method == http.MethodPut {
			w.Header().Set("ETag", etag([]byte(request.Value)))
		}
		w.WriteHeader(http.StatusNoContent)
	}
}

// contentEncoding returns the request's first Content-Encoding other than identity, or "".
func contentEncoding(r *http.Request) string {
	if r.Method == http.MethodDelete { // a DELETE carries no value
		return ""
	}
	for name := range strings.SplitSeq(strings.Join(r.Header["Content-Encoding"], ","), ",") {
		name = strings.TrimSpace(name)
		if name != "" && !strings.EqualFold(name, "identity") {
			return name
		}
	}
	return ""
}

const conditionFailed = "the value does not satisfy the condition"

func writeValue(w http.ResponseWriter, value []byte, c condition) {
	match, noneMatch := c.evaluate(value)
	if !match {
		http.Error(w, conditionFailed, http.StatusPreconditionFailed)
		return
	}
	w.Header().Set("ETag", etag(value))
	if !noneMatch {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	w.Header().Set("Content-Length", strconv.Itoa(len(value)))
	writeBody(w, value)
}

// execute sends a request to the leader. A write without a session borrows one from the gateway.
func (g *httpGateway) execute(ctx context.Context, request wire.Request) (wire.Response, error) {
	client := g.client.Load()
	if client == nil {
		return wire.Response{}, refusal(kv.Busy, "the server has not joined a cluster yet")
	}
	ctx, release := g.operationContext(ctx)
	defer release()
	if request.Seq == 0 && (request.Kind == kv.Get || request.Kind.Writes()) {
		return client.DoIf(ctx, request.Op, request.Condition)
	}
	return client.Call(ctx, request)
}

// operationContext returns a context that is cancelled after g.timeout without progress, or once maxTransferTime has
// passed.
func (g *httpGateway) operationContext(parent context.Context) (ctx context.Context, release func()) {
	begun := time.Now()
	ctx, cancel := context.WithCancelCause(parent)
	timer := time.AfterFunc(g.timeout, func() { cancel(errNoResult) })
	ctx = remote.WithProgress(ctx, func() {
		if time.Since(begun) >= maxTransferTime {
			cancel(errTooLong)
			return
		}
		timer.Reset(g.timeout)
	})
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}

// parseRequest builds a request from op, the headers and the body. It reads the body last, so that a bad header is
// rejected immediately.
func parseRequest(r *http.Request, op kv.Op, c condition) (request wire.Request, err error) {
	request.Op = op
	if namesKey := op.Kind == kv.Get || op.Kind.Writes(); namesKey {
		if err := refuseQuery(r); err != nil {
			return request, err
		}
	}
	request.Session, request.Seq, err = parseSession(r.Header, op.Kind)
	if err != nil {
		return request, err
	}
	if !op.Kind.Writes() {
		if c.present() && op.Kind != kv.Get {
			return request, refusal(wire.Invalid, "a session has no ETag: omit If-Match and If-None-Match")
		}
		return request, nil
	}

	if err := refuseUnsupported(r, c); err != nil {
		return request, err
	}
	if c.present() {
		request.Condition = string(wire.JSON(c))
	}
	if r.Method != http.MethodDelete { // a DELETE puts the empty value
		request.Value, err = readValue(r)
	}
	return request, err
}

// parseSession parses the two session headers. A write needs both or neither, an Expire needs the token, and other
// kinds ignore them.
func parseSession(h http.Header, kind kv.Kind) (session wire.Session, seq uint64, err error) {
	// An empty header counts as present, so that an unset shell variable can't disable deduplication.
	inSession := kind.Writes() && (h[sessionHeader] != nil || h[seqHeader] != nil)
	if inSession || kind == kv.Expire {
		token, err := hex.DecodeString(h.Get(sessionHeader))
		if err != nil || len(token) != len(session) {
			return session, 0, refusal(wire.Invalid, "the header %s needs the token from POST /session", sessionHeader)
		}
		session = wire.Session(token)
	}
	if inSession {
		seq, err = strconv.ParseUint(h.Get(seqHeader), 10, 64)
		if err != nil || seq == 0 {
			return session, 0, refusal(wire.Invalid, "the header %s needs the number of the operation: 1, 2, 3 and so on", seqHeader)
		}
	}
	return session, seq, nil
}

var errValueTooLarge = refusal(wire.TooLarge, "the value exceeds the limit of %d bytes", wire.MaxValue)

var errLengthRequired = errors.New("an HTTP/1.0 write needs the header Content-Length; the operation had no effect")

func readValue(r *http.Request) (string, error) {
	// HTTP/1.0 has no other way to announce a body, so net/http would take any value for an empty one.
	if !r.ProtoAtLeast(1, 1) && r.Header.Get("Content-Length") == "" {
		return "", errLengthRequired
	}
	if r.ContentLength > wire.MaxValue {
		return "", errValueTooLarge
	}
	value, err := io.ReadAll(io.LimitReader(r.Body, wire.MaxValue+1))
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return "", errSlowRequest
	}
	if err != nil {
		return "", refusal(wire.Invalid, "cannot read the value: %v", err)
	}
	drain(r.Body)
	if len(value) > wire.MaxValue { // the request had no Content-Length
		return "", errValueTooLarge
	}
	return string(value), nil
}

func refusal(status kv.Status, format string, args ...any) error {
	return &remote.Error{Status: status, Cause: fmt.Errorf(format, args...)}
}

func writeError(w http.ResponseWriter, err error) {
	code, text := http.StatusServiceUnavailable, err.Error()
	switch e, isRemote := errors.AsType[*remote.Error](err); {
	case errors.Is(err, errSlowRequest):
		w.Header().Set("Connection", "close")
		code = http.StatusRequestTimeout
	case errors.Is(err, errLengthRequired):
		w.Header().Set("Connection", "close") // the unread value must not pass for the next request
		code = http.StatusLengthRequired
	case !isRemote:
		code = http.StatusInternalServerError
	case e.Status == wire.Superseded:
		code = http.StatusConflict
	case e.Maybe:
		code = http.StatusGatewayTimeout
	case e.Status == kv.Expired:
		code, text = http.StatusGone, "the session has ended; this request had no effect, but an earlier one may have had"
	case e.Status == wire.Invalid:
		code = http.StatusBadRequest
	case e.Status == wire.TooLarge:
		code = http.StatusRequestEntityTooLarge
	}
	http.Error(w, text, code)
}
