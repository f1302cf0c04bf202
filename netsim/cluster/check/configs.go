package check

import (
	"slices"

	"raftarium/raft"
)

// The judge keeps a list of the configurations in each server's log, and one for the committed log. No list is empty:
// it begins with the initial configuration, or with that of the server's snapshot. Adding or cutting one increments
// record.configChanges, so that the simulation asks for the majorities again.

func (s *server) latestConfig() *configuration { return &s.configs[len(s.configs)-1] }

// committedConfig returns the latest committed configuration.
func (rec *record) committedConfig() *configuration {
	return &rec.committedConfigs[len(rec.committedConfigs)-1]
}

func (rec *record) initialConfig() configuration { return rec.committedConfigs[0] }

// Joined records that a server has been added to the network. It counts for a majority only once a
// configuration makes it a voter.
func (j *Judge) Joined(id raft.ID) {
	for bit(id) != 0 && int(id) > len(j.record.servers) {
		j.record.servers = append(j.record.servers, server{configs: []configuration{j.record.initialConfig()}})
		j.service.addServer()
		j.progress.AddServer()
	}
}

// Reconfigured returns a counter that grows whenever the result of [Judge.Majority] or [Judge.Members]
// may have changed, for example because a server has stored a configuration.
func (j *Judge) Reconfigured() int { return j.record.configChanges }

// recordConfig records the configuration in an entry that a server requested to save. It
// ignores an invalid one.
func (rec *record) recordConfig(s *server, e *raft.Entry) {
	if c, valid := decodeConfiguration(e); valid {
		s.configs = append(s.configs, c)
		rec.configChanges++
	}
}

// recordCommittedConfig records the configuration in an entry that is applied for the first time. It
// returns nil for an invalid one.
func (rec *record) recordCommittedConfig(e *raft.Entry) *configuration {
	c, valid := decodeConfiguration(e)
	if !valid {
		return nil
	}
	rec.committedConfigs = append(slices.Clip(rec.committedConfigs), c) // clones share the existing elements
	rec.configChanges++
	return rec.committedConfig()
}

// cutConfigs drops the configurations of removed entries, at index from and above.
func (rec *record) cutConfigs(s *server, from int) {
	if kept := inForceAt(s.configs, from-1) + 1; kept < len(s.configs) {
		s.configs = s.configs[:kept]
		rec.configChanges++
	}
}

// configsAfter returns the end of a server's list that a snapshot of an index does not cover. It never includes the
// first configuration.
func (s *server) configsAfter(index int) []configuration {
	later := s.configs[1:]
	for len(later) > 0 && later[0].index <= index {
		later = later[1:]
	}
	return later
}

// compactConfigs replaces the list of a server that stores a snapshot. The new list has the snapshot's configuration,
// and then kept, which are those of the entries that stay in the log.
func (rec *record) compactConfigs(s *server, snapshot *raft.Snapshot, kept []configuration) {
	index := clampIndex(snapshot.Index)
	first := configurationOf(index, snapshot.Term, &snapshot.Config)
	if snapshot.Config.Check() != nil { // a Raft without membership changes may leave it empty
		covered := len(s.configs) - len(s.configsAfter(index))
		first = s.configs[covered-1]
	}

	if len(s.configs) > 1 || !first.hasSameServers(&s.configs[0]) {
		rec.configChanges++
	}
	s.configs = slices.Concat([]configuration{first}, kept)
}

// hasCommittedConfig reports whether a snapshot contains the configuration that was committed at its
// index. It accepts a snapshot without a configuration.
func (rec *record) hasCommittedConfig(snapshot *raft.Snapshot) bool {
	n := inForceAt(rec.committedConfigs, clampIndex(snapshot.Index))
	return len(snapshot.Config.Voters) == 0 || rec.committedConfigs[n].equals(&snapshot.Config)
}
