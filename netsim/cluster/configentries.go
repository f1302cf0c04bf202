package cluster

import (
	"bytes"
	"slices"

	"raftarium/raft"
)

// configEntries lists the latest configuration entries that leaders have appended, oldest first. An entry holds a whole
// configuration, so what it changes depends on its predecessor, which may be far back in the log or in a snapshot.
// Clones and views share the list, so a change makes a new one.
type configEntries []configEntry

// configEntry is a configuration entry with the configuration that it replaced.
type configEntry struct {
	entry         raft.Entry
	author        raft.ID
	before, after raft.Config
}

// with returns the list plus the configurations that s has just appended as a leader. s.status must still describe the
// state before the step that requested sv.
func (list configEntries) with(s *server, sv *raft.Save) configEntries {
	const kept = 64
	st := &s.status
	if st.Role != raft.Leader {
		return list
	}
	for i := range sv.Entries {
		e := &sv.Entries[i]
		isNew := e.Kind == raft.EntryConfig && e.Term == st.Term && e.Index > st.ConfigIndex
		if !isNew || list.find(e) != nil {
			continue
		}
		if after, err := raft.DecodeConfig(e.Data); err == nil {
			added := configEntry{entry: *e, author: s.id, before: list.lastConfigOf(s), after: after}
			list = append(slices.Clip(list[max(len(list)-kept, 0):]), added)
		}
	}
	return list
}

// lastConfigOf returns the last configuration in a leader's log. Its status lags behind if it appends two in one step,
// or only adopts them once they commit.
func (list configEntries) lastConfigOf(s *server) raft.Config {
	for _, c := range slices.Backward(list) {
		if c.author == s.id && c.entry.Term == s.status.Term && c.entry.Index > s.status.ConfigIndex {
			return c.after
		}
	}
	return s.status.Config
}

// find returns e's record, or nil. It also compares the data, because a faulty Raft can have two leaders in one term.
func (list configEntries) find(e *raft.Entry) *configEntry {
	for i := range list {
		if c := &list[i]; c.entry.Index == e.Index && c.entry.Term == e.Term && bytes.Equal(c.entry.Data, e.Data) {
			return c
		}
	}
	return nil
}

// onlyChange returns the one server whose standing c changes. It returns raft.None if there are several or none, or if
// c enters or leaves joint consensus.
func (c *configEntry) onlyChange() (changed raft.ID) {
	if len(c.before.Outgoing) > 0 || len(c.after.Outgoing) > 0 {
		return raft.None
	}
	for _, members := range [...][]raft.ID{c.before.Voters, c.before.Learners, c.after.Voters, c.after.Learners} {
		for _, id := range members {
			if id == changed || standing(&c.before, id) == standing(&c.after, id) {
				continue
			}
			if changed != raft.None {
				return raft.None
			}
			changed = id
		}
	}
	return changed
}
