package narration

import (
	"fmt"
	"maps"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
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

// Change narrates the stage of a membership change, unless the sentence would repeat the last one.
// open reports whether the change of an action is still pending.
func (n *Narrator) Change(c *Change, open func(netsim.EventID) bool) {
	text := n.stageText(c)
	if n.told[c.Event] == text {
		return
	}
	maps.DeleteFunc(n.told, func(event netsim.EventID, _ string) bool { return !open(event) })
	n.told[c.Event] = text
	note := Note{Says: SaysMembershipChange, Server: c.Leader, Term: c.Term, Named: serverSet(c.IDs)}
	subject := c.Noun + " " + words.Names(c.IDs) + " "
	if brief := briefStages[c.Stage]; brief != "" {
		note.Brief = subject + brief
	}
	n.say(note, subject+text)
}

// briefStages has the short forms of the stages whose sentence can be long.
var briefStages = map[Stage]string{
	Blocked: "has to wait", Uncertain: "is uncertain", Impossible: "fails", TimedOut: "has timed out", Completed: "is done",
}

func (n *Narrator) stageText(c *Change) string {
	switch c.Stage {
	case AwaitsLeader:
		return "waits for a leader"
	case AwaitsJoin:
		return "waits until the servers are added"
	case Blocked:
		return "has to wait: " + c.Reason
	case Appended:
		return fmt.Sprintf("is in the log of %s as entry %d", words.Name(c.Leader), c.Index)
	case Uncertain:
		return "is uncertain because " + words.Name(c.Leader) + " is no longer the leader; the operator will retry"
	case Impossible:
		return "fails: " + c.Reason
	case Rejected:
		return "is refused by " + words.Name(c.Leader) + " as impossible"
	case TimedOut:
		return c.Reason
	}
	return "is done: " + n.configText(c.Config)
}

// noteConfig narrates a leader's switch to a new configuration (§6).
func (n *Narrator) noteConfig(s Server, before raft.Index) {
	if st := s.Status; st.Role == raft.Leader && st.ConfigIndex > before {
		n.add(Note{Server: s.ID, Term: st.Term, Index: st.ConfigIndex, Named: members(&st.Config)},
			"%s uses the configuration of entry %d from now on: %s", words.Name(s.ID), st.ConfigIndex, n.configText(&st.Config))
	}
}

// members returns the servers of a configuration.
func members(c *raft.Config) Endpoints { return serverSet(c.Voters, c.Outgoing, c.Learners) }

// configText lists the members of a configuration.
func (n *Narrator) configText(c *raft.Config) string {
	text := words.Names(c.Voters) + " vote"
	if len(c.Voters) == 1 {
		text += "s"
	}
	if len(c.Outgoing) > 0 {
		text = "decisions need a majority of " + words.Names(c.Outgoing) + " and one of " + words.Names(c.Voters)
		if n.lacks(rulename.BothMajorities) || n.lacks(rulename.MajorityToCommit) || n.lacks(rulename.MajorityToWin) || n.run.SeededBug {
			text = "the old voters are " + words.Names(c.Outgoing) + ", and the new ones " + words.Names(c.Voters)
		}
	}
	if n := len(c.Learners); n > 0 {
		text += ", and " + words.Names(c.Learners) + words.ByCount(n, " is a learner", " are learners")
	}
	return text
}

// Left narrates that a removed server leaves the network.
func (n *Narrator) Left(s Server) {
	n.add(Note{Server: s.ID}, "%s is down and belongs to no configuration: it leaves", words.Name(s.ID))
}
