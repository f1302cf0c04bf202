package narration

import (
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/raft"
)

// Stage is the state of a membership change.
type Stage uint8

// The stages.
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
	Event  netsim.EventID // of its action
	Noun   string         // such as "Adding"
	IDs    []raft.ID
	Stage  Stage
	Reason string       // for Blocked, Impossible and TimedOut
	Index  raft.Index   // for Appended
	Config *raft.Config // for Completed
	Leader raft.ID      // or None
	Term   raft.Term    // of Leader
}

// changeDetails has the facts of a membership change that only the wording needs.
type changeDetails struct {
	noun  string
	stage Stage
	entry raft.Index // for Appended
}

// configDetails is a copy of a configuration.
type configDetails struct {
	raft.Config
	// bothMajorities means that the sentence may state the rule of joint consensus.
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
