//go:build !js

package driver

import (
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// request is a client request and the connection it arrived on.
type request struct {
	wire.Request
	conn   *wire.Conn
	export *export // the connection's export state; Export requests only
}

type response struct {
	*wire.Response
	conn *wire.Conn
}

func (r *request) response(status kv.Status, reason string) response {
	return response{&wire.Response{Tag: r.Tag, Status: status, Value: []byte(reason)}, r.conn}
}

// send queues the response, or disconnects the client if it isn't reading its responses.
func (r response) send() {
	if !r.conn.Send(r.Response) {
		r.conn.Close()
	}
}

const overloaded = "the server has too many requests"

// arrivalInterval is the minimum time between progress reports to a client. It is well below the client's timeout.
const arrivalInterval = 100 * time.Millisecond

// reportArrival returns a Conn.OnProgress callback that acknowledges incoming data, so the client doesn't resend
// requests that are still crossing a slow link.
func reportArrival(conn *wire.Conn) func(int) {
	last := time.Now()
	return func(int) {
		if time.Since(last) >= arrivalInterval {
			last = time.Now()
			conn.Send(wire.Arrival(conn.Received()))
		}
	}
}
