package narration

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim"
	"raftarium/raft"
)

// Stage says how far a membership change has got.
type Stage uint8

// The stages of a membership change.
const (
	AwaitsLeader Stage = iota
	AwaitsJoin         // an earlier request must add its servers first
	Blocked            // the leader cannot begin it yet
	Appended           // its entry is in the leader's log
	Uncertain          // the leader stepped down before the commit
	Impossible         // it does not fit the current configuration
	Rejected           // the leader considers it invalid
	TimedOut
	Completed
)

// Change describes a membership change.
type Change struct {
	Event  netsim.EventID // the action that requested it
	Noun   string         // such as "Adding"
	IDs    []raft.ID
	Stage  Stage
	Reason string       // set for Blocked, Impossible and TimedOut
	Index  raft.Index   // the entry's index, once Appended
	Config *raft.Config // set for Completed
	Leader raft.ID      // None if there is no leader
	Term   raft.Term    // Leader's term
}

// changeDetails holds the extra facts needed to word a membership change.
type changeDetails struct {
	noun  string
	stage Stage
	entry raft.Index // see Change.Index

	mayOverlap bool // the rule of one change at a time is off
}

// configDetails is a copy of a configuration.
type configDetails struct {
	raft.Config
	// bothMajorities means that the sentence may say that joint consensus needs both majorities.
	bothMajorities bool
}

// configNote narrates a leader's switch to a new configuration (§6).
func configNote(w World, s Server) Note {
	st := s.Status
	note := Note{Says: saysConfigUsed, Server: s.ID, Term: st.Term, Index: st.ConfigIndex}
	note.Named.addServers(st.Config.Members())
	note.config = copyConfig(w, &st.Config)
	return note
}

func copyConfig(w World, c *raft.Config) *configDetails {
	ruleOff := anyRuleOff(w, rulename.BothMajorities, rulename.MajorityToCommit, rulename.MajorityToWin)
	return &configDetails{
		Config:         raft.Config{Voters: slices.Clone(c.Voters), Outgoing: slices.Clone(c.Outgoing), Learners: slices.Clone(c.Learners)},
		bothMajorities: !ruleOff,
	}
}
