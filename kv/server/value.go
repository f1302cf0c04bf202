package server

import "raftarium/kv"

// Value returns a key's value in a server of this package. The result is immutable. It is no
// linearizable read: a driver can use it to choose the old value of a compare-and-swap.
func Value(server kv.Server, key string) []byte {
	return server.(*machine).store.Get([]byte(key))
}

// ValueSize returns the length of a key's value in a server of this package. A driver can
// use it to limit values.
func ValueSize(server kv.Server, key string) int { return len(Value(server, key)) }

// StoreSize returns the bytes of all keys and values in a server of this package. A key
// with the empty value does not count.
func StoreSize(server kv.Server) int { return server.(*machine).store.Size() }
