package facts

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// ValueAt returns a server's value for a key. The keys are sorted.
func ValueAt(s *cluster.ServerView, key string) (value []byte, ok bool) {
	i, ok := findKey(s, key)
	if !ok {
		return nil, false
	}
	return s.KV.Keys[i].Value, true
}

// findKey returns the position of a key in a server's store, and whether it is there.
func findKey(s *cluster.ServerView, key string) (int, bool) {
	return slices.BinarySearchFunc(s.KV.Keys, key, func(e kv.KeyValue, k string) int { return strings.Compare(e.Key, k) })
}

// KeyInColumn returns the key and the value in column k of a server's table of values, from 0. The table begins with
// buttonKey and wraps around, because the keys of a workload would push that key out of view.
// k must be less than the number of keys.
func KeyInColumn(s *cluster.ServerView, k int) *kv.KeyValue {
	if first, ok := findKey(s, buttonKey); ok {
		k = (first + k) % len(s.KV.Keys)
	}
	return &s.KV.Keys[k]
}

// buttonKey is the key that the buttons of the visualizer write.
const buttonKey = "x"

// RecentEntries is the number of entries at the end of a log that decide on the key in use.
const RecentEntries = 16

// KeyInUse returns the key whose value the picture shows beside a server's log: that of the latest command, or "" if there
// is none to show. Under a workload it returns a key that does not change, so that the column does not flicker.
func KeyInUse(v *cluster.View, entries *Entries, s *cluster.ServerView) string {
	if !UnderLoad(v) {
		if key := retriedKey(v); key != "" {
			return key
		}
		if key, found := lastKey(entries, &s.Raft); found {
			return key
		}
	}

	// Under a workload, or without a recent command, use the first column of the most advanced store.
	if latest := MostApplied(v); len(latest.KV.Keys) > 0 {
		return KeyInColumn(latest, 0).Key
	}
	if len(v.Clients) == 0 {
		return ""
	}
	return buttonKey
}

// retriedKey returns the key of the latest operation if that was a retry, which may have needed no entry.
// Otherwise it returns "".
func retriedKey(v *cluster.View) string {
	d := &v.Service.Duplicate
	// d is the latest duplicate of a write. It is the latest operation only if no client has begun another one since.
	if d.Of == nil || slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool { return c.Since > d.At }) {
		return ""
	}
	return d.Of.Op.Key
}

// lastKey returns the key of the last command among the recent entries. An entry that the scenario has put into the log
// before the run has the key "".
func lastKey(entries *Entries, r *raft.Status) (key string, found bool) {
	for i := r.Last(); i >= r.FirstIndex() && i+RecentEntries > r.Last(); i-- {
		e := entries.Decode(r.Entry(i))
		if e.ID.Client == cluster.GivenClient {
			return "", true
		}
		if e.ID.Client != 0 && e.Op.Key != "" {
			return e.Op.Key, true
		}
	}
	return "", false
}

// WasReplaced reports whether the last known write to a key, up to an index, replaced its value. An index of 0 is no
// limit. Callers use it to shorten a long value: they keep the start of a replaced value, and otherwise the end, which
// has the newest Appends.
func WasReplaced(v *cluster.View, key string, index raft.Index) bool {
	list := v.Service.Executions
	if index > 0 {
		list = UpTo(list, index)
	}
	for _, x := range slices.Backward(list) {
		replaces := x.Op.Kind == kv.Put || x.Swapped // Swapped is a successful compare-and-swap
		writes := replaces || x.Op.Kind == kv.Append
		// A skipped command had no effect: it was a duplicate, or its session had ended.
		if writes && x.Op.Key == key && !x.Skipped {
			return replaces && !UnderLoad(v) // the values of a workload differ at the end
		}
	}
	return false
}
