package server

import "raftarium/kv"

// Value returns a key's value in a server of this package. The result is immutable. It is no
// linearizable read: a driver can use it to choose the old value of a compare-and-swap.
func Value(server kv.Server, key string) []byte {
	return server.(*machine).store.get([]byte(key))
}
