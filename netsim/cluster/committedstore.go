package cluster

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/raft"
)

// A fact about the value of a key refers to the store after all committed entries. The world reads it from the server
// that was the first to apply the last entry, and keeps it if that server crashes.

// newestStore locates the store that has applied all committed entries. The judge's model cannot
// replace it: a service that lacks a rule has other values.
type newestStore struct {
	server raft.ID       // the first server that applied the last entry; None after its crash
	keys   []kv.KeyValue // its store at the crash; read-only
	cache  storeCache
}

// storeCache is the last store that committedKeys has read. It is valid until the next commit.
type storeCache struct {
	committed raft.Index
	keys      []kv.KeyValue // sorted by key
}

// clone returns a copy without the cache, which refers to the memory of a service.
func (store *newestStore) clone() newestStore {
	return newestStore{server: store.server, keys: store.keys}
}

// moveTo records the server that is the first to have applied a further entry.
func (store *newestStore) moveTo(id raft.ID) { store.server = id }

// committedKeys returns the store after all committed entries.
func (store *newestStore) committedKeys(sys *system) []kv.KeyValue {
	if store.server == raft.None {
		return store.keys
	}
	if store.cache.committed != sys.committed {
		var st kv.ServerStatus
		s := &sys.servers[store.server-1]
		if !s.up || callMachine("Inspect", func() { s.kv.Inspect(&st) }) != "" {
			return store.keys
		}
		store.cache = storeCache{committed: sys.committed, keys: st.Keys}
	}
	return store.cache.keys
}

// rescue keeps the committed values before a server crashes.
func (store *newestStore) rescue(sys *system, s *server) {
	if store.server == s.id {
		store.keys = store.committedKeys(sys)
		store.server = raft.None
	}
}

// value returns the value of a key after all committed entries, or nil.
func (store *newestStore) value(sys *system, key string) []byte {
	keys := store.committedKeys(sys)
	i, found := slices.BinarySearchFunc(keys, key, func(k kv.KeyValue, key string) int { return strings.Compare(k.Key, key) })
	if found {
		return keys[i].Value
	}
	return nil
}
