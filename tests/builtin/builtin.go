// Package builtin bundles raftarium's own Raft, server and client. Handouts omit it.
package builtin

import (
	"raftarium/kv/client"
	"raftarium/kv/server"
	"raftarium/netsim/cluster"
	"raftarium/raft/core"
)

// Code returns raftarium's own machines. Replace a field of the result to run one of yours.
func Code() cluster.Code {
	return cluster.Code{Raft: core.Implementation(), Server: server.Implementation(), Client: client.Implementation()}
}
