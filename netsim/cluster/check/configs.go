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
	oldLength := len(s.configs)
	for len(s.configs) > 1 && s.latestConfig().index >= from {
		s.configs = s.configs[:len(s.configs)-1]
	}
	if len(s.configs) < oldLength {
		rec.configChanges++
	}
}

// compactConfigs updates the list of a server whose requested log is about to be compacted. If the list has the indexes
// 0, 5 and 9, a snapshot of index 7 leaves its own configuration and that of index 9.
func (rec *record) compactConfigs(s *server, snapshot *raft.Snapshot) {
	index := clampIndex(snapshot.Index)
	first, later := s.configs[0], s.configs[1:] // first becomes the one in force at index
	for len(later) > 0 && later[0].index <= index {
		first, later = later[0], later[1:]
	}
	if snapshot.Config.Check() == nil { // a Raft without membership changes may leave it empty
		first = configurationOf(index, snapshot.Term, &snapshot.Config)
	}
	if !s.requested.reaches(index) { // the snapshot replaces the whole log
		later = nil
	}

	sameMajorities := len(s.configs) == 1 && first.hasSameServers(&s.configs[0])
	if !sameMajorities {
		rec.configChanges++
	}
	s.configs = slices.Concat([]configuration{first}, later)
}

// hasCommittedConfig reports whether a snapshot contains the configuration that was committed at its
// index. It accepts a snapshot without a configuration.
func (rec *record) hasCommittedConfig(snapshot *raft.Snapshot) bool {
	n := inForceAt(rec.committedConfigs, clampIndex(snapshot.Index))
	return len(snapshot.Config.Voters) == 0 || rec.committedConfigs[n].equals(&snapshot.Config)
}
