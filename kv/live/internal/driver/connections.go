//go:build !js

package driver

import (
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// request is a request with its connection.
type request struct {
	wire.Request
	conn   *wire.Conn
	export *export // of the connection, if the request is an Export
}

type response struct {
	*wire.Response
	conn *wire.Conn
}

func (r *request) response(status kv.Status, reason string) response {
	return response{&wire.Response{Tag: r.Tag, Status: status, Value: []byte(reason)}, r.conn}
}

// send disconnects a client that does not read its responses.
func (r response) send() {
	if !r.conn.Send(r.Response) {
		r.conn.Close()
	}
}

const overloaded = "the server has too many requests"

// arrivalInterval is the least time between two reports to a client. It is well below the
// client's timeout.
const arrivalInterval = 100 * time.Millisecond

// reportArrival returns the function for Conn.OnProgress. Its reports keep a client from sending
// copies of requests that only wait for a slow link.
func reportArrival(conn *wire.Conn) func(int) {
	last := time.Now()
	return func(int) {
		if time.Since(last) >= arrivalInterval {
			last = time.Now()
			conn.Send(wire.Arrival(conn.Received()))
		}
	}
}
