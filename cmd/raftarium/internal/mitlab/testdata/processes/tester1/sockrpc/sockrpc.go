// Package sockrpc marks the place of the sockets, which `raftarium lab` replaces.
package sockrpc
