package remote

import (
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// endpoint is the address of a server, with the connection that all calls share. pool.mu
// guards its fields.
type endpoint struct {
	address string
	// number names the endpoint to the client machine, from 1. It differs from the server's
	// ID, which is unknown at first.
	number  raft.ID
	given   bool  // the user has given the address, as opposed to a server
	failure error // why the last connection or dial failed; nil while connected

	// An endpoint is idle, dialing or connected. The last three fields are zero unless it is connected.
	dialing bool
	conn    *wire.Conn
	server  raft.ID // from the greeting
	sent    uint64  // requests on conn
}

// origin returns a remark for an error that names the endpoint's address, or "" if the user knows that address.
func (e *endpoint) origin() string {
	if e.given {
		return ""
	}
	return "; the cluster lists that address for one of its servers"
}
