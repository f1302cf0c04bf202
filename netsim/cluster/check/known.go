package check

import (
	"slices"

	"raftarium/raft"
)

// Servers of a simulation start with logs in the same memory, which is immutable (see
// raft.Start). The judge hashes such a log once: entries that matched the committed log
// still match it. So the cost of a restart does not grow with the run.
//
// After a violation, the judge checks every entry again, because another server with the
// same fault counts as another violation.

// knownLog is a slice of entries from index 1 on that match the committed log.
type knownLog struct {
	entries []raft.Entry
	configs []int // positions of the configuration entries
	// former contains the same entries at their previous address in memory.
	former []raft.Entry
}

// knownPrefix returns the number of entries, from index 1 on, that are in the known log.
func (j *Judge) knownPrefix(entries []raft.Entry) int {
	if len(entries) == 0 || !j.isFlawless() {
		return 0
	}
	for _, known := range [...][]raft.Entry{j.knownLog.entries, j.knownLog.former} {
		if len(known) > 0 && &entries[0] == &known[0] {
			return min(len(entries), len(known))
		}
	}
	return 0
}

// isFlawless reports whether there is no violation so far, and all properties are checked.
func (j *Judge) isFlawless() bool {
	return len(j.violations) == 0 && !j.unsafe && !j.notExactlyOnce && j.cfg.Judged == nil
}

// extendKnownLog records that entries, from index 1 on, match the committed log.
func (j *Judge) extendKnownLog(entries []raft.Entry) {
	k := &j.knownLog
	if len(entries) <= len(k.entries) || !j.isFlawless() {
		return
	}
	if len(k.entries) > 0 && &entries[0] != &k.entries[0] {
		k.former = k.entries
	}
	for i := len(k.entries); i < len(entries); i++ {
		if entries[i].Kind == raft.EntryConfig {
			k.configs = append(k.configs, i)
		}
	}
	k.entries = entries
}

// skipKnown processes the known part of the log on a server's disk, and returns its
// length. The disk must have had the same content before.
func (j *Judge) skipKnown(s *server, log []raft.Entry) int {
	n := min(j.knownPrefix(log), s.requested.len(), s.durable.len())
	if n == 0 || s.requested.base > 0 || s.durable.base > 0 || j.chain(&s.requested, n) != j.committedChain(n) || j.chain(&s.durable, n) != j.committedChain(n) {
		return 0
	}
	for _, i := range j.knownLog.configs {
		if i < n {
			j.recordConfig(s, &log[i])
		}
	}
	return n
}

// StartedShared implements Started for a log that begins with entries in shared memory,
// followed by rest. It returns the number of entries, from index 1 on, that match the
// committed log.
func (j *Judge) StartedShared(id raft.ID, state raft.HardState, shared, rest []raft.Entry) int {
	s := j.server(id)
	if s == nil {
		return 0
	}
	s.clearVolatile()
	s.up = true
	s.configs = append(s.configs[:0], j.initialConfig())
	known := j.restore(id, s, state, 0, shared, rest)
	j.extendKnownLog(shared[:min(known, len(shared))])
	return known
}

// Reported contains the operations that a server has reported as performed, up to an
// index.
type Reported struct {
	performed []doneSet
}

// Reported returns the reports of a server up to its last applied index. ok is false
// after a violation: then Resumed cannot use them.
func (j *Judge) Reported(id raft.ID) (r Reported, ok bool) {
	s := j.server(id)
	if s == nil || !j.isFlawless() {
		return r, false
	}
	r.performed = cloneSets(s.performed)
	return r, true
}

// Known returns the number of entries, from index 1 on, that the judge has already
// compared with the committed log, in the same memory. It is 0 after a violation.
func (j *Judge) Known(entries []raft.Entry) int { return j.knownPrefix(entries) }

// Resumed records that a service adopted the state of another one instead of executing
// its log. r contains the reports of that service.
func (j *Judge) Resumed(id raft.ID, r Reported) {
	if s := j.server(id); s != nil {
		s.performed = cloneSets(r.performed)
	}
}

func cloneSets(sets []doneSet) []doneSet {
	c := slices.Clone(sets)
	for i := range c {
		c[i] = c[i].clone()
	}
	return c
}
