package narration

import (
	"maps"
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

// Change narrates the stage of a membership change, unless the sentence would repeat the last one.
// open reports whether the change of an action is still pending.
func (n *Narrator) Change(c *Change, open func(netsim.EventID) bool) {
	note := Note{Says: SaysMembershipChange, Server: c.Leader, Term: c.Term, Line: c.Reason}
	note.listServers(c.IDs)
	note.change = changeDetails{c.Noun, c.Stage, c.Index}
	if c.Stage == Completed {
		note.config = n.copyConfig(c.Config)
	}

	text := stageText(&note)
	if n.changeTexts[c.Event] == text {
		return
	}
	maps.DeleteFunc(n.changeTexts, func(event netsim.EventID, _ string) bool { return !open(event) })
	n.changeTexts[c.Event] = text
	n.add(note)
}

// noteConfig narrates a leader's switch to a new configuration (§6).
func (n *Narrator) noteConfig(s Server, before raft.Index) {
	if st := s.Status; st.Role == raft.Leader && st.ConfigIndex > before {
		note := Note{Says: saysConfigUsed, Server: s.ID, Term: st.Term, Index: st.ConfigIndex}
		note.Named.addServers(st.Config.Members())
		note.config = n.copyConfig(&st.Config)
		n.add(note)
	}
}

func (n *Narrator) copyConfig(c *raft.Config) *configDetails {
	ruleOff := n.isRuleOff(rulename.BothMajorities) || n.isRuleOff(rulename.MajorityToCommit) || n.isRuleOff(rulename.MajorityToWin)
	return &configDetails{
		Config:         raft.Config{Voters: slices.Clone(c.Voters), Outgoing: slices.Clone(c.Outgoing), Learners: slices.Clone(c.Learners)},
		bothMajorities: !ruleOff && !n.run.SeededBug,
	}
}

// Left narrates that a removed server leaves the network.
func (n *Narrator) Left(s Server) { n.add(Note{Says: saysServerLeaves, Server: s.ID}) }
