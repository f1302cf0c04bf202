package facts

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// ValueAt returns the value that s stores for key.
func ValueAt(s *cluster.ServerView, key string) (value []byte, ok bool) {
	i, ok := findKey(s, key)
	if !ok {
		return nil, false
	}
	return s.KV.Keys[i].Value, true
}

// findKey binary-searches s's sorted keys.
func findKey(s *cluster.ServerView, key string) (int, bool) {
	return slices.BinarySearchFunc(s.KV.Keys, key, func(e kv.KeyValue, k string) int { return strings.Compare(e.Key, k) })
}

// KeyInColumn returns the key and value in the 0-based column k of s's value table. The table starts at buttonKey and
// wraps around, so that a workload's keys can't push it out of view. k must be less than the number of keys.
func KeyInColumn(s *cluster.ServerView, k int) *kv.KeyValue {
	if first, ok := findKey(s, buttonKey); ok {
		k = (first + k) % len(s.KV.Keys)
	}
	return &s.KV.Keys[k]
}

// buttonKey is the key that the visualizer's buttons write to by default.
const buttonKey = "x"

// RecentEntries is how many entries [KeyInUse] examines at the end of a log.
const RecentEntries = 16

// KeyInUse returns the key whose value is shown beside s's log, or "" if there is none. Normally that's the latest
// command's key. Under a workload it picks a stable key, so that the column doesn't flicker.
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

// ViolatedKey returns the key that a violation is about, or "". For a violation at a log index, that's the key of the
// command that was applied there, or else of a command that a server stores there.
func ViolatedKey(v *cluster.View, violation *check.Violation) string {
	if violation.Index == 0 {
		return violation.Key
	}
	for _, x := range v.Service.Executions {
		if x.Index == violation.Index && IsFromClient(&x.Command) {
			return x.Op.Key
		}
	}
	for i := range v.Servers {
		if e := v.Servers[i].Raft.Entry(violation.Index); e != nil {
			if command := CommandOf(e); IsFromClient(&command) {
				return command.Op.Key
			}
		}
	}
	return ""
}

// retriedKey returns the latest operation's key if that operation was a retry, or "" otherwise. A retry may leave no
// entry in the log.
func retriedKey(v *cluster.View) string {
	d := &v.Service.Duplicate
	// d is the latest duplicate write. It's only the latest operation if no client has started another since.
	if d.Of == nil || slices.ContainsFunc(v.Clients, func(c cluster.ClientView) bool { return c.Since > d.At }) {
		return ""
	}
	return d.Of.Op.Key
}

// lastKey returns the key of the last command among the recent entries. Entries preloaded by the scenario have the key
// "".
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

// WasReplaced reports whether the last known write to key, up to index, replaced the value. An index of 0 means no
// limit. Callers use it to truncate long values: they keep the start of a replaced value, and otherwise the end, where
// the newest Appends are. It's always false under a workload.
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
			return replaces && !UnderLoad(v) // a workload's values differ at the end
		}
	}
	return false
}
