package server

import "raftarium/kv"

// Value returns key's value on a server created by [New]. The caller must not modify it.
// This isn't a linearizable read, but a driver can use it to pick a compare-and-swap's
// expected value.
func Value(server kv.Server, key string) []byte {
	return server.(*machine).store.Get([]byte(key))
}

// ValueSize returns the length of key's [Value], so that a driver can limit it.
func ValueSize(server kv.Server, key string) int { return len(Value(server, key)) }

// StoreSize returns the total bytes of keys and values on a server created by [New]. Keys
// with empty values don't count.
func StoreSize(server kv.Server) int { return server.(*machine).store.Size() }
