package remote

import (
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// endpoint is a server address and its connection, which all calls share. address, number and userSupplied are constant
// once it's in use; pool.mu guards the rest.
type endpoint struct {
	address string
	// number is the 1-based ID that the client machine uses for this endpoint. It isn't the server's ID, which is
	// initially unknown.
	number       raft.ID
	userSupplied bool  // the address came from the user rather than a server
	failure      error // why the last connection or dial failed; nil while connected

	// An endpoint is idle, dialling or connected. The last three fields are zero unless it is connected.
	dialing bool
	conn    *wire.Conn
	server  raft.ID // the ID in the server's greeting
	sent    uint64  // requests sent on conn
}

// origin returns an error message suffix saying where the address came from, or "" if the user supplied it.
func (e *endpoint) origin() string {
	if e.userSupplied {
		return ""
	}
	return "; the cluster lists that address for one of its servers"
}
