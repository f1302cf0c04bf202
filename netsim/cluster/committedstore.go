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
}

// storeCache is the last store that committedKeys has read. It is valid until the next commit.
type storeCache struct {
	committed raft.Index
	keys      []kv.KeyValue // sorted by key
}

// committedKeys returns the store after all committed entries.
func (w *World) committedKeys() []kv.KeyValue {
	if w.newestStore.server == raft.None {
		return w.newestStore.keys
	}
	if w.cachedStore.committed != w.committed {
		var st kv.ServerStatus
		s := &w.servers[w.newestStore.server-1]
		if !s.up || callMachine("Inspect", func() { s.kv.Inspect(&st) }) != "" {
			return w.newestStore.keys
		}
		w.cachedStore = storeCache{committed: w.committed, keys: st.Keys}
	}
	return w.cachedStore.keys
}

// keepStore keeps the committed values before a server crashes.
func (w *World) keepStore(s *server) {
	if w.newestStore.server == s.id {
		w.newestStore = newestStore{keys: w.committedKeys()}
	}
}

// committedValue returns the value of a key after all committed entries, or nil.
func (w *World) committedValue(key string) []byte {
	keys := w.committedKeys()
	i, found := slices.BinarySearchFunc(keys, key, func(k kv.KeyValue, key string) int { return strings.Compare(k.Key, key) })
	if found {
		return keys[i].Value
	}
	return nil
}
