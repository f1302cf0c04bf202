package cluster

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// Facts about a key's value refer to the store after all committed entries. The world reads that store from the first
// server to apply the last entry, and saves it if that server crashes.

// committedStore locates the store that has applied all committed entries. The checkers' model is no substitute,
// because a service with a rule missing may hold different values.
type committedStore struct {
	server raft.ID       // first to apply the last entry; None once it crashes
	keys   []kv.KeyValue // its store at the crash; read-only
	cache  storeCache
}

// storeCache is the last store that committedKeys has read. It is valid until the next commit.
type storeCache struct {
	committed raft.Index
	keys      []kv.KeyValue // sorted by key
}

// clone returns a copy without the cache, which points into a service's memory.
func (store *committedStore) clone() committedStore {
	return committedStore{server: store.server, keys: store.keys}
}

// moveTo records that server id was the first to apply a new entry.
func (store *committedStore) moveTo(id raft.ID) { store.server = id }

// committedKeys returns the store after all committed entries.
func (store *committedStore) committedKeys(sys *system) []kv.KeyValue {
	if store.server == raft.None {
		return store.keys
	}
	if store.cache.committed != sys.committed {
		st := sys.servers[store.server-1].serviceStatus()
		if st == nil {
			return store.keys
		}
		store.cache = storeCache{committed: sys.committed, keys: st.Keys}
	}
	return store.cache.keys
}

// saveBeforeCrash saves the committed values if they live on s, which is about to crash.
func (store *committedStore) saveBeforeCrash(sys *system, s *server) {
	if store.server == s.id {
		store.keys = store.committedKeys(sys)
		store.server = raft.None
	}
}

// value returns the value of a key after all committed entries, or nil.
func (store *committedStore) value(sys *system, key string) []byte {
	keys := store.committedKeys(sys)
	i, found := slices.BinarySearchFunc(keys, key, func(k kv.KeyValue, key string) int { return strings.Compare(k.Key, key) })
	if found {
		return keys[i].Value
	}
	return nil
}
