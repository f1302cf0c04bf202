package check

import (
	"slices"

	"raftarium/raft"
)

// This file is purely an optimisation. A restarted server reloads and reapplies its whole log, which would mean
// rehashing every entry. But simulated servers get their logs as slices of one immutable array (see raft.Start), so a
// prefix that has been verified against the committed log can be recognised by its address and skipped.
//
// Nothing is skipped after a violation, so that the same problem is reported on the other servers too.

// knownLog caches a log prefix that is known to match the committed log.
type knownLog struct {
	entries []raft.Entry // never shrinks
	configs []int        // positions of the configuration entries, in increasing order
	// former is what entries was before the array was reallocated. Some servers still refer to it.
	former []raft.Entry
}

// sharedPrefix returns how many leading elements of a and b occupy the same memory: 5 for log[:5] and log[:8], but 0
// for log and a copy of it.
func sharedPrefix(a, b []raft.Entry) int {
	n := min(len(a), len(b))
	if n == 0 || &a[0] != &b[0] {
		return 0
	}
	return n
}

// countIn returns the length of the already verified prefix of entries.
func (k *knownLog) countIn(entries []raft.Entry) int {
	return max(sharedPrefix(entries, k.entries), sharedPrefix(entries, k.former))
}

// extend records that entries, from index 1 on, match the committed log.
func (k *knownLog) extend(entries []raft.Entry) {
	if len(entries) <= len(k.entries) {
		return
	}

	if moved := sharedPrefix(entries, k.entries) == 0; moved {
		k.former = k.entries
	}
	for i := len(k.entries); i < len(entries); i++ {
		if entries[i].Kind == raft.EntryConfig {
			k.configs = append(k.configs, i)
		}
	}
	k.entries = entries
}

func (k *knownLog) clone() knownLog {
	return knownLog{entries: k.entries, configs: slices.Clip(k.configs), former: k.former}
}

// knownOnDisk returns how many of a restarted server's first known entries can be skipped. They must already be in both
// s.requested and s.durable, because skipped entries aren't added.
func knownOnDisk(committed *committedLog, s *server, known int) int {
	n := min(known, s.requested.len(), s.durable.len())
	if !committed.isIn(&s.requested, n) || !committed.isIn(&s.durable, n) {
		return 0
	}
	return n
}
