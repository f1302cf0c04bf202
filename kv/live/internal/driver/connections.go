//go:build !js

package driver

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// Each connection of a client has a goroutine, which runs the code of this file. It never touches the
// machines: it queues the requests for the loop.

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

func (s *server) acceptClient(w http.ResponseWriter, r *http.Request) {
	defer s.metrics.clients.Add(-1)
	if limit := s.connections / 2; s.metrics.clients.Add(1) > int64(limit) {
		http.Error(w, fmt.Sprintf("the server has reached its limit of %d clients", limit), http.StatusServiceUnavailable)
		return
	}
	status := *s.status.Load()
	status.Problem = s.problem()
	if conn := wire.Accept(w, r, &status); conn != nil {
		conn.OnProgress(reportArrival(conn))
		s.serveClient(conn, &status)
	}
}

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

// connectLocally connects the gateway to its own server. The server's address may not work
// here: a name can mean another interface, or differ from that of the certificate.
func (s *server) connectLocally() (*wire.Conn, wire.Status) {
	near, far := wire.Pipe()
	status := s.status.Load()
	s.running.Go(func() { s.serveClient(far, status) })
	return near, *status
}

// serveClient queues the requests of a client that has received a status.
func (s *server) serveClient(conn *wire.Conn, told *wire.Status) {
	defer conn.Close()
	defer context.AfterFunc(s.ctx, conn.Close)()
	s.clientConns.Store(conn, nil)
	defer s.clientConns.Delete(conn)
	if !maps.Equal(told.Members, s.status.Load().Members) {
		conn.Send(s.membersUpdate())
	}

	e := export{clones: make(chan kv.Server, 1)}
	for {
		r := request{conn: conn}
		b, err := conn.Receive(wire.MaxClientFrame)
		if err == nil {
			r.Request, err = wire.DecodeRequest(b)
		}
		if err != nil {
			return
		}
		s.metrics.requests.Add(1)
		if r.Kind == wire.Export { // any Get proves that the state is current
			r.Op = kv.Op{Kind: kv.Get, Key: "export"}
			r.export = &e
		}
		if s.ctx.Err() != nil { // the server has stopped, and the connection is about to close
			return
		}

		if err := r.Check(); err != nil {
			r.response(wire.Invalid, err.Error()).send()
		} else if r.Kind == wire.NextPage {
			e.nextPage(&r).send()
		} else if !s.enqueue(r) {
			r.response(kv.Busy, overloaded).send()
		}
	}
}

// enqueue passes a request to the loop, which subtracts its size from s.queued. It returns false if the queue is full.
func (s *server) enqueue(r request) bool {
	if s.queued.Add(int64(r.Size())) <= maxQueued {
		select {
		case s.requests <- r:
			return true
		default:
		}
	}
	s.queued.Add(-int64(r.Size()))
	return false
}
